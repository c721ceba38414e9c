package command

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/grading"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

func defineWatch() cli.Command {
	c := &watchCommand{settings: learnerSettings()}
	return cli.Command{
		Name:  "watch",
		Args:  cli.OwnFolder,
		About: "grade again whenever a file is saved",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader watch",
		},
	}
}

// watchCommand regrades a submission whenever a file in the submission or in the course is saved.
type watchCommand struct {
	settings
	page string
	all  bool

	std  cli.Streams
	last *report.Report // last is the most recent report in which the program ran.
}

func (w *watchCommand) addFlags(f *pflag.FlagSet) {
	w.addTestFlags(f)
	w.addSelectionFlags(f)
	f.StringVar(&w.page, pageFlag, "", "write the page to this `file` (default: report.html in .bin, or in your cache)")
	f.BoolVar(&w.all, "all", false, allUsage)
}

// run grades the submission whenever its files change, until ctx ends or the student quits. If a
// file changes while grading is in progress, grading starts again.
func (w *watchCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	if err := checkOutputName(std.Invocation, pageFlag, w.page, examplePage); err != nil {
		return err
	}

	named := std.Invocation.Folder
	course, err := w.prepare(std.Invocation)
	if err != nil {
		return err
	}
	if _, err := os.Stat(named); named != "" && err != nil {
		return err
	}
	if _, err := findFolder(std); err != nil {
		return err
	}

	w.std = std
	w.Tracing = explain.TraceIfNeeded
	if w.all {
		w.Tracing = explain.TraceAll
	}
	keys := cli.NewKeyboard(os.Stdin)
	watcher := submission.Watcher{Named: named, Others: []string{course.Features, course.Golden}, Ignored: w.page}

	for ctx.Err() == nil {
		unchanged, stop := context.WithCancel(ctx)
		snapshot := watcher.Snapshot()
		go func() {
			_, _ = watcher.Wait(unchanged, snapshot)
			stop()
		}()

		r, err := w.gradeAndShow(unchanged)
		if err != nil && unchanged.Err() == nil {
			fmt.Fprintln(std.Err, std.Name+":", err)
		}
		if quit := w.offerHelp(unchanged, keys, r); quit {
			stop()
			break
		}
	}
	return nil
}

// gradeAndShow grades the submission, and prints the report. Then it traces the program and writes
// the page, so the page includes the trace even if the terminal does not show it.
func (w *watchCommand) gradeAndShow(ctx context.Context) (*report.Report, error) {
	picked, err := findFolder(w.std)
	if err != nil {
		return nil, err
	}

	w.Limits.Sandbox.Refresh()
	r, gradeErr := w.grade(ctx, w.std, picked, w.loadCourse)
	if r == nil {
		return nil, gradeErr
	}

	w.clear()
	saveReplay(r)
	showErr := showReport(w.std.Out, r, w.style())
	if r.HasRun() {
		if w.last != nil && w.last.Submission == r.Submission {
			_ = report.WriteChanges(w.std.Out, w.last, r, w.style())
		}
		w.last = r
	}

	progress := cli.NewProgress(w.std.Err)
	defer progress.Done()
	progress.Start("tracing " + r.Submission)
	traceErr := grading.AddTrace(ctx, r, w.Limits)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}

	var saveErr error
	if w.page != "" || !r.ShowsHidden {
		_, saveErr = savePage(w.page, r)
	}
	return r, errors.Join(gradeErr, showErr, traceErr, saveErr)
}

func (w *watchCommand) style() report.Style {
	style := styleFor(w.std)
	style.All = w.all
	style.HasKeys = true
	return style
}

func (w *watchCommand) clear() {
	// clearScreen erases the screen and the scrollback buffer.
	const clearScreen = "\x1b[H\x1b[2J\x1b[3J"
	if cli.CanErase(w.std.Out) {
		fmt.Fprint(w.std.Out, clearScreen)
	}
}

// offerHelp waits for keys and shows the chosen views of r, such as the hint, until ctx ends or the
// student quits. r may be nil.
func (w *watchCommand) offerHelp(ctx context.Context, keys *cli.Keyboard, r *report.Report) (quit bool) {
	views := map[byte]view{
		'h': report.WriteHint,
		'r': report.WriteTerminal,
		'b': inBrowser(w.page),
	}

	for ctx.Err() == nil {
		end, later := "\n", ""
		// On a terminal, print the newline only after the wait. If the report fills the screen, a
		// newline would scroll its first line out of view.
		if cli.CanErase(w.std.Out) {
			end, later = later, end
		}
		fmt.Fprint(w.std.Out, "Watching. Save a file, or press: h hint, r report, b browser, q quit", end)
		key := keys.Wait(ctx, "hrbq")
		fmt.Fprint(w.std.Out, later)

		if key == 'q' || key == cli.Interrupt {
			return true
		}
		if write := views[key]; write != nil && r != nil {
			// For the browser, keep the report on the screen, and print the page's address below it.
			if key != 'b' {
				w.clear()
			}
			saveReplay(r) // Another command may have shown another case meanwhile.
			show := func() error { return write(w.std.Out, r, w.style()) }
			if err := panics.Try(show); err != nil {
				fmt.Fprintln(w.std.Err, w.std.Name+":", err)
			}
		}
	}
	return false
}
