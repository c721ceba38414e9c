package grading

import (
	"cmp"
	"fmt"

	"muster/grader/internal/explain"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// newTarget returns a target that runs each session in a process of the built program.
func newTarget(built *student.Program, limits student.Limits) explain.Target {
	start := func(l student.Limits) explain.Session { return built.Leader(l) }
	return explain.Target{Start: start, Limits: limits, Built: built}
}

// inProcess wraps a leader that runs inside the grader, such as the reference. There is no process
// to start or to close, so the value serves as its own explain.Session.
type inProcess struct{ group.Leader }

func (p inProcess) start(student.Limits) explain.Session { return p }
func (inProcess) Close()                                 {}

// task says what the student has to write for an op, such as "write AssignRange in assign.go".
func (a *attempt) task(op group.Op) string {
	if built := a.target.Built; built != nil {
		if function, file := built.Language.Function(op); function != "" {
			place := text.Place{File: file}
			// In Practice mode, give the placeholder's path and line, which editors turn into a
			// link. A final result is read on another machine, so it names only the file.
			if a.Mode == Practice {
				place = cmp.Or(built.Placeholder(op), place)
			}
			return fmt.Sprintf("write %s in %v", function, place)
		}
	}

	if op.IsStrategy() {
		return fmt.Sprintf("let your program answer assign requests with the strategy %s", op)
	}
	return fmt.Sprintf("let your program answer %s requests", op)
}

// placeholderLeft returns the place of the starter's "not written yet" error for op, if the student has
// edited that file but left the error in. Otherwise, and for an in-process leader, it returns the
// zero Place.
func (a *attempt) placeholderLeft(op group.Op) text.Place {
	if a.target.Built == nil {
		return text.Place{}
	}
	return a.target.Built.PlaceholderLeft(op)
}
