//go:build slips

package slips

import (
	"context"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// graded is a program with a slip, what is known of it, and what was said about it.
type graded struct {
	slippedProgram
	report *report.Report
	took   time.Duration // to build and grade it

	answers   evidence.Cases // to the questions of the judge
	right     bool           // the slip changes none of them
	changes   bool           // some answer changes when the question is asked again
	witnessed []string       // the ids of names that a witness confirms
	said      []statement
}

var shipped = sync.OnceValues(func() (*course.Course, error) {
	return grading.LoadCourse(course.Sources{Features: gradertest.Features()})
})

// grade writes a program to dir, grades it as make grade does, and judges the report.
func grade(t *testing.T, p slippedProgram, dir string) graded {
	t.Helper()
	for name, text := range p.text {
		gradertest.WriteFile(t, filepath.Join(dir, name), text)
	}

	begin := time.Now()
	settings := grading.Settings{Limits: student.DefaultLimits(), Budget: time.Minute, StopAtTimeout: true}
	r, err := grading.Grade(t.Context(), dir, shipped, settings)
	if err != nil {
		t.Fatalf("program %d: %v", p.number, err)
	}
	g := graded{slippedProgram: p, report: r, took: time.Since(begin)}

	g.ask(t, dir)
	g.said = g.statements()
	g.answers = nil // they take much memory
	return g
}

// ask asks the program itself: new random questions, small ones, and the cases of the report.
func (g *graded) ask(t *testing.T, dir string) {
	const seed, fresh = 1 << 40, 600

	limits := student.DefaultLimits()
	program, err := student.Build(t.Context(), dir, limits)
	if err != nil {
		t.Fatalf("program %d: %v", g.number, err)
	}
	defer program.Close()
	leader := program.Leader(limits)
	defer leader.Close()

	ask := func(some ...group.Question) {
		leader.Close() // as in grading, one op does not see what another has left behind
		g.answers = append(g.answers, evidence.Ask(t.Context(), leader, some)...)
	}
	for _, op := range []group.Op{group.Decode, group.Assign, group.Lead} {
		ask(questions.Draw(op, seed, fresh)...)
		ask(questions.Sample(op)...)
	}

	for _, p := range g.report.Problems {
		if p.Case != nil {
			ask(p.Case.Evidence.Question)
		}
		// A distinct mistake claims more: that it is all that is wrong.
		if confirms := witnesses[p.ID]; confirms != nil && !p.Distinct {
			if confirms(t.Context(), leader, g.answers.About(opOf(p)).WithoutLarge()) {
				g.witnessed = append(g.witnessed, p.ID)
			}
		}
		if isAboutChange(p) {
			leader.Close()
			g.changes = answersChange(t.Context(), leader, g.answers.About(opOf(p)))
		}
	}
	g.right = len(g.answers.Wrong()) == 0
}

// answersChange reports whether a program answers differently in the opposite order.
func answersChange(ctx context.Context, program group.Leader, before evidence.Cases) bool {
	slices.Reverse(before)
	for i, again := range evidence.Ask(ctx, program, before.Questions()) {
		if !group.Same(again.Got, before[i].Got) {
			return true
		}
	}
	return false
}
