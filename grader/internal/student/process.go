package student

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"muster/grader/internal/student/sandbox"
)

const (
	pipeSize  = 64 << 10  // bytes, on most systems
	maxStderr = 256 << 10 // bytes that are kept: enough for the trace of a deep recursion
)

// process is a running program.
type process struct {
	cmd     *sandbox.Cmd
	input   *input
	stdout  *os.File
	stderr  *tail
	logged  head          // the beginning of stderr; complete when gone is closed
	blocks  chan []byte   // standard output, in whole lines; closed after the last one
	printed atomic.Int64  // bytes of standard output so far
	gone    chan struct{} // closed when the process has ended
	answers int           // how many requests it has answered
	history history

	// setupErr is a sandbox.ErrSetup if the program never ran. It is valid when gone is closed.
	setupErr error
}

// start starts the program. The caller must call end.
func (p *Program) start(limits Limits) (*process, error) {
	in, err := newInput()
	if err != nil {
		return nil, err
	}
	stdout, programsEnd, err := os.Pipe()
	if err != nil {
		in.close()
		return nil, err
	}
	defer programsEnd.Close()

	proc := &process{
		cmd:    p.command(limits, running, p.argv...),
		input:  in,
		stdout: stdout,
		stderr: &tail{size: maxStderr},
		blocks: make(chan []byte),
		gone:   make(chan struct{}),
	}
	proc.cmd.Stdin = in.reader
	proc.cmd.Stdout = programsEnd
	proc.cmd.Stderr = io.MultiWriter(proc.stderr, &proc.logged)
	if err := proc.cmd.Start(); err != nil {
		in.close()
		stdout.Close()
		return nil, err
	}

	go proc.read(limits.Answer)
	go proc.wait()
	return proc, nil
}

func (p *process) wait() {
	if err := p.cmd.Wait(); errors.Is(err, sandbox.ErrSetup) {
		p.setupErr = withOutput(err, p.stderr)
	}
	close(p.gone)

	if runtime.GOOS != "linux" { // a process that left the program's session may hold the other end
		time.Sleep(sandbox.WaitDelay)
		p.stdout.Close()
	}
}

// read sends the standard output of the process to p.blocks, until the output ends. A line can have
// any length, since debug output need not end with a newline. Of a very long line, read keeps the
// beginning, and enough of the end for an answer of maxAnswer bytes.
func (p *process) read(maxAnswer int) {
	const keptBeginning = 1 << 10
	defer close(p.blocks)

	var line []byte // the last line, as long as it has no newline
	buffer := make([]byte, pipeSize)
	for {
		n, err := p.stdout.Read(buffer)
		p.printed.Add(int64(n))
		if err != nil {
			p.blocks <- line
			return
		}

		end := bytes.LastIndexByte(buffer[:n], '\n') + 1
		if end > 0 {
			p.blocks <- append(line, buffer[:end]...)
			line = nil
		}
		line = append(line, buffer[end:n]...)
		if len(line) > keptBeginning+2*maxAnswer {
			line = slices.Delete(line, keptBeginning, len(line)-maxAnswer)
		}
	}
}

// kill kills the program with everything that it started, and waits for its end.
func (p *process) kill() {
	p.cmd.Kill()
	<-p.gone
}

// end kills the program, and closes its pipes. The input stays open until the program is
// gone, since it may be in the middle of a request.
func (p *process) end() {
	p.kill()
	p.input.close()
	p.stdout.Close()
	for range p.blocks { // until the reader has ended
	}
}

// howEnded returns how the program ended, such as "ended with exit status 2".
func (p *process) howEnded() string {
	const signaled, lastSignal = 128, 31 // the sandbox, like a shell, adds 128 to a signal

	state := p.cmd.ProcessState
	signal := state.ExitCode() - signaled
	switch {
	case p.cmd.OutOfMemory():
		return "ran out of memory"
	case state.Success():
		return "ended"
	case signal > 0 && signal <= lastSignal && !windows:
		return fmt.Sprintf("was stopped by a signal (%v)", syscall.Signal(signal))
	}
	return "ended with " + state.String()
}

// tail keeps the last bytes that are written to it.
type tail struct {
	size int

	mu  sync.Mutex
	buf []byte
}

func (t *tail) Write(b []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()

	t.buf = append(t.buf, b...)
	if len(t.buf) > 2*t.size {
		t.buf = slices.Delete(t.buf, 0, len(t.buf)-t.size)
	}
	return len(b), nil
}

func (t *tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()

	return string(t.buf[max(0, len(t.buf)-t.size):])
}
