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
	// showAfter is how long a step must run before it is shown. A shorter step would only flicker.
	showAfter = time.Second

	// noticeAfter is how long a wait must last before it is shown: short of half a second.
	noticeAfter = 400 * time.Millisecond

	// showEvery is the interval between redraws. It is short enough that the display skips no second.
	showEvery = 500 * time.Millisecond
)

// Progress is a status line that shows the current step once that has taken longer than a second, and a
// wait sooner. It prints nothing unless the output is a terminal that can erase a line.
type Progress struct {
	mu sync.Mutex

	// out is io.Discard unless the output is a terminal that can erase a line.
	out io.Writer

	// width is how many columns the line may take. Only one row of the terminal can be erased.
	width int

	step  string
	since time.Time
	shown bool

	// notice replaces the step while waits is above zero; see Await.
	notice string
	waits  int
	began  time.Time // began is when the waits began.

	// timer schedules the next call of show. It is nil after Done.
	timer *time.Timer
}

// NewProgress returns a Progress that is shown on w until Done is called.
func NewProgress(w io.Writer) *Progress {
	p := &Progress{out: io.Discard, width: text.Columns}
	if CanErase(w) {
		p.out, p.width = w, ScreenFor(w).Width()-1
	}
	p.mu.Lock()
	defer p.mu.Unlock()

	p.timer = time.AfterFunc(showEvery, p.show)
	return p
}

// Start begins a new step with the given description, and resets the elapsed time.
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

// Await shows a notice in place of the step, unless done is called within a moment. It is for a wait that
// is usually too short to be seen. Several waits may overlap.
func (p *Progress) Await(notice string) (done func()) {
	timer := time.AfterFunc(noticeAfter, func() { p.countWaits(notice, +1) })
	return func() {
		if !timer.Stop() {
			p.countWaits(notice, -1)
		}
	}
}

func (p *Progress) countWaits(notice string, change int) {
	p.mu.Lock()
	if p.waits == 0 {
		p.notice, p.began = notice, time.Now().Add(-noticeAfter)
	}
	p.waits += change
	p.mu.Unlock()

	p.show()
}

func (p *Progress) show() {
	p.mu.Lock()
	defer p.mu.Unlock()

	if p.timer == nil {
		return
	}

	line, since := p.step, p.since
	if p.waits > 0 {
		line, since = p.notice, p.began
	}
	switch elapsed := time.Since(since); {
	case line != "" && elapsed > showAfter:
		p.draw(fmt.Sprintf("%s, %d s", line, int(elapsed.Seconds())))
	case p.waits > 0:
		p.draw(line)
	case p.shown:
		p.draw("")
	}
	p.timer.Reset(showEvery)
}

func (p *Progress) draw(line string) {
	fmt.Fprint(p.out, clearLine, text.Truncate(line, p.width))
	p.shown = line != ""
}

// Done stops the updates and erases the status line.
func (p *Progress) Done() {
	p.mu.Lock()
	defer p.mu.Unlock()

	p.timer = nil
	if p.shown {
		fmt.Fprint(p.out, clearLine)
	}
}

// IsVisible reports whether the output is a terminal that can show the status line.
func (p *Progress) IsVisible() bool { return p.out != io.Discard }

// CanErase reports whether w is a terminal on which text can be erased and replaced. A dumb
// terminal, such as the shell in Emacs, can only append text.
func CanErase(w io.Writer) bool {
	return isTerminal(w) && os.Getenv("TERM") != "dumb" && enableEscapes(w.(*os.File))
}

func isTerminal(w io.Writer) bool {
	f, ok := w.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// StyleFor returns the style in which to print a report to w. Colours are used only on a terminal
// that interprets escape sequences, and only if NO_COLOR is empty.
func StyleFor(w io.Writer) text.Style {
	if !isTerminal(w) {
		return text.Style{}
	}
	columns, _, _ := term.GetSize(int(w.(*os.File).Fd())) // columns is 0 if the size is not known.
	return text.Style{Colour: os.Getenv("NO_COLOR") == "" && CanErase(w), Width: columns}
}

// ScreenFor returns an empty screen in the style that suits w.
func ScreenFor(w io.Writer) *text.Screen { return text.NewScreen(StyleFor(w)) }
