package main

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/live"
)

// A program is built again when it changes, and leads with the assignors that it knows.
func TestProgramChanges(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	std := cli.Streams{Err: io.Discard, Invocation: text.Invocation{Folder: dir}}
	s, err := buildSubmission(t.Context(), std, live.Assignors...)
	if err != nil {
		t.Fatal(err)
	}
	defer s.close()
	if got := s.Status(live.Range); got.Leads || !strings.Contains(got.Text, "no program") {
		t.Errorf("an empty folder: %+v", got)
	}

	awaitBuild := func() live.Status {
		t.Helper()
		statuses := make(chan live.Status, 2)
		s.watch(t.Context(), func() { statuses <- s.Status(live.Range) })
		defer s.watching.Wait() // so that no build sees half of the next change
		defer s.stopWatching()

		if got := <-statuses; got != (live.Status{Building: true, Text: "Building your program."}) {
			t.Errorf("during the build: %+v", got)
		}
		return <-statuses
	}

	if err := os.CopyFS(dir, os.DirFS(gradertest.Mutant(t, reference.Knobs{}, group.Sticky))); err != nil {
		t.Fatal(err)
	}
	awaitBuild()
	for _, assignor := range live.Assignors {
		want := assignor == live.Range || assignor == live.Sticky
		if got := s.Status(assignor); got.Leads != want || got.Building {
			t.Errorf("%s: %+v", assignor, got)
		}
	}

	if err := errors.Join(os.RemoveAll(dir), os.Mkdir(dir, 0o755)); err != nil {
		t.Fatal(err)
	}
	gradertest.WriteFile(t, filepath.Join(dir, "main.go"), "package main\n\nfunc main() { oops() }\n")
	gradertest.WriteFile(t, filepath.Join(dir, "README.md"), "It is not part of the program.")
	got := awaitBuild()
	var out strings.Builder
	writeStatus(&out, got)
	want := regexp.MustCompile(`does not compile with Go .*\.\n  .*main.go:3:15: undefined: oops`)
	if got.Leads || got.Building || !want.MatchString(out.String()) {
		t.Errorf("after a compile error: %+v\n%s", got, &out)
	}
	if s.watcher().Snapshot() != s.snapshot {
		t.Error("the program would be built again, although it has not changed")
	}
}

func TestCrashHasItsFileAndLine(t *testing.T) {
	t.Chdir(gradertest.Tree{"mine/assign.go": `package main

type Topic struct {
	Name       string
	Partitions int32
}

type Member struct {
	ID         string
	InstanceID *string
	Topics     []string
}

type Assignment map[string]map[string][]int32

func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	panic("planted")
}
`}.Write(t, t.TempDir()))

	std := cli.Streams{Err: io.Discard, Invocation: text.Invocation{Folder: "mine"}}
	s, err := buildSubmission(t.Context(), std, live.Range)
	if err != nil {
		t.Fatal(err)
	}
	defer s.close()

	answer, err := s.Send(t.Context(), group.Request{Op: group.Assign})
	if err != nil || answer.Place.String() != "mine/assign.go:17" {
		t.Errorf("got the place %v and the error %v; %+v", answer.Place, err, s.Status(live.Range))
	}
}

// In a course on the assignor alone, make grade never mentions the decoder, so the lab must.
func TestStatusNamesWhatIsMissing(t *testing.T) {
	for want, unwritten := range map[string][]group.Op{
		"finish the decoder.":                        {group.Decode},
		"finish the range assignor.":                 {group.Assign},
		"finish the decoder and the range assignor.": {group.Decode, group.Assign},
	} {
		program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
			if slices.Contains(unwritten, req.Op) {
				return group.Answer{Refusal: "not written yet"}
			}
			return reference.Leader{}.Answer(req)
		})
		if got := findStatus(t.Context(), program, live.Range); got.Leads || !strings.HasSuffix(got.Text, want) {
			t.Errorf("got %+v, want %q", got, want)
		}
	}
}

// Without the language's runtime, the lab starts all the same, and says what to install.
func TestMissingRuntime(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	t.Chdir(gradertest.Tree{"starter-python/decode.py": "x = 1"}.Write(t, t.TempDir()))

	s, err := buildSubmission(t.Context(), cli.Streams{Err: io.Discard}, live.Range)
	if err != nil {
		t.Fatal(err)
	}
	defer s.close()
	if got := s.Status(live.Range); got.Leads || !strings.Contains(got.Output, "Install Python 3.8 or later") {
		t.Errorf("got %+v", got)
	}
}
