//go:build nightly

package sandbox_test

import (
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// Every level works on this machine, so the other tests of this package skip none.
// No level keeps a correct program from answering.
func TestCorrectPrograms(t *testing.T) {
	for runtime, dir := range map[string]string{
		"go":      "../../../../solution",
		"python3": "../../../e2e/testdata/submissions/python-right",
		"node":    "../../../e2e/testdata/submissions/js-right",
	} {
		if _, err := exec.LookPath(runtime); err != nil {
			t.Logf("not tried: %v", err)
			continue
		}

		limits := student.DefaultLimits()
		limits.Request = 10 * time.Second // on a busy machine
		source, err := submission.Read(dir)
		if err != nil {
			t.Fatal(err)
		}

		for _, level := range []sandbox.Level{sandbox.Portable, sandbox.Restricted, sandbox.Full} {
			t.Run(filepath.Base(dir)+"/"+level.String(), func(t *testing.T) {
				if limits.Sandbox, err = sandbox.At(level); err != nil {
					t.Fatal(err)
				}

				program, err := student.BuildAndStart(t.Context(), *source, limits)
				if err != nil {
					t.Fatal(err)
				}
				defer program.Close()

				leader := program.Leader(limits)
				defer leader.Close()
				requests, correct := gradertest.OneMemberRequests()
				for i, got := range gradertest.SendAll(t, leader, requests...) {
					if !group.Same(got, correct[i]) {
						t.Errorf("request %d: %v", i, group.Diff(correct[i], got))
					}
				}
			})
		}
	}
}
