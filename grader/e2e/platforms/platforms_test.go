// Package platforms tests the way from each platform's export to its gradebook, with a small
// course. Package export has more shapes of uploads.
package platforms

import (
	"archive/zip"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/csv"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/cli"
	"muster/grader/internal/command"
	"muster/grader/internal/gradertest"
)

// TestMain lets the test binary be the grader too.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == "grade" && os.Getenv(withoutBuilds) != "" {
		gradeWithoutBuild(os.Args[2:])
	}
	gradertest.Main(m, command.Main)
}

func TestPlatforms(t *testing.T) { runScripts(t, "testdata") }

// TestEarlierFormats runs a transcript on the real results of each earlier format, in the folder results.
func TestEarlierFormats(t *testing.T) {
	for format, dir := range map[string]string{"1": "", "2": "", "3": "", "4": "/adjusted", "5": "/waived"} {
		t.Run(format, func(t *testing.T) {
			runScriptsWith(t, "testdata/formats"+dir, map[string]string{"results": "testdata/formats/" + format})
		})
	}
}

// runScripts runs the transcripts in a folder. They have the folders course, moodle-course, right
// (the solution) and wrong (it sorts the members backwards), the program $GRADER with its $VERSION, the
// exports of a real Moodle in $MOODLE, and more commands. They give --unsafe to class, since the machine
// may have only the portable sandbox. They share their builds; see gradertest.ShareBuilds.
//
//	zip FILE FOLDER      pack what is in a folder
//	unzip GLOB FOLDER    unpack a zip file, and print its names
//	edit FILE OLD NEW    replace a text in a file, which must have it
//	cells FILE COLUMN... print some columns of a CSV file, counting from 1
//	secret FILE OTHER... check that the text of a file is in none of the others
//	import FILE BOOK     enter the rows of a file into a gradebook, as its platform would
//	download BOOK [TIME] save a gradebook anew, as another download would, now or at a time in RFC 3339
//	snapshot FOLDER FILE write the name and the checksum of each file in a folder
//	mode FILE            print the permissions of a file
//	readable DIR         print the files in and below a folder that other accounts may read
func runScripts(t *testing.T, dir string) { runScriptsWith(t, dir, nil) }

// runScriptsWith is like runScripts, with more folders, which are keyed by their names in the transcript.
func runScriptsWith(t *testing.T, dir string, more map[string]string) {
	t.Parallel()
	folders := map[string]string{
		"course":        filepath.Join("testdata", "course"),
		"moodle-course": filepath.Join("testdata", "moodle", "course"),
		"right":         gradertest.Solution(t),
		"wrong":         gradertest.Solution(t, gradertest.Descending),
	}
	maps.Copy(folders, more)
	goRoot := gradertest.ShareBuilds(t)

	testscript.Run(t, testscript.Params{
		Dir:   dir,
		Setup: func(env *testscript.Env) error { return setUp(env, goRoot, folders) },
		Cmds: map[string]func(*testscript.TestScript, bool, []string){
			"zip": pack, "unzip": unpack, "edit": gradertest.EditFile, "cells": printCells, "secret": checkSecret,
			"import": importRows, "download": download, "snapshot": snapshot, "mode": printMode,
			"readable": printReadable,
		},
	})
}

func setUp(env *testscript.Env, goRoot string, folders map[string]string) error {
	for name, from := range folders {
		if err := os.CopyFS(filepath.Join(env.WorkDir, name), os.DirFS(from)); err != nil {
			return err
		}
	}

	// The go command needs the user's cache, and submissions may be unable to enter $WORK.
	self, err := os.Executable()
	moodle := filepath.Join(gradertest.Root(), "grader", "e2e", "platforms", "testdata", "moodle")
	env.Vars = append(os.Environ(), "WORK="+env.WorkDir, "GRADER="+self, "MOODLE="+moodle, "GOROOT="+goRoot)
	env.Setenv("VERSION", cli.Version)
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
	names, _ := filepath.Glob(ts.MkAbs(args[0]))
	r, err := zip.OpenReader(cmp.Or(names...))
	ts.Check(err)
	defer r.Close()

	ts.Check(os.CopyFS(ts.MkAbs(args[1]), r))
	for _, file := range r.File {
		fmt.Fprintln(ts.Stdout(), file.Name)
	}
}

func printCells(ts *testscript.TestScript, _ bool, args []string) {
	for _, row := range readRows(ts, args[0])[1:] {
		var cells []string
		for _, arg := range args[1:] {
			column, err := strconv.Atoi(arg)
			ts.Check(err)
			cells = append(cells, row[column-1])
		}
		fmt.Fprintln(ts.Stdout(), strings.Join(cells, "|"))
	}
}

func readRows(ts *testscript.TestScript, file string) [][]string {
	rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(ts.ReadFile(file), "\ufeff"))).ReadAll()
	ts.Check(err)
	return rows
}

// importRows finds each row by its first two cells, and each column by its heading. Like Canvas, it takes
// every cell of the file as it is, even an empty one, except that Moodle ignores an empty grade. Like both
// platforms, it adds two decimal places.
func importRows(ts *testscript.TestScript, _ bool, args []string) {
	file, book := readRows(ts, args[0]), readRows(ts, args[1])
	for _, row := range file[1:] {
		target := book[slices.IndexFunc(book, func(other []string) bool { return slices.Equal(row[:2], other[:2]) })]
		for i, cell := range row[2:] {
			column := slices.Index(book[0], file[0][i+2])
			if score, err := strconv.ParseFloat(cell, 64); err == nil {
				cell = fmt.Sprintf("%.2f", score)
			}
			if cell != "" || book[0][column] != "Grade" {
				target[column] = cell
			}
		}
	}

	var out bytes.Buffer
	ts.Check(csv.NewWriter(&out).WriteAll(book))
	ts.Check(os.WriteFile(ts.MkAbs(args[1]), out.Bytes(), 0o644))
}

func download(ts *testscript.TestScript, _ bool, args []string) {
	saved, err := time.Now(), error(nil)
	if len(args) > 1 {
		saved, err = time.Parse(time.RFC3339, args[1])
	}
	ts.Check(cmp.Or(err, os.Chtimes(ts.MkAbs(args[0]), time.Time{}, saved)))
}

func snapshot(ts *testscript.TestScript, _ bool, args []string) {
	var lines bytes.Buffer
	folder := os.DirFS(ts.MkAbs(args[0]))
	ts.Check(fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := fs.ReadFile(folder, name)
		fmt.Fprintf(&lines, "%s %x\n", name, sha256.Sum256(content))
		return err
	}))
	ts.Check(os.WriteFile(ts.MkAbs(args[1]), lines.Bytes(), 0o644))
}

func printMode(ts *testscript.TestScript, _ bool, args []string) {
	info, err := os.Stat(ts.MkAbs(args[0]))
	ts.Check(err)
	fmt.Fprintln(ts.Stdout(), info.Mode().Perm())
}

func printReadable(ts *testscript.TestScript, _ bool, args []string) {
	ts.Check(fs.WalkDir(os.DirFS(ts.MkAbs(args[0])), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := entry.Info()
		if err == nil && info.Mode()&0o044 != 0 {
			fmt.Fprintln(ts.Stdout(), name)
		}
		return err
	}))
}

func checkSecret(ts *testscript.TestScript, _ bool, args []string) {
	secret := strings.TrimSpace(ts.ReadFile(args[0]))
	for _, file := range args[1:] {
		if strings.Contains(ts.ReadFile(file), secret) {
			ts.Fatalf("%s has %q", file, secret)
		}
	}
}
