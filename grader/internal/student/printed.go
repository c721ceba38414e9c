package student

import (
	"bytes"
	"context"
	"regexp"
	"strings"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// maxPrinted is how many bytes of what a program prints beside its answers are
// kept. It is enough for some screens of text.
const maxPrinted = 8 << 10

// notAnswer notes a line of standard output, or a part of one, that is no answer.
func (c *conversation) notAnswer(line []byte) {
	if len(line) == 0 {
		return
	}
	h := c.history
	h.printed = true
	if bytes.Contains(line, []byte(`"id"`)) || requestID.Match(line) {
		if h.likeAnswers++; h.likeAnswers == 1 {
			h.firstLikeAnswer = text.Truncate(c.program.readable(line[:min(len(line), maxPrinted)]), 60)
		}
	}
	if c.printed.Len() < maxPrinted {
		c.printed.Write(line)
		c.printed.WriteByte('\n')
	}
}

var requestID = regexp.MustCompile(`\b1\d{9}\b`) // see newID

// readable returns output so that it can be shown. It is the same in each run:
// request ids and the grader's own folders are replaced.
func (p *Program) readable(output []byte) string {
	return text.Escape(requestID.ReplaceAllString(p.clean.Replace(string(output)), "(id)"))
}

// crashReport matches the line with which a runtime begins to say why a program
// crashed. What follows is in the fault of the answer, and parts of it are
// different in each run.
var crashReport = regexp.MustCompile(`(?m)^(?:panic: |fatal error: |runtime: |SIG[A-Z]+: |Traceback |Exception in thread |thread '.*' panicked |\S+:\d+$)`)

// Printed returns what the program prints when it is asked a question: all
// standard output but the answer, and then standard error. To find out, it asks
// the question alone in a new process. It returns "" if the program has never
// printed anything beside its answers.
func (l *Leader) Printed(ctx context.Context, q group.Question) string {
	l.Close()
	if !l.history.printed || l.start(ctx) != nil {
		return ""
	}
	c := l.current
	if len(l.history.answered) == 0 {
		c.limits.Request /= 8 // to wait for an answer is of no use
	}
	c.ask(ctx, []*exchange{{question: q}})
	if !c.inputEnded {
		c.process.stdin.Close()
	}
	defer time.AfterFunc(time.Second, c.process.cmd.Kill).Stop() // it may run on after its last answer
	for lines := range c.process.blocks {
		c.read(lines)
	}
	<-c.process.gone
	l.Close()
	stderr := c.process.stderr.String()
	if crash := crashReport.FindStringIndex(stderr); crash != nil {
		stderr = stderr[:crash[0]]
	}
	output := append(c.printed.Bytes(), stderr...)
	return strings.TrimRight(c.program.readable(output[:min(len(output), maxPrinted)]), "\n")
}
