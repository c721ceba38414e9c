// Package gradertest makes submissions for tests: variants of the solution,
// and programs that make a known mistake.
package gradertest

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student/sandbox"
)

// Program answers the requests in in, as its file of data says.
type Program func(file string, in io.Reader, out io.Writer) error

// MutantFlag is the name of the program that Mutant makes submissions of.
const MutantFlag = "-mutant"

// Main is what TestMain calls in packages that use Mutant or Submission: the
// test binary is also the program of those submissions. More programs than
// Mutant's can be given, by a name that begins with a dash.
func Main(m *testing.M, programs map[string]Program) {
	sandbox.Main()
	if len(os.Args) == 3 {
		program := programs[os.Args[1]]
		if os.Args[1] == MutantFlag {
			program = lead
		}
		if program != nil {
			if err := program(os.Args[2], os.Stdin, os.Stdout); err != nil {
				fmt.Fprintln(os.Stderr, err)
				os.Exit(3)
			}
			os.Exit(0)
		}
	}
	os.Unsetenv("GITHUB_ACTIONS") // the tests may run there, but do not mean to
	os.Exit(m.Run())
}

// Mutant returns the folder of a submission that leads as k says. It knows only the
// given strategies, and ignores all others, as most programs do.
func Mutant(t testing.TB, k reference.Knobs, strategies ...group.Op) string {
	return Submission(t, MutantFlag, mutation{k, strategies})
}

// mutation is the data of a Mutant.
type mutation struct {
	Knobs      reference.Knobs
	Strategies []group.Op
}

// Submission returns the folder of a submission that is this test binary,
// running the program of that name with data in its file.
func Submission(t testing.TB, program string, data any) string {
	t.Helper()
	if _, err := os.Stat("/bin/sh"); err != nil {
		t.Skip("a submission with a run file needs /bin/sh")
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	text, err := json.Marshal(data)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	binary, err := os.ReadFile(self) // the submission's user cannot read it where it is
	if err != nil {
		t.Fatal(err)
	}
	WriteFile(t, filepath.Join(dir, "leader"), string(binary))
	// Without a PATH: a package in this binary runs the go command if it finds one.
	WriteFile(t, filepath.Join(dir, "run"), fmt.Sprintf("#!/bin/sh\nPATH= exec ./leader %s data.json\n", program))
	WriteFile(t, filepath.Join(dir, "data.json"), string(text))
	return dir
}

// WriteFile writes an executable file.
func WriteFile(t testing.TB, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o755); err != nil {
		t.Fatal(err)
	}
}

// lead is the program of a Mutant. It reads and writes the lines of the
// contract itself, not with the code that is tested.
func lead(file string, in io.Reader, out io.Writer) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var m mutation
	if err := json.Unmarshal(text, &m); err != nil {
		return err
	}
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 64<<20)
	for lines.Scan() {
		var r struct {
			ID       int64
			Op       group.Op
			Strategy group.Op
			Metadata []byte
			Topics   []group.Topic
			Members  []struct {
				MemberID        string
				GroupInstanceID *string
				Topics          []string
				Metadata        []byte
				OwnedPartitions map[string][]int32
				GenerationID    int32
			}
		}
		if err := json.Unmarshal(lines.Bytes(), &r); err != nil {
			return err
		}
		q := group.Question{Op: r.Op, Metadata: r.Metadata, Topics: r.Topics}
		if slices.Contains(m.Strategies, r.Strategy) {
			q.Op = r.Strategy
		}
		for _, m := range r.Members {
			q.Members = append(q.Members, group.Member{ID: m.MemberID, InstanceID: m.GroupInstanceID, Topics: m.Topics, Metadata: m.Metadata,
				Owned: m.OwnedPartitions, Generation: m.GenerationID})
		}
		answer, err := AnswerFields(reference.Leader{Knobs: m.Knobs}.Answer(q))
		if err != nil {
			return err
		}
		answer["id"] = r.ID
		if err := json.NewEncoder(out).Encode(answer); err != nil {
			return err
		}
	}
	return lines.Err()
}

// AnswerFields returns the JSON fields of an answer, without its id. It returns
// an error for a Fault, which is no answer.
func AnswerFields(a group.Answer) (map[string]any, error) {
	switch {
	case a.Fault != nil:
		return nil, errors.New(a.Fault.Detail)
	case a.Refusal != "":
		return map[string]any{"error": a.Refusal}, nil
	case a.Subscription != nil:
		s := a.Subscription
		return map[string]any{"version": s.Version, "topics": s.Topics, "userData": s.UserData}, nil
	}
	return map[string]any{"assignment": a.Assignment}, nil
}
