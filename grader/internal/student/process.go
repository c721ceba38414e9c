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
	// pipeSize is the capacity of a pipe on most systems, in bytes.
	pipeSize = 64 << 10

	// maxStderr is how many bytes are kept from the end of standard error. That is enough for the
	// stack trace of a deep recursion.
	maxStderr = 256 << 10
)

// process is a running program.
type process struct {
	cmd    *sandbox.Cmd
	input  *input
	stdout *os.File
	stderr *tail

	// logged holds the beginning of standard error. It is complete once gone is closed.
	logged head

	// blocks delivers standard output in blocks of whole lines, and is closed when the output ends.
	blocks chan []byte

	printed atomic.Int64  // printed counts the bytes of standard output so far.
	gone    chan struct{} // gone is closed when the process has ended.
	answers int           // answers counts the requests that the process has answered.
	calls   int           // calls counts its requests, and the subscriptions in its lead requests.

	// setupErr is a sandbox.ErrSetup if the program never ran. It is valid when gone is closed.
	setupErr error
}

// start starts a new process of the program. The caller must call end.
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

	// Except on Linux, a child process that left the program's session may outlive the program and
	// keep the pipe open, so the reader would never see the end of the output.
	if runtime.GOOS != "linux" {
		time.Sleep(sandbox.WaitDelay)
		p.stdout.Close()
	}
}

// read sends the standard output of the process to p.blocks, until the output ends. A line can have
// any length, since debug output need not end with a newline. If a line is very long, read drops
// the middle, but keeps at least the last maxAnswer bytes, which may be the answer.
func (p *process) read(maxAnswer int) {
	const keptBeginning = 1 << 10
	defer close(p.blocks)

	var line []byte // line holds the output since the last newline.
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

// end kills the program, and closes its pipes. The input is closed only after the program has
// ended, since the program may be in the middle of reading a request.
func (p *process) end() {
	p.kill()
	p.input.close()
	p.stdout.Close()
	for range p.blocks { // Drain the channel, so that the goroutine of p.read can end.
	}
}

// howEnded returns how the program ended, such as "ended with exit status 2".
func (p *process) howEnded() string {
	// Like a shell, the supervisor on Linux reports a signal as an exit status of 128 plus its number.
	const signaled, lastSignal = 128, 31

	state := p.cmd.ProcessState
	signal := state.ExitCode() - signaled
	if status, ok := state.Sys().(syscall.WaitStatus); ok && status.Signaled() {
		signal = int(status.Signal())
	}

	switch {
	case p.cmd.Excess() == sandbox.OutOfMemory:
		return "ran out of memory"
	case p.cmd.Excess() == sandbox.OutOfDisk:
		return "wrote too much to files"
	case p.cmd.Excess() == sandbox.TooManyThreads:
		return "started too many threads"
	case state.Success():
		return "ended"
	case signal == int(syscall.SIGKILL) && runtime.GOOS == "linux": // The OOM killer sends this signal.
		return "was stopped by a signal (killed, perhaps because memory ran out)"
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
