// Package platforms tests the way from each platform's export to its gradebook, with a small
// course. Package export has more shapes of uploads.
package platforms

import (
	"archive/zip"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/class"
	"muster/grader/internal/command"
	"muster/grader/internal/gradertest"
)

// TestMain lets the test binary be the grader too.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == "grade" && os.Getenv(withoutBuilds) != "" {
		gradeWithoutBuild(os.Args[2:])
	}
	if len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-") {
		command.Main()
	}
	os.Unsetenv(class.SeedVariable)
	gradertest.Main(m, nil)
}

func TestPlatforms(t *testing.T) { runScripts(t, "testdata") }

// runScripts runs the transcripts in a folder. They have the folders course, moodle-course, right
// (the solution) and wrong (it sorts the members backwards), the program $GRADER, the exports of a
// real Moodle in $MOODLE, and more commands. They give --unsafe to class, since the machine may have
// only the portable sandbox.
//
//	zip FILE FOLDER      pack what is in a folder
//	unzip FILE FOLDER    unpack a zip file, and print its names
//	edit FILE OLD NEW    replace a text in a file, which must have it
//	cells FILE COLUMN... print some columns of a CSV file, counting from 1
//	secret FILE OTHER... check that the text of a file is in none of the others
func runScripts(t *testing.T, dir string) {
	t.Parallel()
	folders := map[string]string{
		"course":        filepath.Join("testdata", "course"),
		"moodle-course": filepath.Join("testdata", "moodle", "course"),
		"right":         gradertest.Solution(t),
		"wrong":         gradertest.Solution(t, gradertest.Descending),
	}

	testscript.Run(t, testscript.Params{
		Dir:   dir,
		Setup: func(env *testscript.Env) error { return setUp(env, folders) },
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"zip": pack, "unzip": unpack, "edit": gradertest.EditFile, "cells": printCells, "secret": checkSecret,
		},
	})
}

func setUp(env *testscript.Env, folders map[string]string) error {
	for name, from := range folders {
		if err := os.CopyFS(filepath.Join(env.WorkDir, name), os.DirFS(from)); err != nil {
			return err
		}
	}

	// The go command needs the user's cache, and submissions may be unable to enter $WORK.
	self, err := os.Executable()
	moodle := filepath.Join(gradertest.Root(), "grader", "e2e", "platforms", "testdata", "moodle")
	env.Vars = append(os.Environ(), "WORK="+env.WorkDir, "GRADER="+self, "MOODLE="+moodle)
	return err
}

func pack(ts *testscript.TestScript, _ bool, args []string) {
	file, err := os.Create(ts.MkAbs(args[0]))
	ts.Check(err)
	defer file.Close()

	w := zip.NewWriter(file)
	ts.Check(w.AddFS(os.DirFS(ts.MkAbs(args[1]))))
	ts.Check(w.Close())
}

func unpack(ts *testscript.TestScript, _ bool, args []string) {
	r, err := zip.OpenReader(ts.MkAbs(args[0]))
	ts.Check(err)
	defer r.Close()

	ts.Check(os.CopyFS(ts.MkAbs(args[1]), r))
	for _, file := range r.File {
		fmt.Fprintln(ts.Stdout(), file.Name)
	}
}

func printCells(ts *testscript.TestScript, _ bool, args []string) {
	rows, err := csv.NewReader(strings.NewReader(ts.ReadFile(args[0]))).ReadAll()
	ts.Check(err)

	for _, row := range rows[1:] {
		var cells []string
		for _, arg := range args[1:] {
			column, err := strconv.Atoi(arg)
			ts.Check(err)
			cells = append(cells, row[column-1])
		}
		fmt.Fprintln(ts.Stdout(), strings.Join(cells, "|"))
	}
}

func checkSecret(ts *testscript.TestScript, _ bool, args []string) {
	secret := strings.TrimSpace(ts.ReadFile(args[0]))
	for _, file := range args[1:] {
		if strings.Contains(ts.ReadFile(file), secret) {
			ts.Fatalf("%s has %q", file, secret)
		}
	}
}
