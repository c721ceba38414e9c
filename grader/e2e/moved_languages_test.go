//go:build nightly

package e2e

import (
	"errors"
	"maps"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// A layout says where an IDE or a convention puts the files of a starter.
type layout struct {
	language submission.Language
	folder   string
	header   string          // header is a line with which each source file begins.
	others   gradertest.Tree // others has the files that lie in the same place before and after the move.
}

var (
	maven = layout{language: submission.Java, folder: "src/main/java/org/example", header: "package org.example;"}

	goCommand = layout{language: submission.Go, folder: "cmd/leader", others: gradertest.Tree{
		"go.mod":                "module leader\n",
		"internal/wire/wire.go": "package wire\n\nfunc Version(b []byte) int16 {\n\treturn 7\n}\n",
	}}
)

// javaStub is the only statement of the starter's decoder.
const javaStub = `throw new Refusal("decodeSubscription in Decode.java is not written yet");`

// javaDecoder returns the starter's Decode.java with other statements.
func javaDecoder(statements string) string {
	return strings.Replace(string(submission.Java.Starter()["Decode.java"]), javaStub, statements, 1)
}

// goDecoder returns a decode.go that imports the package wire. Its statements begin in line 11.
func goDecoder(statements string) string {
	return `package main

import "errors"
import "log"
import "leader/internal/wire"

var _, _, _ = errors.New, log.Fatal, wire.Version

type Subscription struct { Version int16; Topics []string; UserData []byte }
func DecodeSubscription(b []byte) (s Subscription, err error) {
` + statements + "\n}\n"
}

// A package's folder changes only the paths in a report.
func TestMovedProgram(t *testing.T) {
	const (
		wrongVersion = "s.Version = wire.Version(b)\nreturn"
		goStub       = `return s, errors.New("DecodeSubscription in decode.go is not written yet")`
	)
	must(shipped()) // The course is loaded before the working directory changes.

	for name, c := range map[string]struct {
		layout
		changes gradertest.Tree
		want    string // want is a part of what the student reads, wherever the program lies.
	}{
		"java/untouched": {layout: maven, want: "Welcome. First, write decodeSubscription in Decode.java:"},
		"java/null": {
			layout: maven, want: "decodeSubscription returned null",
			changes: gradertest.Tree{"Decode.java": javaDecoder("return null;")},
		},
		"java/work above the placeholder": {
			layout: maven, want: "still answers",
			changes: gradertest.Tree{"Decode.java": javaDecoder("System.out.println(1);\n" + javaStub)},
		},
		"java/a wrong version, and files that do not compile": {
			layout: maven, want: "returns {version: 7,",
			changes: gradertest.Tree{
				"Decode.java":      javaDecoder("return new Subscription(7, List.of(), null);"),
				"Decode copy.java": javaDecoder(""),
				"Replay.java":      "}",
			},
		},
		"go/a wrong helper": {
			layout: goCommand, want: "return 7",
			changes: gradertest.Tree{"decode.go": goDecoder(wrongVersion)},
		},
		"go/a fatal log line": {
			layout: goCommand, want: "at decode.go:11",
			changes: gradertest.Tree{"decode.go": goDecoder("log.Fatal(`no`)\nreturn")},
		},
		"go/work above the placeholder": {
			layout: goCommand, want: "still answers",
			changes: gradertest.Tree{"decode.go": goDecoder("println(1)\n" + goStub)},
		},
		"go/another signature": {
			layout: goCommand, want: "main.go cannot call DecodeSubscription",
			changes: gradertest.Tree{"decode.go": strings.Replace(goDecoder("return"), "(b ", "(a, b ", 1)},
		},
		"go/a copy and an example": {
			layout: goCommand, want: "line 4: ",
			changes: gradertest.Tree{
				"decode.go":        goDecoder(wrongVersion),
				"decode (1).go":    goDecoder("return"),
				"examples.feature": "Feature: Mine\n\n  Scenario: First\n    Given no such step\n",
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			atTop := layout{language: c.language, others: c.others}

			want, got := atTop.outcomeOf(t, c.changes), c.outcomeOf(t, c.changes)
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-at the top +moved):\n%s", diff)
			}
			checkContains(t, got.Screen, c.want)
		})
	}
}

// An outcome is what the student and the instructor learn about a program, without the folders of its files.
type outcome struct {
	Screen      string // Screen has the output of grade and hint, and the examples' result, in one line.
	Score       report.Score
	Mistakes    []string
	Fingerprint string
	IsShort     bool
}

// sourcePath matches the path of a source file, and captures the file's name.
var sourcePath = regexp.MustCompile(`\S*/(\w+\.(?:go|java))\b`)

// outcomeOf grades the starter with some changed files. It also checks that each path on the screen exists.
func (l layout) outcomeOf(t *testing.T, changes gradertest.Tree) outcome {
	t.Helper()
	t.Chdir(t.TempDir()) // A long path would be wrapped on the screen.
	r := grade(t, l.starter(changes).Write(t, "starter"))
	if err := grading.AddTrace(t.Context(), r, settings().Limits); err != nil {
		t.Fatal(err)
	}
	r.Source = "" // This sentence only says where the program lies.

	var out strings.Builder
	if err := errors.Join(report.WriteTerminal(&out, r, withMake), report.WriteHint(&out, r, withMake)); err != nil {
		t.Fatal(err)
	}
	screen := out.String() + r.ExamplesInWords()

	for _, shown := range sourcePath.FindAllString(screen, -1) {
		if _, err := os.Stat(shown); err != nil {
			t.Errorf("%v, in:\n%s", err, screen)
		}
	}
	return outcome{
		Screen:      strings.Join(strings.Fields(sourcePath.ReplaceAllString(screen, "$1")), " "),
		Score:       r.Score,
		Mistakes:    r.MistakeIDs(),
		Fingerprint: r.Work.Fingerprint,
		IsShort:     r.Work.IsShort,
	}
}

// starter returns the changed starter. Even an empty header takes a line, so the line numbers stay the same.
func (l layout) starter(changes gradertest.Tree) gradertest.Tree {
	files := gradertest.Tree{}
	for name, content := range l.language.NewFolder() {
		files[name] = string(content)
	}
	maps.Copy(files, changes)

	moved := gradertest.Tree{}
	for name, content := range files {
		if path.Ext(name) == ".java" {
			content = l.header + "\n" + content
		}
		moved[path.Join(l.folder, name)] = content
	}
	maps.Copy(moved, l.others)
	return moved
}
