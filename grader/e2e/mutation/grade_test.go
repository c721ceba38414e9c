//go:build nightly

package mutation

import (
	"context"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// graded is a program with a mutant, what is known of it, and what was said about it.
type graded struct {
	slippedProgram
	report *report.Report
	took   time.Duration // to build and grade it

	answers   counterexample.Cases // to the requests of the judge
	correct   bool                 // the mutant changes none of them
	changes   bool                 // some answer changes when the request is asked again
	witnessed []string             // the ids of names that a witness confirms
	said      []statement
}

var shipped = sync.OnceValues(func() (*course.Course, error) {
	return grading.LoadCourse(course.Sources{Features: gradertest.Features(gradertest.Shipped())})
})

// grade writes a program to dir, grades it as make grade does, and judges the report.
func grade(t *testing.T, p slippedProgram, dir string) graded {
	t.Helper()
	for name, text := range p.text {
		gradertest.WriteFile(t, filepath.Join(dir, name), text)
	}

	begin := time.Now()
	settings := grading.Settings{Limits: student.DefaultLimits()}
	r, err := grading.Grade(t.Context(), dir, shipped, settings)
	if err != nil {
		t.Fatalf("program %d: %v", p.number, err)
	}
	g := graded{slippedProgram: p, report: r, took: time.Since(begin)}

	g.send(t, dir)
	g.said = g.statements()
	g.answers = nil // they take much memory
	return g
}

// send asks the program itself: new random requests, small ones, and the cases of the report.
func (g *graded) send(t *testing.T, dir string) {
	const seed, fresh = 1 << 40, 600

	limits := student.DefaultLimits()
	program, err := student.Build(t.Context(), dir, limits)
	if err != nil {
		t.Fatalf("program %d: %v", g.number, err)
	}
	defer program.Close()
	leader := program.Leader(limits)
	defer leader.Close()

	send := func(some ...group.Request) {
		leader.Close() // as in grading, one op does not see what another has left behind
		g.answers = append(g.answers, counterexample.Send(t.Context(), leader, some)...)
	}
	for _, op := range []group.Op{group.Decode, group.Assign, group.Lead} {
		send(generate.Draw(op, seed, fresh)...)
		send(generate.Sample(op)...)
	}

	for _, p := range g.report.Problems {
		if p.Case != nil {
			send(p.Case.Origin.Conversation()...)
		}
		// A distinct mistake claims more: that it is all that is wrong.
		if confirms := witnesses[p.ID]; confirms != nil && !p.Distinct {
			if confirms(t.Context(), leader, g.answersFor(p).WithoutLarge()) {
				g.witnessed = append(g.witnessed, p.ID)
			}
		}
		if isAboutChange(p) {
			leader.Close()
			g.changes = answersChange(t.Context(), leader, g.answersFor(p))
		}
	}
	g.correct = len(g.answers.Wrong()) == 0
}

// answersChange reports whether a program answers differently in the opposite order.
func answersChange(ctx context.Context, program group.Leader, before counterexample.Cases) bool {
	slices.Reverse(before)
	for i, again := range counterexample.Send(ctx, program, before.Requests()) {
		if !group.Same(again.Got, before[i].Got) {
			return true
		}
	}
	return false
}
