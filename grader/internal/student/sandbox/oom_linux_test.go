package sandbox

import (
	"os"
	"os/exec"
	"testing"
)

// Kubernetes starts many containers with a rank of up to 999.
func TestProgramGoesBeforeTheGrader(t *testing.T) {
	const (
		start   = `echo 999 > /proc/self/oom_score_adj && exec "$@"`
		program = `read rank < /proc/$$/oom_score_adj && [ "$rank" = 1000 ]`
	)
	if string(readProc("/proc/self/oom_score_adj")) == "1000\n" {
		t.Skip("this process already has the highest rank, and may not be allowed to lower it")
	}

	atEachLevel(t, func(t *testing.T, c *Sandbox) {
		grader := exec.Command("/bin/sh", "-c", start, "sh", os.Args[0], graderArgument, c.Level().String(), program)
		if out, err := grader.CombinedOutput(); err != nil {
			t.Errorf("the program's rank is not above the grader's: %v %s", err, out)
		}
	})
}
