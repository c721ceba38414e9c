package command

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// styleFor returns how to print a report for the user.
func styleFor(std cli.Streams) report.Style {
	return report.Style{Style: cli.StyleFor(std.Out), Invocation: std.Invocation}
}

// format is an output file format. Each format has a flag that names the file to write.
type format struct {
	flag  string
	about string
	write func(io.Writer, *report.Report) error

	// example is a suitable name for the file.
	example string

	// complete is true if the file always contains the full report, whatever --disclose says.
	complete bool

	// forPlatform is true if a platform, such as Gradescope, reads the score from the file.
	forPlatform bool
}

const (
	pageFlag    = "html"
	textFlag    = "text"
	examplePage = "report.html"
	allUsage    = "show every rule, and every problem in full"
)

var formats = []format{
	{flag: "json", example: "result.json", write: report.WriteJSON, forPlatform: true,
		about: "as JSON; --disclose does not shorten it", complete: true},
	{flag: "junit", example: "junit.xml", write: report.WriteJUnit, forPlatform: true,
		about: "as JUnit XML, for GitLab, Jenkins and others"},
	{flag: "gradescope", example: "results.json", write: report.WriteGradescope, forPlatform: true,
		about: "for a Gradescope autograder"},
	{flag: pageFlag, example: examplePage, write: report.WriteHTML, about: "as a single HTML page"},
	{flag: textFlag, example: "report.txt", write: writeText, about: "as with --all; --disclose does not shorten it",
		complete: true},
}

// writeText writes a report as the terminal shows it with --all, but suggests no command. It begins with what
// is needed to repeat the grading.
func writeText(w io.Writer, r *report.Report) error {
	if r.Seed != nil {
		fmt.Fprintf(w, "Muster %s, course %s, seed %d\n\n", r.Version, r.Course, *r.Seed)
	}
	return report.WriteTerminal(w, r, report.Style{All: true, Invocation: text.Invocation{Untrusted: true}})
}

// outputs are the places that a result is written to.
type outputs struct {
	disclose report.Disclosure

	// files maps the flag of each format to the path that the user has given, or to "".
	files map[string]*string

	quiet  bool
	github bool
	all    bool
}

func (o *outputs) addFlags(f *pflag.FlagSet) {
	o.disclose = report.Full
	f.Func("disclose", "the `level` of detail, for reports that others can read: full (the default); "+
		"mistakes (no inputs, no answers, nothing that the program printed); or counts", o.disclose.Set)

	o.files = map[string]*string{}
	for _, format := range formats {
		o.files[format.flag] = f.String(format.flag, "", "write the result to this `file` "+format.about)
	}

	f.BoolVar(&o.all, "all", false, allUsage)
	f.BoolVar(&o.quiet, "quiet", false, "print one line instead of the report")
	f.BoolVar(&o.github, "github", os.Getenv("GITHUB_ACTIONS") == "true",
		"print annotations and write a summary for GitHub Actions (default: true in GitHub Actions)")
}

// checkNames returns an error if one of the files is named like a person's work.
func (o *outputs) checkNames(in text.Invocation) error {
	for _, format := range formats {
		if err := checkOutputName(in, format.flag, *o.files[format.flag], format.example); err != nil {
			return err
		}
	}
	return nil
}

// page returns the name of the HTML file, or "".
func (o *outputs) page() string { return *o.files[pageFlag] }

// needsScore reports whether the result goes to a platform, so that every rule has to run.
func (o *outputs) needsScore() bool {
	return slices.ContainsFunc(formats, func(f format) bool { return f.forPlatform && *o.files[f.flag] != "" })
}

// takesStandardOutput reports whether one of the files is the standard output.
func (o *outputs) takesStandardOutput() bool {
	return slices.ContainsFunc(formats, func(f format) bool { return report.IsStandardOutput(*o.files[f.flag]) })
}

// write writes the result to every output. If one fails, the others are still written.
func (o *outputs) write(std cli.Streams, r *report.Report) error {
	style := styleFor(std)
	style.All = o.all

	shown := r.Disclosed(o.disclose)
	errs := []error{o.save(r), o.show(std.Out, shown, style)}
	if o.github {
		errs = append(errs,
			panics.Try(func() error { return report.WriteGitHub(std.Out, shown) }),
			report.Safely(shown, appendSummary))
	}
	return errors.Join(errs...)
}

// save writes the files that the flags name.
func (o *outputs) save(r *report.Report) error {
	shown := r.Disclosed(o.disclose)
	var errs []error
	for _, format := range formats {
		path, content := *o.files[format.flag], shown
		if path == "" {
			continue
		}
		if format.complete {
			content = r
		}

		readers := r.Readers()
		if hasSeed := format.complete && r.Seed != nil && *r.Seed != 0; hasSeed {
			readers = report.Owner
		}
		save := func(r *report.Report) error { return report.SaveFor(readers, path, format.write, r) }
		if err := report.Safely(content, save); err != nil {
			errs = append(errs, fmt.Errorf("--%s: %w", format.flag, err))
		}
	}
	return errors.Join(errs...)
}

// show prints the report.
func (o *outputs) show(w io.Writer, shown *report.Report, style report.Style) error {
	if o.quiet {
		return report.WriteQuiet(w, shown)
	}
	return showReport(w, shown, style)
}

// showReport prints a report for a person.
func showReport(w io.Writer, shown *report.Report, style report.Style) error {
	return report.Safely(shown, func(r *report.Report) error { return report.WriteTerminal(w, r, style) })
}

// appendSummary appends the report to the summary of the current GitHub Actions step. It does
// nothing outside GitHub Actions.
func appendSummary(r *report.Report) error {
	name := os.Getenv("GITHUB_STEP_SUMMARY")
	if name == "" {
		return nil
	}

	f, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("the step's summary: %w", err)
	}
	defer f.Close()

	// files is the base URL for links to the files of the graded commit.
	files := os.ExpandEnv("$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA/")
	return report.WriteSummary(f, r, files)
}
