// Package command implements the grader's subcommands: their flags, and what they print.
package command

import (
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/grading"
)

// forInstructors returns a command that students are not offered.
func forInstructors(c cli.Command) cli.Command {
	c.IsHidden = course.IsInHandout()
	return c
}

// Main runs the grader and exits.
func Main() { App().Main() }

// App returns the grader with all its commands.
func App() cli.App {
	return cli.App{
		Name:      "grader",
		About:     "is Muster's autograder for Kafka's range assignor.",
		CourseSum: grading.OwnCourseSum,
		Commands: []cli.Command{
			defineGrade(),
			defineWatch(),
			defineHint(),
			defineReport(),
			defineNew(),
			defineExample(),
			defineSubmit(),
			forInstructors(defineInit()),
			forInstructors(defineHandout()),
			forInstructors(defineClass()),
			forInstructors(defineMerge()),
			forInstructors(defineAppeal()),
			forInstructors(defineQuiz()),
			defineExamine(),
			forInstructors(defineCheck()),
			forInstructors(defineGolden()),
			defineMistakes(),
			defineSteps(),
			definePrepareLab(),
			defineInstall(),
			defineDist(),
		},
	}
}
