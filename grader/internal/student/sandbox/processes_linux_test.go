package sandbox

import (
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
		{"loop", "while :; do :; done", true},
		{"loop in a child", "(while :; do :; done) & wait", true},
		{"loops in children that end", "while :; do /bin/true; done", true},
		{"sleep", "sleep 100", false},
		{"sleep in a child", "sleep 100 & wait", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			cmd := new(Sandbox).Command(Program{Argv: []string{"/bin/sh", "-c", c.script}, Dir: "/"}, Limits{})
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			defer cmd.Wait()
			defer cmd.Kill()
			const enough = 200 * time.Millisecond
			readings, ready := 0, 0
			for began := time.Now(); time.Since(began) < 20*time.Second; {
				time.Sleep(20 * time.Millisecond)
				used, isReady := cmd.Activity()
				if readings++; isReady {
					ready++
				}
				if c.computes && used >= enough || !c.computes && readings == 50 {
					break
				}
			}
			used, _ := cmd.Activity()
			if (used >= enough) != c.computes || (ready > readings/2) != c.computes {
				t.Errorf("used %v of the processor, and was ready at %d of %d readings", used, ready, readings)
			}
		})
	}
}
