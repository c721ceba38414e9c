// Package features runs the feature files through godog, against the solution or the folder that the
// variable SUBMISSION names. README.md shows the commands.
package features

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/cucumber/godog"

	"muster/grader/steps"
)

var options = godog.Options{Format: "pretty", Paths: []string{"."}, Strict: true, NoColors: true}

func init() { godog.BindFlags("godog.", flag.CommandLine, &options) }

func TestFeatures(t *testing.T) {
	submission := cmp.Or(os.Getenv("SUBMISSION"), "solution")
	if !filepath.IsAbs(submission) {
		submission = filepath.Join("..", submission) // go test runs in this folder
	}

	program, stop, err := steps.Start(t.Context(), ".", submission)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()

	options.FS = program.Features
	for i, name := range options.Paths {
		options.Paths[i] = filepath.ToSlash(filepath.Clean(name)) // An fs.FS accepts only this form.
	}

	scenarios := 0
	options.TestingT = t
	options.Concurrency = 1 // the program answers one request at a time
	suite := godog.TestSuite{
		Options: &options,
		ScenarioInitializer: func(sc *godog.ScenarioContext) {
			scenarios++
			program.InitializeScenario(sc)
		},
	}

	if suite.Run() != 0 {
		t.Fail()
	} else if scenarios == 0 {
		t.Error("no scenario has run; check the tags and the paths")
	}
}
