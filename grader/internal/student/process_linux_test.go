package student

import (
	"testing"
	"time"

	"muster/grader/internal/student/sandbox"
)

// end kills a child that left the program's session and holds its output. It does
// not wait for the pipe to close, since a program can be started hundreds of
// times. The machine may be busy, so the fastest of several times counts.
func TestEndKillsChildren(t *testing.T) {
	p, err := Build(t.Context(), scripts(t, map[string]string{"run": "#!/bin/sh\nsetsid sleep 60 &\nread x\n"}), DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	least := time.Hour
	for range 5 {
		proc, err := p.start(DefaultLimits())
		if err != nil {
			t.Fatal(err)
		}
		time.Sleep(50 * time.Millisecond) // until the child has left
		began := time.Now()
		proc.end()
		least = min(least, time.Since(began))
	}
	if least >= 2*sandbox.WaitDelay {
		t.Errorf("ending the program took %v", least)
	}
}
