package student

import (
	"bytes"
	"context"
	"strings"

	"muster/grader/internal/kafka/group"
)

// maxPrinted is how many bytes of a program's debug output are kept. That is enough for a few
// screens of text.
const maxPrinted = 8 << 10

// Printed returns the debug output for one request: all standard output but the answer, and
// then standard error. It sends the request alone to a new process. If the output reaches
// maxPrinted bytes, it ends there with "...", and isCut is true.
func (l *Leader) Printed(ctx context.Context, req group.Request) (printed string, isCut bool, err error) {
	const id = 1 // The request that is shown to the student has this id too.

	out, err := l.program.runWithInput(ctx, l.limits, requestLines(id, req))
	if err != nil {
		return "", false, err
	}
	if out.crashed {
		// The fault already has the error message, and parts of the report differ in each run.
		out.stderr = crashReport.Split(withReportOnItsLine(out.stderr), 2)[0]
	}

	printed = withoutResponse(out.stdout, id)
	if len(printed) > 0 && !strings.HasSuffix(printed, "\n") {
		printed += "\n"
	}
	printed = strings.ReplaceAll(printed+out.stderr, "\r\n", "\n")
	isCut = len(printed) >= maxPrinted
	if isCut {
		printed = printed[:maxPrinted] + "..."
	}
	return strings.TrimRight(l.program.readable(printed), "\n"), isCut, nil
}

// withoutResponse returns standard output without the first response to the request with this id.
func withoutResponse(stdout []byte, id int64) string {
	offset := 0
	for line := range bytes.Lines(stdout) {
		if before, r := findResponse(line); r.answers(id) {
			return string(stdout[:offset]) + string(before) + string(stdout[offset+len(line):])
		}
		offset += len(line)
	}
	return string(stdout)
}

// head keeps the first maxPrinted bytes that are written to it.
type head []byte

func (h *head) Write(b []byte) (int, error) {
	*h = append(*h, b[:min(len(b), maxPrinted-len(*h))]...)
	return len(b), nil
}
