//go:build slips

package grading

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

// gradedSlip is a program with a slip, and what was said about it.
type gradedSlip struct {
	judgement
	right bool          // the slip changes no answer
	took  time.Duration // to build and grade it
	said  []statement
}

// gradeSlipped writes a program to dir, grades it as make grade does, and judges
// the report by other questions.
func gradeSlipped(t *testing.T, p slippedProgram, dir string) gradedSlip {
	t.Helper()
	for name, text := range p.text {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	s := Settings{Limits: student.DefaultLimits(), Budget: 2 * time.Second}
	var err error
	if s.Limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		t.Fatal(err)
	}
	begin := time.Now()
	program, err := student.Build(t.Context(), dir, s.Limits)
	if err != nil {
		t.Fatalf("program %d: %v", p.number, err)
	}
	defer program.Close()
	r, err := gradeProgram(t.Context(), dir, program, testCourse(), s)
	if err != nil {
		t.Fatalf("program %d: %v", p.number, err)
	}
	g := gradedSlip{judgement: judgement{slippedProgram: p, report: r}, took: time.Since(begin)}
	g.judge(t.Context(), program, s.Limits)
	g.said = append(g.names(), g.lines()...)
	if len(r.Mistakes)+len(r.Conditions) > 0 {
		g.said = append(g.said, g.conditions(conditionsOf(t.Context(), program, s, r.Places))...)
	}
	g.answers = nil // they take much memory
	return g
}

// judge asks the program itself, and compares the report with the answers.
func (g *gradedSlip) judge(ctx context.Context, program *student.Program, limits student.Limits) {
	limits.Run = 20 * time.Second // enough to judge programs that crash or hang
	leader := program.Leader(limits)
	defer leader.Close()
	ask := func(questions []group.Question) evidence.Cases {
		answers, _ := leader.Ask(ctx, questions)
		return mistake.NewEvidence(questions, answers, false)
	}
	const fresh = 3000
	var small []group.Question
	for i, q := range questions.SmallSubscriptions() {
		if i%10 == 0 {
			small = append(small, q)
		}
	}
	checks, _ := leader.Ask(ctx, testCourse().Questions())
	g.answers = slices.Concat((&attempt{course: testCourse(), answers: checks}).cases(""), ask(questions.Random(1<<40, fresh)), ask(small))
	isWrong := slices.ContainsFunc(g.answers, (*evidence.Case).Wrong)
	if !isWrong && g.report.Verdict != report.Pass { // maybe because of something rare
		isWrong = slices.ContainsFunc(ask(questions.SmallGroups()), (*evidence.Case).Wrong)
	}
	g.right = !isWrong
	if named := namedIn(g.report); slices.Contains(named, mistake.Nondeterministic) || slices.Contains(named, mistake.OldValues) {
		another := program.Leader(limits)
		defer another.Close()
		g.changes = answersChange(ctx, another, g.answers)
	}
}

// answersChange reports whether a new process answers differently if the questions
// come in another order.
func answersChange(ctx context.Context, program group.Leader, answers evidence.Cases) bool {
	for _, op := range []group.Op{group.Lead, group.Decode, group.Lead, group.Assign} {
		var before evidence.Cases
		var questions []group.Question
		for _, e := range slices.Backward(answers) {
			if e.Question.Op == op {
				before, questions = append(before, e), append(questions, e.Question)
			}
		}
		again, _ := program.Ask(ctx, questions)
		for i, e := range before {
			if !again[i].HasFault(group.NotAsked) && !group.Same(again[i], e.Got) {
				return true
			}
		}
	}
	return false
}
