package command

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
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
			"grader check --json matrix.json",
		},
	}
}

// checkCommand prints the score that a program with each known mistake would earn, followed by the
// rubric. It fails unless the course is sound: every link works, every scenario catches the
// mistakes that it is tagged with, the solution passes every test, bonus tests included, and the
// starter passes none.
type checkCommand struct {
	settings
	jsonFile string
}

func (c *checkCommand) addFlags(f *pflag.FlagSet) {
	c.settings.addFlags(f)
	f.StringVar(&c.jsonFile, "json", "", "write which scenario catches which mistake to this file")
}

func (c *checkCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	loaded, err := c.prepare("")
	if err != nil {
		return err
	}

	if err := checkLessons(loaded); err != nil {
		return err
	}

	progress := cli.NewProgress(std.Err)
	progress.Start("trying every known mistake")
	s := text.NewScreen(cli.StyleFor(std.Out))
	err = c.check(ctx, s, loaded)
	progress.Done()
	return errors.Join(s.Print(std.Out), err)
}

func (c *checkCommand) check(ctx context.Context, s *text.Screen, loaded *course.Course) error {
	coverage, err := grading.Cover(ctx, loaded)
	if err != nil {
		return err
	}
	if c.jsonFile != "" {
		if err := report.Save(c.jsonFile, text.WriteJSON, coverage); err != nil {
			return err
		}
	}

	if err := printScores(ctx, s, loaded, coverage); err != nil {
		return err
	}
	printOwnMistakes(s, loaded, coverage)
	printAttention(s, coverage)

	s.Gap()
	c.Mode = grading.Final
	isSound := len(coverage.Untrue) == 0
	for _, dir := range []string{"solution", "starter"} {
		r, err := grading.Grade(ctx, dir, grading.Loaded(loaded), c.Settings)
		if err != nil {
			return err
		}
		isSound = printProgram(s, r, dir == "solution") && isSound
	}
	if !isSound {
		return errors.New("the course is not sound; fix what is listed above")
	}

	s.Line(fmt.Sprintf("The course is sound: %d scenarios, %v points.", len(coverage.Scenarios), loaded.Points()))
	printRubric(s, loaded)
	return nil
}

// checkLessons returns a *scenario.InvalidFiles with a diagnostic for each broken lesson link of a
// level or a rule. It returns nil if all links work.
func checkLessons(c *course.Course) error {
	const advice = `correct the link; the heading "One topic" is written #one-topic`

	var diagnostics []scenario.Diagnostic
	check := func(file, link string) {
		if err := report.CheckLesson(link); err != nil {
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

// printScores prints, for each known mistake, the score of a program that makes only that mistake,
// in its most common variant.
func printScores(ctx context.Context, s *text.Screen, c *course.Course, coverage grading.Coverage) error {
	s.Line(s.Bold(fmt.Sprintf("%-33s %6s", "A program with only this mistake", "scores")))
	for _, m := range mistake.Catalogue() {
		if len(m.Variants) == 0 {
			continue
		}
		scorecard, err := grading.Score(ctx, reference.Leader{Knobs: m.Variants[0]}, c)
		if err != nil {
			return err
		}
		scenarios := text.Count(len(coverage.By[m.ID]), "scenario")
		s.Line(fmt.Sprintf("%-33s %6v  caught by %s", m.ID, scorecard.Points, scenarios))
	}
	return nil
}

func printOwnMistakes(s *text.Screen, c *course.Course, coverage grading.Coverage) {
	if len(c.Mistakes) > 0 {
		s.Title("", "Your own mistakes", "")
	}
	for _, id := range slices.Sorted(maps.Keys(c.Mistakes)) {
		s.Line(fmt.Sprintf("%-41s caught by %s", id, text.Count(len(coverage.By[id]), "scenario")))
	}
}

func printRubric(s *text.Screen, c *course.Course) {
	const nameWidth = 46
	row := func(name string, tests, points any) string {
		return fmt.Sprintf("%s %6v %7v", text.Pad(text.Truncate(name, nameWidth), nameWidth), tests, points)
	}

	s.Title("", row("The rubric", "tests", "points"), "")
	for i, level := range c.Levels {
		s.Line(s.Bold(row(fmt.Sprint(i+1, " ", level.Title), "", level.Points())))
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

// printAttention prints the findings that the instructor may not have intended, such as mistakes
// that no scenario catches.
func printAttention(s *text.Screen, c grading.Coverage) {
	list := func(heading string, lines []string) {
		if len(lines) > 0 {
			s.Gap()
			s.Wrap("", heading)
			s.Indent("  ", strings.Join(lines, "\n"))
		}
	}

	list("No scenario with a request of its own catches these mistakes:", c.Uncaught)
	for _, id := range slices.Sorted(maps.Keys(c.Leftover)) {
		list("No scenario has the tag @mistake:"+id+", but it costs points in these rules:", c.Leftover[id])
	}
	list("These scenarios catch no known mistake:", c.Idle)
	list("These @mistake tags are not true:", c.Untrue)
}

// printProgram checks that a program passes every test if mustPass is true, or no test if it is
// false. It prints the outcome, and reports whether the check succeeded.
func printProgram(s *text.Screen, r *report.Report, mustPass bool) bool {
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
		s.Line(fmt.Sprintf("%s passes %s of its tests, as it must.", r.Submission, want))
		return true
	}

	s.Line(fmt.Sprintf("%s must pass %s of its tests, but:", r.Submission, want))
	s.List(maxListed, len(unwanted), "  ", func(i int) { s.Wrap("  ", unwanted[i]) })
	if !mustPass {
		s.Line("Did somebody do the exercise there? Put the unfinished files back.")
	}
	return false
}
