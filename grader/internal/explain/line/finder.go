package line

import (
	"cmp"
	"context"
	"fmt"
	"go/token"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student"
)

// finder tries edits in the running program.
type finder struct {
	leader *student.Leader
	cases  evidence.Cases // the wrong answers first, since they refute most edits
	quick  evidence.Cases // one or two that refute nearly all
}

func newFinder(l *student.Leader, cases evidence.Cases) *finder {
	wrong := slices.DeleteFunc(slices.Clone(cases), func(e *evidence.Case) bool { return !e.Wrong() })
	smallest := wrong.Smallest()
	f := &finder{l, slices.Concat(wrong, cases), evidence.Cases{smallest}}
	// Few edits make both valid and invalid bytes right.
	unlike := slices.DeleteFunc(slices.Clone(cases), func(e *evidence.Case) bool {
		return (e.Expected.Refusal == "") == (smallest.Expected.Refusal == "")
	})
	if len(unlike) > 0 {
		f.quick = append(f.quick, unlike.Smallest())
	}
	return f
}

// find returns the first of the edits that makes all answers right, or nil.
func (f *finder) find(ctx context.Context, edits []edit) *edit {
	smallest := f.quick[0]
	before, _ := f.leader.Ask(ctx, []group.Question{order(smallest, edit{}, manyRounds), smallest.Question})
	isUnread := before[0].Refusal == ""                                          // the program ends before it reads a request
	isAhead := smallest.Got.Fault == nil && !group.Same(before[1], smallest.Got) // it reads the next one before it answers
	if isUnread || isAhead {
		return nil
	}
	slices.SortStableFunc(edits, compareEdits)
	for some := range slices.Chunk(edits, 256) {
		for _, e := range f.helping(ctx, some, quickRounds, f.quick) {
			if !f.allRight(ctx, e, fewRounds, f.cases) {
				continue
			}
			f.leader.Close()
			if f.allRight(ctx, e, manyRounds, slices.Concat(f.cases, f.further())) {
				return &e
			}
		}
	}
	return nil
}

// longLoop returns the loop that keeps the program from answering in time. It returns
// nil if the program always does, or if no loop is the reason.
func (f *finder) longLoop(ctx context.Context, loops []token.Pos) *edit {
	late := evidence.Cases.Smallest(slices.DeleteFunc(slices.Clone(f.cases), func(e *evidence.Case) bool { return !e.Got.HasFault(group.TimedOut) }))
	if late == nil {
		return nil
	}
	ask := func(loop int) []group.Answer { // leaves the loop after 100 rounds; 0 is none
		answers, _ := f.leader.Ask(ctx, []group.Question{order(late, edit{number: loop}, manyRounds), late.Question})
		return answers
	}
	if before := ask(0); before[0].Refusal == "" || before[1].Fault == nil {
		return nil
	}
	for i, at := range loops {
		if ask(i + 1)[1].Fault == nil {
			return &edit{kind: longLoop, at: at}
		}
	}
	return nil
}

// compareEdits compares edits by the order in which they are tried: the simplest
// first, and a change before something that is missing. What is missing is
// needed last where the fewest blocks are around it.
func compareEdits(a, b edit) int {
	if a.kind != b.kind || !a.kind.isMissing() {
		return cmp.Compare(a.kind, b.kind)
	}
	return cmp.Or(cmp.Compare(a.fields, b.fields), cmp.Compare(a.depth, b.depth), cmp.Compare(b.slot, a.slot))
}

// further returns questions that the program was not asked, with their answers.
func (f *finder) further() evidence.Cases {
	const seed, n = 0x706c616365, 3000 // a third of them for each op
	var all evidence.Cases
	op := f.cases[0].Question.Op
	for _, q := range questions.RandomFor(op, seed, n) {
		if q.Op == op { // the program may have another mistake elsewhere
			all = append(all, &evidence.Case{Question: q, Expected: reference.Leader{}.Answer(q)})
		}
	}
	return all
}

// How many rounds all loops together may make for one request. A right program never
// needs as many as quickRounds for one of the smallest, or as fewRounds for a small
// one, but a wrong program may.
const (
	quickRounds = 2_000
	fewRounds   = 20_000
	manyRounds  = 1_000_000
)

// order returns the request that switches an edit on before e is asked; see inserted.go.
func order(e *evidence.Case, edit edit, rounds int) group.Question {
	text := fmt.Sprintf("muster %d %d %d", edit.slot, edit.number, rounds)
	if e.Question.Op == group.Lead { // the Leader asks those last, so this must be one too
		return group.Question{Op: group.Lead, Topics: []group.Topic{{Name: text}}}
	}
	return group.Question{Op: group.Op(text)}
}

// helping returns the edits with which the program answers as Kafka does. It asks for
// all edits at once, which is much faster than one after the other.
func (f *finder) helping(ctx context.Context, edits []edit, rounds int, cases evidence.Cases) []edit {
	var questions []group.Question
	for _, e := range edits {
		questions = append(questions, order(cases[0], e, rounds))
		for _, e := range cases {
			questions = append(questions, e.Question)
		}
	}
	answers, _ := f.leader.Ask(ctx, questions)
	isRight := func(a group.Answer, e *evidence.Case) bool { return group.Same(a, e.Expected) }
	var helping []edit
	for _, e := range edits {
		if slices.EqualFunc(answers[1:1+len(cases)], cases, isRight) {
			helping = append(helping, e)
		}
		answers = answers[1+len(cases):]
	}
	return helping
}

// allRight reports whether the program with an edit answers as Kafka does. Most
// edits are refuted by the first few questions.
func (f *finder) allRight(ctx context.Context, e edit, rounds int, cases evidence.Cases) bool {
	for n := 3; len(cases) > 0; n *= 4 {
		n = min(n, len(cases))
		if f.helping(ctx, []edit{e}, rounds, cases[:n]) == nil {
			return false
		}
		cases = cases[n:]
	}
	return true
}
