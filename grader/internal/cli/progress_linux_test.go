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
		{term: "xterm", columns: 60, want: text.Style{Colour: true, Width: 60}, progress: true},
		{term: "xterm", noColor: "1", columns: 60, want: text.Style{Width: 60}, progress: true},
		{term: "dumb", columns: 60, want: text.Style{Width: 60}},
		{term: "xterm", columns: 0, want: text.Style{Colour: true}, progress: true}, // unknown
	} {
		t.Setenv("TERM", c.term)
		t.Setenv("NO_COLOR", c.noColor)
		size := &unix.Winsize{Row: 25, Col: c.columns}
		if err := unix.IoctlSetWinsize(int(terminal.Fd()), unix.TIOCSWINSZ, size); err != nil {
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
