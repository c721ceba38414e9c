package cli

import (
	"os"
	"testing"

	"muster/grader/internal/text"

	"golang.org/x/sys/unix"
)

func TestStyleFor(t *testing.T) {
	terminal, err := os.OpenFile("/dev/ptmx", os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Skip(err)
	}
	defer terminal.Close()
	for _, c := range []struct {
		term, noColor string
		columns       uint16
		want          text.Style
		progress      bool
	}{
		{"xterm", "", 60, text.Style{Colour: true, Width: 60}, true},
		{"xterm", "1", 60, text.Style{Width: 60}, true},
		{"dumb", "", 60, text.Style{Width: 60}, false},
		{"xterm", "", 0, text.Style{Colour: true}, true}, // unknown
	} {
		t.Setenv("TERM", c.term)
		t.Setenv("NO_COLOR", c.noColor)
		if err := unix.IoctlSetWinsize(int(terminal.Fd()), unix.TIOCSWINSZ, &unix.Winsize{Row: 25, Col: c.columns}); err != nil {
			t.Fatal(err)
		}
		if got := StyleFor(terminal); got != c.want {
			t.Errorf("TERM=%s NO_COLOR=%s: got %+v, want %+v", c.term, c.noColor, got, c.want)
		}
		p := NewProgress(terminal)
		p.Done()
		if p.IsVisible() != c.progress {
			t.Errorf("TERM=%s: progress is shown: %v", c.term, !c.progress)
		}
	}
}
