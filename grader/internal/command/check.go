package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
	"muster/grader/internal/handout"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func defineCheck() cli.Command {
	c := &checkCommand{}
	return cli.Command{
		Name:  "check",
		About: "validate the course, and print its rubric",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader check",
			"grader check --mistakes",
			"grader check --json matrix.json",
		},
	}
}

// checkCommand prints the rubric, and what is wrong with the course. It fails unless the course is
// sound: every link works, every fixture is valid, every scenario catches the mistakes that it is
// tagged with, the solution passes every test, optional ones included, and the starter passes none.
type checkCommand struct {
	settings
	jsonFile      string
	listsMistakes bool

	// root is Muster's root folder, or a course that init has written, which needs no solution and no Go starter.
	root string
}

func (c *checkCommand) addFlags(f *pflag.FlagSet) {
	c.settings.addFlags(f)
	f.BoolVar(&c.listsMistakes, "mistakes", false, "also list what each known mistake scores, and what catches it")
	f.StringVar(&c.jsonFile, "json", "", "write which scenario catches which mistake to this file")
}

func (c *checkCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	if err := checkOutputName(std.Invocation, "json", c.jsonFile, "matrix.json"); err != nil {
		return err
	}

	loaded, err := c.prepare(std.Invocation)
	if err != nil {
		return err
	}

	c.root = c.sources.Root(loaded)
	if err := cmp.Or(checkLessons(loaded), course.CheckFixtures(c.sources)); err != nil {
		return err
	}

	if report.IsStandardOutput(c.jsonFile) {
		std.Out = std.Err
	}
	progress := cli.NewProgress(std.Err)
	progress.Start("checking the course")
	s := cli.ScreenFor(std.Out)
	err = c.check(ctx, s, loaded)
	progress.Done()
	return errors.Join(s.Print(std.Out), err)
}

func (c *checkCommand) check(ctx context.Context, s *text.Screen, loaded *course.Course) error {
	c.Mode = grading.Final
	var reports map[string]*report.Report
	var programs errgroup.Group
	ctx, stop := context.WithCancel(ctx)
	defer func() { stop(); _ = programs.Wait() }()
	programs.Go(func() error {
		return panics.Try(func() (err error) {
			reports, err = c.gradePrograms(ctx, loaded)
			return err
		})
	})

	coverage, err := grading.Cover(ctx, loaded)
	if err != nil {
		return err
	}
	if c.jsonFile != "" {
		readers := report.Anybody
		if loaded.HasHiddenRules() {
			readers = report.Owner
		}
		if err := report.SaveFor(readers, c.jsonFile, text.WriteJSON, coverage); err != nil {
			return err
		}
	}

	printRubric(s, loaded)
	if c.listsMistakes {
		if err := printMistakes(ctx, s, loaded, coverage); err != nil {
			return err
		}
	}

	warnings := slices.Concat(rubricWarnings(loaded, coverage), alikeWarnings(coverage))
	if unused := loaded.UnusedFixtures(c.sources); unused != nil {
		warnings = append(warnings, unusedWarning(unused))
	}
	if loaded.Whole().AskedOps() == nil {
		warnings = append(warnings, text.Capitalize(noHandout))
	}
	printWarnings(s, warnings)
	printEarlyWarning(s, coverage.Early)
	printList(s, "These @mistake tags are not true:", coverage.Untrue)

	s.Gap()
	err = programs.Wait()
	areProgramsSound := checkPrograms(s, reports)
	if err != nil {
		return err
	}
	if !areProgramsSound || len(coverage.Untrue) > 0 {
		return errors.New("the course is not sound; fix what is listed above")
	}
	if err := submission.CheckStarters(c.root); err != nil {
		return err
	}

	warned := len(warnings)
	if coverage.Early != nil {
		warned++ // The early scenarios share one warning.
	}

	verdict := "The course is sound"
	if warned > 0 {
		verdict = "The course can be used, with " + text.Count(warned, "warning")
	}
	evidence := "Every expected answer is the one that the grader computes."
	if c.hasSolution() && c.hasStarter() {
		evidence = "The solution passes every test, and the starter passes none."
	} else if c.hasSolution() {
		evidence = "The solution passes every test."
	} else if handout.HasSource(c.root) {
		evidence += " Without Go, the solution and the starter were not tried."
	}
	s.Wrap("", s.Bold(verdict+".")+" "+evidence)
	return nil
}

// goStarter matches the source of the Go starter.
const goStarter = "starter/[^.]*.go"

func (c *checkCommand) hasSolution() bool { return canGrade(c.root, "solution") }
func (c *checkCommand) hasStarter() bool  { return canGrade(c.root, goStarter) }

// canGrade reports whether a course's folder has a program whose files match a pattern. Muster's source must
// have it, and is written in Go, without which it cannot be graded.
func canGrade(root, pattern string) bool {
	if handout.HasSource(root) {
		_, err := exec.LookPath("go")
		return err == nil
	}
	found, _ := fs.Glob(os.DirFS(root), pattern) // Glob fails only on a malformed pattern.
	return found != nil
}

// gradePrograms grades the solution and the starter, as far as the root has them. The reports are keyed by
// these two words. After an error, it returns those that it has.
func (c *checkCommand) gradePrograms(ctx context.Context, loaded *course.Course) (map[string]*report.Report, error) {
	var dirs []string
	if c.hasSolution() {
		dirs = append(dirs, "solution")
	}
	if c.hasStarter() {
		dirs = append(dirs, "starter")
	}

	reports := map[string]*report.Report{}
	for _, dir := range dirs {
		r, err := grading.Grade(ctx, filepath.Join(c.root, dir), grading.Loaded(loaded), c.Settings)
		if err != nil {
			return reports, err
		}
		reports[dir] = r
	}
	return reports, nil
}

// checkPrograms prints the results of gradePrograms, and reports whether the solution passes every test and
// the starter none.
func checkPrograms(s *text.Screen, reports map[string]*report.Report) (isSound bool) {
	isSound = true
	for _, dir := range slices.Sorted(maps.Keys(reports)) {
		isSound = checkProgram(s, reports[dir], dir == "solution") && isSound
	}
	return isSound
}

// checkLessons returns a *scenario.InvalidFiles with a diagnostic for each broken lesson link of a
// level or a rule. It returns nil if all links work.
func checkLessons(c *course.Course) error {
	const advice = `correct the link; for example, the heading "One topic" is written #one-topic`

	var diagnostics []scenario.Diagnostic
	check := func(file, link string) {
		if err := report.CheckLesson(c.ExerciseRoot, link); err != nil {
			problem := "its link leads nowhere: " + err.Error()
			diagnostics = append(diagnostics, scenario.Diagnostic{File: file, Problem: problem, Advice: advice})
		}
	}
	for _, level := range c.Levels {
		check(level.File, level.Lesson)
		for _, rule := range level.Rules {
			if rule.Lesson != level.Lesson {
				check(rule.File, rule.Lesson)
			}
		}
	}

	if diagnostics == nil {
		return nil
	}
	return &scenario.InvalidFiles{Diagnostics: diagnostics}
}

// printMistakes prints, for each mistake that a scenario can catch, the score of a program that makes
// only that mistake in its most common variant. It names the scenario if only one catches the mistake.
func printMistakes(ctx context.Context, s *text.Screen, c *course.Course, coverage grading.Coverage) error {
	s.Title("", fmt.Sprintf("%-33s %6s", "A program with only this mistake", "scores"), "")
	for _, m := range mistake.InCourse(c) {
		var scenarios []grading.CoveredBy
		for _, covered := range coverage.Scenarios {
			if slices.Contains(covered.Mistakes, m.ID) {
				scenarios = append(scenarios, covered)
			}
		}

		points := "?" // The grader cannot simulate a mistake without variants.
		if len(m.Variants) > 0 {
			scorecard, err := grading.Score(ctx, reference.Leader{Knobs: m.Variants[0]}, c)
			if err != nil {
				return err
			}
			points = fmt.Sprint(scorecard.Points)
		} else if scenarios == nil {
			continue
		}

		s.Line(fmt.Sprintf("%-33s %6s  caught by %s", m.ID, points, text.Count(len(scenarios), "scenario")))
		if len(scenarios) == 1 {
			only := scenarios[0]
			s.Wrap("    only by ", fmt.Sprintf(`"%s" (%s:%d)`, text.EscapeLine(only.Name), only.File, only.Line))
		}
	}

	printList(s, "No scenario with a request of its own catches these mistakes:", coverage.Uncaught)
	printList(s, "These scenarios catch no known mistake:", coverage.Idle)
	return nil
}

func printRubric(s *text.Screen, c *course.Course) {
	const nameWidth = 46
	row := func(name string, tests, points any) string {
		return fmt.Sprintf("%s %6v %7v", text.Pad(text.Truncate(name, nameWidth), nameWidth), tests, points)
	}

	s.Title("", row("The rubric", "tests", "points"), "")
	for _, level := range c.Levels {
		s.Line(s.Bold(row(fmt.Sprint(level.Number, " ", level.Title), "", level.Points())))
		for _, rule := range level.Rules {
			line := row("    "+rule.Name, len(rule.Tests), rule.Points)
			if rule.Hidden {
				line += "  hidden"
			}
			s.Line(line)
		}
	}
	s.Line(s.Bold(row("In all", "", c.Points())))
}

// printList prints a heading and its lines, or nothing if there are no lines.
func printList(s *text.Screen, heading string, lines []string) {
	if len(lines) > 0 {
		s.Gap()
		s.Wrap("", heading)
		s.Indent("  ", strings.Join(lines, "\n"))
	}
}

// alikeWarnings returns a warning for each stated wrong answer that a built-in mistake gives too.
func alikeWarnings(coverage grading.Coverage) []string {
	const format = "%s: a program with the mistake %s gives this wrong answer too, so it would get your " +
		"words. Change the case until the answers differ."

	var warnings []string
	for _, place := range slices.Sorted(maps.Keys(coverage.Alike)) {
		warnings = append(warnings, fmt.Sprintf(format, place, strings.Join(coverage.Alike[place], " or ")))
	}
	return warnings
}

// unusedWarning returns the warning about one or more fixtures that no scenario uses.
func unusedWarning(fixtures []string) string {
	const format = "The scenarios leave %s unused, such as %s. To test a fixture, match it with a step " +
		`"Given each subscription in ...", whose * does not reach into subfolders. ` +
		"A fixture for an exam belongs in a hidden rule, since students get those of public rules. " +
		"If no course needs a fixture, move it and its .golden file out of the golden folder."

	return fmt.Sprintf(format, text.Count(len(fixtures), "fixture"), text.EscapeLine(fixtures[0]))
}

// checkProgram reports whether a program passes every test if mustPass is true, or no test if it is
// false. If not, it prints what is wrong.
func checkProgram(s *text.Screen, r *report.Report, mustPass bool) bool {
	const maxListed = 5
	if !r.HasRun() {
		s.Wrap(r.Submission+": ", r.Next)
		s.Indent("  ", r.Build.Output)
		return false
	}

	want := "none"
	if mustPass {
		want = "every one"
	}
	var unwanted []string
	for _, c := range r.Tests {
		if (c.Status == report.Passed) != mustPass {
			unwanted = append(unwanted, fmt.Sprintf("%s: %s (%s) %s", c.Status, c.Name, c.Rule, c.Message))
		}
	}
	if unwanted == nil {
		return true
	}

	s.Line(fmt.Sprintf("%s must pass %s of its tests, but:", r.Submission, want))
	s.List(maxListed, len(unwanted), "  ", func(i int) { s.Wrap("  ", unwanted[i]) })
	if !mustPass {
		s.Line("Did somebody do the exercise there? Put the unfinished files back.")
	}
	return false
}
