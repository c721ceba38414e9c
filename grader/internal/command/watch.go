package command

import (
	"context"
	"fmt"
	"io/fs"
	"os"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

func defineWatch() cli.Command {
	c := &watchCommand{}
	return cli.Command{
		Name:  "watch",
		Args:  "DIR",
		About: "grade a submission again whenever one of its files is saved",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader watch starter",
		},
	}
}

// watchCommand grades a submission again whenever one of its files is saved.
type watchCommand struct {
	settings
	course   *course.Course
	dir      string
	fromMake bool
	std      cli.Streams
	last     *report.Report // of the last run of a program that could be built
}

func (w *watchCommand) addFlags(f *pflag.FlagSet) {
	w.settings.addFlags(f)
	addMakeFlag(f, &w.fromMake)
}

// run grades the newest files until ctx ends. If they change while they are
// graded, that run is stopped and prints nothing.
func (w *watchCommand) run(ctx context.Context, std cli.Streams, args []string) (err error) {
	w.std, w.dir = std, args[0]
	if w.course, err = w.prepare(); err != nil {
		return err
	}
	if _, err := os.Stat(w.dir); err != nil {
		return err
	}
	for ctx.Err() == nil {
		unchanged, stop := context.WithCancel(ctx)
		files := listFiles(w.dir)
		go func() {
			waitForChange(unchanged, w.dir, files)
			stop()
		}()
		progress := cli.NewProgress(std.Err)
		w.Progress = progress.Start
		r, err := grading.Grade(unchanged, w.dir, w.course, w.Settings)
		progress.Done()
		if unchanged.Err() == nil {
			w.print(r, err)
		}
		<-unchanged.Done()
	}
	return nil
}

const lookEvery = 300 * time.Millisecond

// waitForChange returns when the files in dir are no longer those in the list, or when
// ctx ends. It looks again and again, because many network drives and containers do
// not report changes.
func waitForChange(ctx context.Context, dir, list string) {
	for ctx.Err() == nil && listFiles(dir) == list {
		time.Sleep(lookEvery)
	}
}

// listFiles returns the names, sizes and times of the files in dir and below it. It
// leaves out hidden ones: many editors keep their own files there.
func listFiles(dir string) string {
	var list strings.Builder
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
		if info, err := entry.Info(); err == nil && !entry.IsDir() {
			fmt.Fprintln(&list, path, info.Size(), info.ModTime())
		}
		return nil
	})
	return list.String()
}

// print clears the screen, and prints what is different from the last result and
// then the report.
func (w *watchCommand) print(r *report.Report, err error) {
	const clear = "\x1b[H\x1b[2J\x1b[3J" // also the lines that were scrolled away
	style := report.Style{Style: cli.StyleFor(w.std.Out)}
	style.Make = w.fromMake
	if cli.CanErase(w.std.Out) {
		fmt.Fprint(w.std.Out, clear)
	}
	if err != nil {
		fmt.Fprintln(w.std.Err, "grader watch:", err)
	}
	if r != nil {
		if w.last != nil && r.Verdict != report.Broken {
			report.WriteChanges(w.std.Out, w.last, r, style)
			fmt.Fprintln(w.std.Out)
		}
		report.WriteTerminal(w.std.Out, r, style)
		if r.Verdict != report.Broken {
			w.last = r
		}
	}
	fmt.Fprintf(w.std.Out, "Watching %s. Save a file to grade it again; Ctrl+C ends.\n", w.dir)
}
