package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

func defineWatch() cli.Command {
	c := &watchCommand{}
	return cli.Command{
		Name:  "watch",
		Args:  "DIR",
		About: "grade again whenever a file is saved",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader watch starter",
		},
	}
}

// watchCommand grades a submission again whenever one of its files, or one of the course,
// is saved.
type watchCommand struct {
	gradeCommand
	std  cli.Streams
	last *report.Report // of the last run of a program that could be asked
}

func (w *watchCommand) addFlags(f *pflag.FlagSet) {
	w.settings.addFlags(f)
	w.outputs.addFlags(f)
}

// run grades the newest files until ctx ends. If they change while they are graded, that
// run is stopped.
func (w *watchCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	dir := args[0]
	course, err := w.prepare(dir)
	if err != nil {
		return err
	}
	if _, err := os.Stat(dir); err != nil {
		return err
	}

	w.std = std
	w.isWatching = true
	keys := cli.NewKeyboard(os.Stdin)
	watched := watchedFiles{dirs: []string{dir, course.Features, course.Golden}}
	for _, output := range w.files {
		if absolute, err := filepath.Abs(*output); err == nil {
			watched.except = append(watched.except, absolute)
		}
	}

	for ctx.Err() == nil {
		unchanged, stop := context.WithCancel(ctx)
		files := watched.list()
		go func() {
			watched.waitForChange(unchanged, files)
			stop()
		}()

		r, err := w.gradeAndShow(unchanged, dir)
		if err != nil && unchanged.Err() == nil {
			fmt.Fprintln(std.Err, "grader watch:", err)
		}
		if quit := w.offerHelp(unchanged, keys, r); quit {
			stop()
			break
		}
	}
	return nil
}

// gradeAndShow grades the submission, and prints the report. Then it traces the program and writes
// the files, so the page always has the listing, even if the terminal shows none.
func (w *watchCommand) gradeAndShow(ctx context.Context, dir string) (*report.Report, error) {
	r, gradeErr := w.grade(ctx, w.std, dir, w.loadCourse)
	if r == nil {
		return nil, gradeErr
	}

	w.clear()
	shown := r.Disclosed(w.disclose)
	showErr := w.show(w.std.Out, shown, w.watchStyle())
	if r.HasRun() {
		if w.last != nil {
			report.WriteChanges(w.std.Out, w.last, shown, w.watchStyle())
		}
		w.last = shown
	}

	progress := cli.NewProgress(w.std.Err)
	defer progress.Done()
	progress.Start("tracing " + dir)
	traceErr := grading.AddTrace(ctx, r, w.Limits)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}

	return r, errors.Join(gradeErr, showErr, traceErr, w.save(r))
}

func (w *watchCommand) watchStyle() report.Style {
	style := w.style(w.std.Out)
	style.Page = w.page()
	return style
}

func (w *watchCommand) clear() {
	const clearScreen = "\x1b[H\x1b[2J\x1b[3J" // also the lines that were scrolled away
	if cli.CanErase(w.std.Out) {
		fmt.Fprint(w.std.Out, clearScreen)
	}
}

// views are what the keys show.
var views = map[byte]func(io.Writer, *report.Report, report.Style) error{
	'h': report.WriteHint,
	't': report.WriteTrace,
	'r': report.WriteTerminal,
}

// offerHelp shows views of a report, which may be nil, until ctx ends or the student quits.
func (w *watchCommand) offerHelp(ctx context.Context, keys *cli.Keyboard, r *report.Report) (quit bool) {
	for ctx.Err() == nil {
		end, later := "\n", ""
		if cli.CanErase(w.std.Out) { // a newline would scroll a full screen
			end, later = later, end
		}
		fmt.Fprint(w.std.Out, "Watching. Save to grade again, or press: h hint, t trace, r report, q quit", end)
		key := keys.Wait(ctx, "htrq")
		fmt.Fprint(w.std.Out, later)

		if key == 'q' || key == cli.Interrupt {
			return true
		}
		if write := views[key]; write != nil && r != nil {
			w.clear()
			show := func() error { return write(w.std.Out, r.Disclosed(w.disclose), w.watchStyle()) }
			if err := cli.Try(show); err != nil {
				fmt.Fprintln(w.std.Err, "grader watch:", err)
			}
		}
	}
	return false
}

const lookEvery = 100 * time.Millisecond

// watchedFiles are the files in some folders and below them. Hidden ones are left out, because many
// editors keep their own files there.
type watchedFiles struct {
	dirs   []string
	except []string // absolute paths of the grader's own output, which would start the next run
}

// waitForChange returns when the files are no longer those in the list, or when ctx ends. It
// polls, because many network drives and containers do not report changes.
func (w watchedFiles) waitForChange(ctx context.Context, list string) {
	for ctx.Err() == nil && w.list() == list {
		time.Sleep(lookEvery)
	}
}

// list returns the names, sizes and times of the files.
func (w watchedFiles) list() string {
	var list strings.Builder
	for _, dir := range w.dirs {
		w.listFolder(&list, dir)
	}
	return list.String()
}

func (w watchedFiles) isOutput(file string) bool {
	absolute, _ := filepath.Abs(file)
	return slices.Contains(w.except, absolute)
}

func (w watchedFiles) listFolder(list io.Writer, dir string) {
	fs.WalkDir(os.DirFS(dir), ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil { // it has just been deleted
			return nil
		}
		if path != "." && strings.HasPrefix(entry.Name(), ".") {
			if entry.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		if info, err := entry.Info(); err == nil && !entry.IsDir() && !w.isOutput(filepath.Join(dir, path)) {
			fmt.Fprintln(list, path, info.Size(), info.ModTime())
		}
		return nil
	})
}
