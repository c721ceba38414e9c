package student

import (
	"bufio"
	"bytes"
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
	cmd      *sandbox.Cmd
	stdin    io.WriteCloser
	stdout   *os.File
	stderr   *tail
	logged   head          // the beginning of stderr; complete when gone is closed
	blocks   chan []byte   // its output, in whole lines; closed after the last one
	longLine []byte        // the beginning of a line above the limit; set before blocks is closed
	gone     chan struct{} // closed when the process has ended
}

// start starts the program. The caller must call end.
func (p *Program) start(limits Limits) (*process, error) {
	cmd := p.command(limits, p.argv, false)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	stdout, programsEnd, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer programsEnd.Close()

	proc := &process{
		cmd:    cmd,
		stdin:  stdin,
		stdout: stdout,
		stderr: &tail{size: maxStderr},
		blocks: make(chan []byte),
		gone:   make(chan struct{}),
	}
	cmd.Stdout = programsEnd
	cmd.Stderr = io.MultiWriter(proc.stderr, &proc.logged)
	if err := cmd.Start(); err != nil {
		stdout.Close()
		return nil, err
	}

	go proc.read(limits.Line)
	go proc.wait()
	return proc, nil
}

func (p *process) wait() {
	p.cmd.Wait()
	close(p.gone)

	if runtime.GOOS != "linux" { // a process that left the program's session may hold the other end
		time.Sleep(sandbox.WaitDelay)
		p.stdout.Close()
	}
}

// write writes to the input of the process, and then sets written.
func (p *process) write(requests []byte, written *atomic.Bool, endInput bool) {
	if _, err := p.stdin.Write(requests); err != nil {
		return
	}

	written.Store(true)
	if endInput {
		p.stdin.Close()
	}
}

// read sends the output of the process to blocks, until it ends or a line has maxLine bytes.
func (p *process) read(maxLine int) {
	defer close(p.blocks)

	searched := 0 // bytes of an unfinished line
	scanner := bufio.NewScanner(p.stdout)
	scanner.Buffer(make([]byte, pipeSize), maxLine)
	scanner.Split(func(data []byte, atEOF bool) (int, []byte, error) {
		newline := bytes.LastIndexByte(data[searched:], '\n')
		switch {
		case newline >= 0:
			end := searched + newline + 1
			searched = 0
			return end, data[:end], nil
		case len(data) >= maxLine:
			p.longLine = data
			return 0, nil, bufio.ErrTooLong
		case atEOF:
			return len(data), data, bufio.ErrFinalToken
		}
		searched = len(data)
		return 0, nil, nil
	})

	for scanner.Scan() {
		p.blocks <- bytes.Clone(scanner.Bytes())
	}
}

// end kills the program with everything that it started, and waits for that. The input
// stays open until then, since it may be in the middle of a request.
func (p *process) end() {
	p.cmd.Kill()
	<-p.gone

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
