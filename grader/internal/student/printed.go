package student

import (
	"context"
	"regexp"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// maxPrinted is how many bytes of what a program prints beside its answers are kept. It is
// enough for some screens of text.
const maxPrinted = 8 << 10

var (
	// requestID matches what conversation.newID returns.
	requestID = regexp.MustCompile(`\b1\d{9}\b`)

	// crashReport matches the line with which a runtime begins to say why a program crashed.
	// What follows is in the fault of the answer, and parts of it differ in each run.
	crashReport = regexp.MustCompile(`(?m)^(?:panic: |fatal error: |runtime: |SIG[A-Z]+: |` +
		`Traceback |Exception in thread |thread '.*' panicked |\S+:\d+$)`)
)

// Printed returns what the program prints when it is asked a question: all standard output
// but the answer, and then standard error. To find out, it asks the question alone in a new
// process. It returns "" if the program has never printed anything beside its answers.
func (l *Leader) Printed(ctx context.Context, q group.Question) string {
	l.Close()
	l.allowance = failureAllowance
	if !l.history.prints || l.start(ctx) != nil {
		return ""
	}

	c := l.current
	if c.ask(ctx, []*exchange{{question: q}}, l.patience(l.history.hangs)) == nil {
		c.readToEnd()
	}
	l.Close()

	stderr := string(c.process.logged)
	if crash := crashReport.FindStringIndex(stderr); crash != nil {
		stderr = stderr[:crash[0]]
	}
	output := string(c.printed) + stderr
	if len(output) >= maxPrinted {
		output = output[:maxPrinted] + "..."
	}
	return strings.TrimRight(l.program.readable(output), "\n")
}

// head keeps the first maxPrinted bytes that are written to it.
type head []byte

func (h *head) Write(b []byte) (int, error) {
	*h = append(*h, b[:min(len(b), maxPrinted-len(*h))]...)
	return len(b), nil
}

// readToEnd ends the input, and reads what the program prints after its last answer.
func (c *conversation) readToEnd() {
	c.endInput()
	for c.silence.own < otherShortWait {
		select {
		case block, more := <-c.process.blocks:
			if !more {
				c.processEnds() // it may still write to standard error
				return
			}
			c.read(block)
		case <-c.ticks:
			c.countTime()
		}
	}
}

// addPrinted records a line of standard output, or a part of one, that is no answer.
func (c *conversation) addPrinted(line []byte) {
	if len(line) == 0 {
		return
	}
	c.history.prints = true
	c.printed.Write(line)
	c.printed.Write([]byte("\n"))

	// An answer follows the debug output, so the last such line is the most likely one.
	isFlood := c.silence.printed-int64(len(line)) > floodBytes
	if !isFlood && looksLikeAnswer(line) {
		c.stray = line
	}
}

// readable returns output so that it can be shown. It is the same in each run: request ids
// and the grader's own folders are replaced.
func (p *Program) readable(output string) string {
	return text.Escape(requestID.ReplaceAllString(p.clean.Replace(output), "(id)"))
}
