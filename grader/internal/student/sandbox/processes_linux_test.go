package sandbox

import (
	"fmt"
	"testing"
	"time"
)

// A program that computes is ready and uses the processor, in whichever of its
// processes that happens. One that waits does neither.
func TestActivity(t *testing.T) {
	for _, c := range []struct {
		name, script string
		computes     bool
	}{
		{name: "loop", script: "while :; do :; done", computes: true},
		{name: "loop in a child", script: "(while :; do :; done) & wait", computes: true},
		{name: "loops in children that end", script: "while :; do /bin/true; done", computes: true},
		{name: "sleep", script: "sleep 100"},
		{name: "sleep in a child", script: "sleep 100 & wait"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			cmd := new(Sandbox).Command(Spec{Argv: []string{"/bin/sh", "-c", c.script}, Temp: t.TempDir()}, Limits{})
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			defer cmd.Wait()
			defer cmd.Kill()

			waitUntil(t, "the activity is seen", func() bool {
				before, _ := cmd.Activity()
				time.Sleep(100 * time.Millisecond)
				after, ready := cmd.Activity()

				if c.computes {
					const moreThanAStart = 100 * time.Millisecond
					return ready && after > max(before, moreThanAStart)
				}
				return !ready && after == before
			})
		})
	}
}

func TestPeakMemory(t *testing.T) {
	const filled = 16 << 20

	atEachLevel(t, func(t *testing.T, c *Sandbox) {
		seconds := uniqueSeconds()
		script := fmt.Sprintf(`x=$(printf %%%ds ""); x=; sleep "%s"; exit`, filled, seconds)
		cmd := newScript(t, c, script, DefaultLimits())
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}

		waitUntil(t, "the shell has freed its memory", func() bool { return running("sleep " + seconds) })
		if peak, isEnding := cmd.PeakMemory(); peak < filled || peak > 16*filled || isEnding {
			t.Errorf("while the program runs: %d bytes, ending: %t", peak, isEnding)
		}

		cmd.Kill()
		_ = cmd.Wait()
		if peak, isEnding := cmd.PeakMemory(); peak != 0 || !isEnding {
			t.Errorf("after its end: %d bytes, ending: %t", peak, isEnding)
		}
	})
}
