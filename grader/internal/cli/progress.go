package cli

import (
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"golang.org/x/term"

	"muster/grader/internal/text"
)

// clearLine moves to the beginning of a terminal's line and erases it.
const clearLine = "\r\x1b[K"

const (
	showAfter = time.Second            // a shorter step would only flicker
	showEvery = 500 * time.Millisecond // so that no second is skipped
)

// Progress shows on a terminal what takes longer than a second. Elsewhere, and on
// terminals that cannot erase a line, it prints nothing.
type Progress struct {
	mu    sync.Mutex
	out   io.Writer // io.Discard if it is no terminal
	step  string
	since time.Time
	shown bool
	timer *time.Timer // of the next call of show; nil after Done
}

// NewProgress returns a progress that is shown on w until Done is called.
func NewProgress(w io.Writer) *Progress {
	p := &Progress{out: io.Discard}
	if CanErase(w) {
		p.out = w
	}
	p.mu.Lock()
	defer p.mu.Unlock()

	p.timer = time.AfterFunc(showEvery, p.show)
	return p
}

// Start says what is being done from now on.
func (p *Progress) Start(step string) {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.step = step
	p.since = time.Now()
}

// Update changes the description of the current step.
func (p *Progress) Update(step string) {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.step = step
}

func (p *Progress) show() {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.timer == nil {
		return
	}
	if elapsed := time.Since(p.since); p.step != "" && elapsed > showAfter {
		fmt.Fprintf(p.out, "%s%s, %d s", clearLine, p.step, int(elapsed.Seconds()))
		p.shown = true
	}
	p.timer.Reset(showEvery)
}

// Done erases the line.
func (p *Progress) Done() {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.timer = nil
	if p.shown {
		fmt.Fprint(p.out, clearLine)
	}
}

// IsVisible reports whether anything can be shown.
func (p *Progress) IsVisible() bool { return p.out != io.Discard }

// CanErase reports whether w is a terminal on which text can be erased and
// replaced. The one in Emacs only prints what it gets.
func CanErase(w io.Writer) bool {
	return isTerminal(w) && os.Getenv("TERM") != "dumb" && enableEscapes(w.(*os.File))
}

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// StyleFor returns how to print a report to w: with colours only on a terminal,
// and not if the environment says otherwise.
func StyleFor(w io.Writer) text.Style {
	if !isTerminal(w) {
		return text.Style{}
	}
	columns, _, _ := term.GetSize(int(w.(*os.File).Fd())) // 0 if it is not known
	return text.Style{Colour: os.Getenv("NO_COLOR") == "" && CanErase(w), Width: columns}
}
