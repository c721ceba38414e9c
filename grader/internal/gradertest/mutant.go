package gradertest

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
)

// mutantFlag is the argument that makes a test binary act as the program of a Mutant.
const mutantFlag = "-mutant"

// A mutation is the configuration of a Mutant's program. It is passed as JSON on the command line.
type mutation struct {
	Knobs      reference.Knobs
	Strategies []group.Op
}

// Mutant returns the folder of a submission that answers like the reference leader with the given
// knobs, which select known mistakes. It implements only the given strategies. For any other
// strategy it ignores the request's "strategy" field, as most students' programs do.
func Mutant(t testing.TB, knobs reference.Knobs, strategies ...group.Op) string {
	t.Helper()
	if runtime.GOOS == "windows" {
		t.Skip("a submission with a run file needs /bin/sh")
	}

	self, err := os.Executable()
	check(t, err)
	argument, err := json.Marshal(mutation{Knobs: knobs, Strategies: strategies})
	check(t, err)

	// The script clears PATH, since a package in this binary runs the go command if it finds one.
	run := fmt.Sprintf("#!/bin/sh\nPATH= exec ./leader %s %s\n", mutantFlag, text.QuoteShell(string(argument)))
	dir := t.TempDir()
	WriteFile(t, filepath.Join(dir, "run"), run)
	WriteFile(t, filepath.Join(dir, "leader"), ReadFile(t, self))
	return dir
}

// request is the JSON form of a request, as starter/contract.md defines it. A Mutant has its own
// code for the protocol, so that it does not depend on the code under test.
type request struct {
	ID       int64
	Op       group.Op
	Strategy group.Op
	Metadata []byte
	Topics   []group.Topic
	Members  []struct {
		ID         string  `json:"memberId"`
		InstanceID *string `json:"groupInstanceId"`
		Topics     []string
		Metadata   []byte
		Owned      map[string][]int32 `json:"ownedPartitions"`
		Generation int32              `json:"generationId"`
	}
}

// lead is the main function of a Mutant's program. It answers requests until its input ends.
func lead(argument string, in io.Reader, out io.Writer) error {
	var m mutation
	if err := json.Unmarshal([]byte(argument), &m); err != nil {
		return err
	}

	for requests := json.NewDecoder(in); requests.More(); {
		var r request
		if err := requests.Decode(&r); err != nil {
			return err
		}
		answer, err := m.answer(r)
		if err != nil {
			return err
		}
		if err := json.NewEncoder(out).Encode(answer); err != nil {
			return err
		}
	}
	return nil
}

// answer returns the JSON fields of the response to r. An error means that the mutant must crash.
func (m mutation) answer(r request) (map[string]any, error) {
	req := group.Request{Op: r.Op, Metadata: r.Metadata, Topics: r.Topics}
	if slices.Contains(m.Strategies, r.Strategy) {
		req.Op = r.Strategy
	}
	for _, member := range r.Members {
		req.Members = append(req.Members, group.Member(member))
	}

	a := reference.Leader{Knobs: m.Knobs}.Answer(req)
	switch s := a.Subscription; {
	case a.Fault != nil:
		return nil, errors.New(a.Fault.Detail)
	case a.Refusal != "":
		return map[string]any{"id": r.ID, "error": a.Refusal}, nil
	case s != nil:
		return map[string]any{"id": r.ID, "version": s.Version, "topics": s.Topics, "userData": s.UserData}, nil
	}
	return map[string]any{"id": r.ID, "assignment": a.Assignment}, nil
}
