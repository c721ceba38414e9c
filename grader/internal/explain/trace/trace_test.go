package trace

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// decoder ends, crashes or loops, depending on the version.
const decoder = `package main

import ("bytes"; "encoding/binary"; "fmt")

type Subscription struct { Version int16; Topics []string; UserData []byte }

func DecodeSubscription(b []byte) (Subscription, error) {
	var v int16
	err := binary.Read(bytes.NewReader(b), binary.BigEndian, &v)
	fmt.Print("debug")
	switch v {
	case 1:
		v += int16(b[v+5])
	case 2:
		for v > 0 {}
	}
	if(err == nil) { return Subscription{Version: v}, nil }
	panic(err)
}
`

func TestRun(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "decode.go"), []byte(decoder), 0o644); err != nil {
		t.Fatal(err)
	}
	limits := student.DefaultLimits()
	limits.Request = time.Minute
	program, err := student.Build(t.Context(), dir, limits)
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()

	for version, want := range [][]string{
		{"7 b=[00 00]", "8 v=0", "9 err=nil v=0", "10 ", "17 true: err=nil", "17 v=0"},
		{"12 ", "13 v=1 b=[00 01]"},
		{"15 true: v=2", "15 true: v=2", "stopped"},
	} {
		q := group.Question{Op: group.Decode, Metadata: []byte{0, byte(version)}}
		trace, err := Run(t.Context(), program, limits, []group.Question{q})
		if err != nil {
			t.Fatal(err)
		}

		var got []string
		for _, step := range trace.Steps {
			got = append(got, fmt.Sprint(step.Line, " ", step.Values))
		}
		if trace.Stopped {
			got[len(got)-1] = "stopped" // perhaps in the middle of this step
		}
		if diff := cmp.Diff(want, got[max(0, len(got)-len(want)):]); diff != "" {
			t.Errorf("the end of the trace for version %d:\n%s", version, diff)
		}
	}
}

func TestValuesAreInTheNotationOfTheExercise(t *testing.T) {
	type ring struct{ next *ring }
	loop := &ring{}
	loop.next = loop

	for want, value := range map[string]any{
		"{c1: {a: [0, 1]}, c2: {}}":   group.Assignment{"c2": {}, "c1": {"a": {0, 1}}},
		"[00 ff]":                     []byte{0, 255},
		"[]":                          []byte{},
		"nil":                         []byte(nil),
		`error "too short"`:           errors.New("too short"),
		"(at byte 0 of 3)":            bytes.NewReader([]byte("abc")),
		"{next: {next: {next: ...}}}": loop,
	} {
		if got := recorder.Show(value); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// Whatever a program prints, the trace is short and harmless.
func FuzzParse(f *testing.F) {
	f.Add(`muster-trace ended 0 "\x1b[2J"` + "\nmuster-trace began 7 \"\"\nmuster-trace ended -1 \"\"")
	f.Fuzz(func(t *testing.T, output string) {
		steps := parse(strings.Split(output, "\n"), make([]Step, 2)).Steps
		isHarmful := func(s Step) bool { return strings.ContainsFunc(s.Values, unicode.IsControl) }
		if len(steps) > firstSteps+lastSteps || slices.ContainsFunc(steps, isHarmful) {
			t.Errorf("%+v", steps)
		}
	})
}

// Any source keeps its line numbers.
func FuzzInstrument(f *testing.F) {
	f.Add([]byte(decoder))
	f.Fuzz(func(t *testing.T, source []byte) {
		files, _ := instrument(submission.Files{"a.go": source}, "m/recorder")
		if newline := []byte("\n"); bytes.Count(files["a.go"], newline) != bytes.Count(source, newline) {
			t.Errorf("the lines have moved:\n%s", files["a.go"])
		}
	})
}
