package student

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"
	"syscall"
	"time"

	"muster/grader/internal/student/sandbox"
)

// process is a running program.
type process struct {
	cmd    *sandbox.Cmd
	stdin  io.WriteCloser
	stdout *os.File
	stderr *tail
	blocks chan [][]byte // the lines of its output, many at once; closed after the last one
	flood  string        // why its output was cut off, if it was; set before blocks is closed
	gone   chan struct{} // closed when the process has ended
}

// start starts the program. The caller must call end.
func (p *Program) start(limits Limits) (*process, error) {
	cmd := p.command(limits.Sandbox, p.argv, false)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return nil, err
	}
	stdout, write, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	proc := &process{cmd: cmd, stdin: stdin, stdout: stdout, stderr: &tail{most: 256 << 10},
		blocks: make(chan [][]byte, 4), gone: make(chan struct{})}
	cmd.Stdout, cmd.Stderr = write, proc.stderr
	err = cmd.Start()
	write.Close()
	if err != nil {
		stdout.Close()
		return nil, err
	}
	go proc.read(limits)
	go func() {
		cmd.Wait()
		close(proc.gone)
		if runtime.GOOS != "linux" { // a process that left the program's session may hold the other end
			time.AfterFunc(sandbox.WaitDelay, func() { stdout.Close() })
		}
	}()
	return proc, nil
}

// read reads the output of the process and sends its lines to blocks.
func (p *process) read(limits Limits) {
	defer close(p.blocks)
	const pipeSize = 64 << 10 // bytes, on most systems
	in := &blockReader{process: p}
	defer in.send()
	lines := bufio.NewScanner(in)
	lines.Buffer(make([]byte, pipeSize), limits.Line)
	for size := int64(0); lines.Scan(); {
		if size += int64(len(lines.Bytes())) + 1; size > limits.Output {
			p.flood = fmt.Sprintf("printed more than %d MiB", limits.Output>>20)
			return
		}
		in.lines = append(in.lines, bytes.Clone(lines.Bytes()))
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		p.flood = fmt.Sprintf("printed a line longer than %d MiB", limits.Line>>20)
	}
}

// blockReader reads the output of a process, and sends the lines in it so far before it
// waits for more. It waits a little between two reads, so that many lines come at once:
// the grader takes more time to wake up than to read a line.
type blockReader struct {
	process *process
	lines   [][]byte
}

func (r *blockReader) Read(b []byte) (int, error) {
	r.send()
	time.Sleep(4 * time.Millisecond)
	return r.process.stdout.Read(b)
}

func (r *blockReader) send() {
	if len(r.lines) > 0 {
		r.process.blocks <- r.lines
		r.lines = nil
	}
}

// end kills the program with everything that it started, and waits for that. The
// input stays open until then, since it may be in the middle of a request.
func (p *process) end() {
	p.cmd.Kill()
	<-p.gone
	p.stdout.Close()
	for range p.blocks { // until the reader has ended
	}
}

// how returns how the program ended, such as "ended with exit status 2".
func (p *process) how() string {
	const signaled, lastSignal = 128, 31 // a supervisor and a shell report a signal as 128 and its number
	state := p.cmd.ProcessState
	switch signal := state.ExitCode() - signaled; {
	case p.cmd.OutOfMemory():
		return fmt.Sprintf("was stopped, because its processes took more than %d MiB of memory together,", sandbox.DefaultLimits().Memory>>20)
	case state.Success():
		return "ended"
	case signal > 0 && signal <= lastSignal && !windows:
		return fmt.Sprintf("was stopped by a signal (%v)", syscall.Signal(signal))
	}
	return "ended with " + state.String()
}
