package student

import (
	"io"
	"os"
	"sync/atomic"
)

// input is the pipe to a program's standard input. The grader keeps both ends open, so that
// it can see whether the program has read what was written.
type input struct {
	reader, writer *os.File
	writing        atomic.Int32 // writing counts the writes in progress.
}

func newInput() (*input, error) {
	reader, writer, err := os.Pipe()
	return &input{reader: reader, writer: writer}, err
}

// write writes lines in the background, because the program may never read them. If isLast is set,
// write closes the pipe afterwards, so that the program sees the end of its input.
func (in *input) write(lines []byte, isLast bool) {
	in.writing.Add(1)
	go func() {
		_, _ = in.writer.Write(lines) // Write fails only after the pipe was closed.
		in.writing.Add(-1)
		if isLast {
			in.writer.Close()
		}
	}()
}

// isRead reports whether the running program is known to have read all that was written.
func (in *input) isRead() bool { return in.writing.Load() == 0 && isEmptyPipe(in.reader) }

// drain returns how many bytes the program left unread. The program must have ended, and the last
// call to write must have set isLast.
func (in *input) drain() int {
	n, _ := io.Copy(io.Discard, in.reader) // Reading a pipe ends only with EOF.
	return int(n)
}

func (in *input) close() {
	in.reader.Close()
	in.writer.Close()
}
