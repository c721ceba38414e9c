package platforms

import (
	"context"
	"log"
	"os"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// withoutBuilds is the variable with which a transcript about files and cells saves the builds.
const withoutBuilds = "WITHOUT_BUILDS"

// mistakeBySize tells the wrong programs in Moodle's exports, which never change, by the size of
// the file that has the mistake. Every other program counts as correct.
var mistakeBySize = map[int]string{
	2724: "arrival-order",
	2859: "empty-members-dropped",
	2785: "remainder-to-last",
	2336: "null-user-data-refused",
}

// gradeWithoutBuild stands in for the grade command that a class starts, and exits. It finds the
// program in the upload, but grades the reference with the same mistake.
func gradeWithoutBuild(args []string) {
	flags := pflag.NewFlagSet("grade", pflag.ExitOnError)
	flags.ParseErrorsAllowlist.UnknownFlags = true
	features, result := flags.String("features", "", ""), flags.String("json", "", "")
	flags.Parse(args)

	ctx, job, err := class.ReceiveJob(context.Background())
	check(err)
	check(os.Chdir(job.Dir))
	c, err := grading.LoadCourse(course.Sources{Features: *features, Seed: job.Seed, AsHandedOut: true})
	check(err)

	r, err := gradeReference(ctx, flags.Arg(0), c)
	check(err)
	check(report.Save(*result, report.WriteJSON, r))
	os.Exit(0)
}

func gradeReference(ctx context.Context, upload string, c *course.Course) (*report.Report, error) {
	source, err := submission.Read(upload)
	if err != nil || source.Language == submission.Other { // the grader refuses it without a build
		settings := grading.Settings{Limits: student.DefaultLimits(), SourceOnly: true}
		return grading.Grade(ctx, upload, grading.Loaded(c), settings)
	}

	var program reference.Leader
	for _, name := range []string{"decode.go", "assign.go"} {
		if id := mistakeBySize[len(source.Files[name])]; id != "" {
			program.Knobs = mistake.Named(id).Variants[0]
		}
	}
	opened, _ := submission.Open(upload) // Read has succeeded.
	r, err := grading.GradeLeader(ctx, upload, program, c)
	if err == nil {
		r.Source = opened.Describe(source)
	}
	return r, err
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
