package command

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

func defineMistakes() cli.Command {
	return cli.Command{
		Name:  "mistakes",
		Args:  "[ID...]",
		About: "list or explain the mistakes that Muster knows",
		Run:   runMistakes,
		Examples: []string{
			"grader mistakes",
			"grader mistakes arrival-order",
		},
	}
}

// runMistakes lists the known mistakes, or explains those with the given ids, in the course's words.
func runMistakes(_ context.Context, std cli.Streams, ids []string) error {
	// An instructor needs the ids to repair a course, so the command also works without a valid one.
	loaded, err := grading.LoadCourse(ownSources(std.Invocation))
	if err != nil {
		loaded = &course.Course{}
		if !errors.Is(err, course.ErrNotFound) {
			fmt.Fprintln(std.Err, "note: the course has errors, so its own mistakes and words are left out")
		}
	}

	all := mistake.InCourse(loaded)
	if len(ids) == 0 {
		s := cli.ScreenFor(std.Out)
		for _, m := range all {
			s.Wrap(fmt.Sprintf("%-31s ", m.ID), explain.Describe(loaded, m).Title)
		}
		return s.Print(std.Out)
	}

	for _, id := range ids {
		i := slices.IndexFunc(all, func(m mistake.Mistake) bool { return m.ID == id })
		if i < 0 {
			return fmt.Errorf("there is no mistake %q; %s lists them", id, std.Invocation.Command("mistakes"))
		}

		explained := explain.Describe(loaded, all[i])
		if c := all[i].SmallCase(); c != nil {
			explained.Case = explain.NewDrawing(c)
		}
		if err := report.WriteMistake(std.Out, explained, cli.StyleFor(std.Out)); err != nil {
			return err
		}
	}
	return nil
}
