package main

import (
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// Package demo tests what is said. Here the leaders are real programs.
func TestLive(t *testing.T) {
	t.Parallel()
	starter := gradertest.Tree{"main.go": string(submission.Go.Starter()["main.go"])}
	tests := map[string]struct {
		dir  string
		code int
		want string
	}{
		"solution": {dir: "../../solution", code: cli.ExitOK, want: "Correct: your program led the group"},
		"starter":  {dir: starter.Write(t, t.TempDir()), code: cli.ExitWrong, want: "cannot lead with range yet"},
		"mistake": {
			dir:  gradertest.Mutant(t, reference.Knobs{RefuseFrom: 1}),
			code: cli.ExitWrong,
			want: "the run stops here",
		},
	}

	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			code, stdout, stderr := call("live", "--make", test.dir)
			if code != test.code || stderr != "" || !strings.Contains(stdout, test.want) {
				t.Errorf("exit %d, want %d and %q\n%s\n%s", code, test.code, test.want, stdout, stderr)
			}

			// Plain "make grade" would grade another program.
			next := "\n  make grade SUBMISSION=" + text.QuoteArgument(filepath.ToSlash(test.dir)) + "\n"
			if code == cli.ExitWrong && !strings.HasSuffix(stdout, next) {
				t.Errorf("the output does not end with %q:\n%s", next, stdout)
			}
		})
	}
}
