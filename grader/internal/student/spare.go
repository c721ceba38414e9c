package student

import (
	"sync"

	"muster/grader/internal/student/sandbox"
)

// Starting a process in the sandbox takes longer than most rules. So whoever knows that processes will soon be
// needed can have them started while the grader does other work. Such a spare process has been sent nothing.
// It differs from a new one only in that it has already loaded the program.

// spares are the spare processes of a Program. A nil *spares has none.
type spares struct {
	mu      sync.Mutex
	waiting map[startSettings][]*process
}

// startSettings are those of the Limits that Program.launch uses.
type startSettings struct {
	sandbox                 *sandbox.Sandbox
	memory                  uint64
	answer, hashSeed        int
	delaysGC, refusesUnused bool
}

func (l Limits) startSettings() startSettings {
	return startSettings{
		sandbox: l.Sandbox, memory: l.Memory, answer: l.Answer, hashSeed: l.HashSeed,
		delaysGC: l.delaysGC, refusesUnused: l.refusesUnused,
	}
}

// AllowSpares switches Prestart on. A final grading does not call it, so that every process has the same time
// to start.
func (p *Program) AllowSpares() { p.spares = &spares{waiting: map[startSettings][]*process{}} }

// Prestart sees to it that n spare processes with these limits are running, if AllowSpares has been called.
// The timeouts in limits do not matter. Close ends the processes that were not needed.
func (p *Program) Prestart(limits Limits, n int) {
	if p.spares == nil {
		return
	}
	p.spares.mu.Lock()
	defer p.spares.mu.Unlock()

	key := limits.startSettings()
	for len(p.spares.waiting[key]) < n {
		process, err := p.launch(limits)
		if err != nil {
			return // The error comes again when the process is needed.
		}
		p.spares.waiting[key] = append(p.spares.waiting[key], process)
	}
}

// start returns the oldest spare process with these limits, or else a new one. The caller must call end.
func (p *Program) start(limits Limits) (*process, error) {
	if process := p.spares.take(limits.startSettings()); process != nil {
		return process, nil
	}
	return p.launch(limits)
}

// take removes and returns a process, or returns nil if there is none.
func (s *spares) take(key startSettings) *process {
	if s == nil {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()

	waiting := s.waiting[key]
	if len(waiting) == 0 {
		return nil
	}
	s.waiting[key] = waiting[1:]
	return waiting[0]
}

func (s *spares) end() {
	if s == nil {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, waiting := range s.waiting {
		for _, process := range waiting {
			process.end()
		}
	}
	clear(s.waiting)
}
