package line

import (
	"cmp"
	"context"
	"math/rand/v2"
	"reflect"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

const (
	// editsAtOnce is large enough to be fast, and small enough to stop soon after a find.
	editsAtOnce = 256

	// A rule has few checks, so an edit can pass it by luck. A true repair also helps on
	// random questions that the rule does not have: on at least minFreshFixes of freshQuestions.
	freshQuestions = 300
	minFreshFixes  = 10

	// screenCases wrong answers and as many right ones refute nearly all edits.
	screenCases = 20
)

// search looks for the edit that repairs most.
type search struct {
	Goal
	*runner
	fresh    evidence.Cases // the answers to random questions, without an edit
	screen   evidence.Cases // a few of required, the case that the student sees first
	required evidence.Cases // what must be right with any edit
}

// repair is an edit, and what it achieves.
type repair struct {
	edit
	scope      Scope
	fixes      int // among Goal.Cases
	freshFixes int
}

// find returns the first edit that repairs the whole op. If there is none, it returns the
// endless loop, or else the edit that repairs the rule and most else, or nil.
func (s *search) find(ctx context.Context, edits []edit) *repair {
	if !s.survives(ctx) || !s.reproduces(ctx) {
		return nil
	}
	loops, changes := s.reachedEdits(ctx, edits)
	loop := s.endlessLoop(ctx, loops)

	s.chooseCases(ctx)
	if s.allRight(ctx, edit{}, s.Failed) { // then any edit would seem to help
		return nil
	}

	var best *repair
	for some := range slices.Chunk(changes, editsAtOnce) {
		for _, e := range s.sieve(ctx, some, s.screen, quick) {
			if s.repairsOp(ctx, e) {
				return &repair{edit: e, scope: WholeOp, fixes: len(s.Cases.Wrong())}
			}
			if loop == nil && !e.isCrude() {
				best = s.betterForRule(ctx, e, best)
			}
		}
	}
	return cmp.Or(loop, best)
}

// reproduces asks the first case without an edit. It reports whether the program has an
// answer if it had one before. It has none if it reads the next request before it answers.
func (s *search) reproduces(ctx context.Context) bool {
	again := s.askFirst(ctx, edit{})
	return (again.Fault == nil) == (s.Failed[0].Got.Fault == nil) && s.spent < searchBudget
}

// survives reports whether the process outlives the first case. If not, as in a deadlock,
// nearly every edit ends it too, and the budget would go on starting processes.
func (s *search) survives(ctx context.Context) bool {
	return !s.ask(ctx, edit{}, s.Failed[:1], quick)[0].Got.HasFault(group.Exited)
}

// reachedEdits returns the edits in code that has run. No others can help.
func (s *search) reachedEdits(ctx context.Context, edits []edit) (loops, changes []edit) {
	isReached := map[int]bool{} // by slot
	for _, e := range edits {
		if _, isKnown := isReached[e.Slot]; !isKnown {
			isReached[e.Slot] = s.switchOn(ctx, e, 0)
		}

		switch {
		case !isReached[e.Slot]:
		case e.Kind == longLoop:
			loops = append(loops, e)
		default:
			changes = append(changes, e)
		}
	}
	return loops, changes
}

// endlessLoop returns the loop in which the program runs out of time or memory on the first
// case. It returns nil if the student is shown another problem, or if no loop is the reason.
func (s *search) endlessLoop(ctx context.Context, loops []edit) *repair {
	shown := s.Failed[0].Got
	neverAnswers := shown.HasFault(group.TimedOut) || shown.HasFault(group.Exited)
	if !neverAnswers || !s.askFirst(ctx, edit{}).HasFault(group.TimedOut) {
		return nil
	}

	for _, loop := range loops {
		if s.askFirst(ctx, loop).Fault == nil {
			return &repair{edit: loop, scope: Nothing}
		}
	}
	return nil
}

func (s *search) askFirst(ctx context.Context, e edit) group.Answer {
	return s.ask(ctx, e, s.Failed[:1], thorough)[0].Got
}

func (s *search) chooseCases(ctx context.Context) {
	const seed = 0x6c696e65 // any that the course does not use

	var unasked evidence.Cases
	for _, q := range questions.Draw(s.Failed[0].Question.Op, seed, freshQuestions) {
		unasked = append(unasked, &evidence.Case{Question: q})
	}
	for some := range slices.Chunk(unasked.WithoutLarge(), screenCases) {
		s.fresh = append(s.fresh, s.ask(ctx, edit{}, some, quick)...)

		// Questions without an answer are slow, and they are alike.
		if len(s.fresh.WithFault(group.TimedOut)) >= screenCases || s.spent > searchBudget/10 {
			break
		}
	}

	// Neighbours are alike, so a wrong edit shows sooner in another order.
	right := slices.Concat(s.Cases.WithoutLarge(), s.fresh).Filter(isRight)
	rand.New(rand.NewPCG(seed, 0)).Shuffle(len(right), reflect.Swapper(right))
	s.required = slices.Concat(s.Failed, right)

	right = s.ask(ctx, edit{}, right[:min(len(right), screenCases)], quick).Filter(isRight)
	for i := range screenCases {
		for _, cases := range []evidence.Cases{s.Failed, right} {
			if i < len(cases) {
				s.screen = append(s.screen, cases[i])
			}
		}
	}
}

func isRight(c *evidence.Case) bool { return !c.Wrong() }

func (s *search) repairsOp(ctx context.Context, e edit) bool {
	if !s.allRight(ctx, e, slices.Concat(s.fresh.Wrong(), s.Cases.WithoutLarge().Wrong(), s.required)) {
		return false
	}

	s.restart()
	for _, passes := range s.Rules {
		if !passes(ctx, edited{runner: s.runner, edit: e}) {
			return false
		}
	}
	return true
}

// betterForRule returns e if it repairs the current rule and more answers than best does.
// Otherwise it returns best, which may be nil.
func (s *search) betterForRule(ctx context.Context, e edit, best *repair) *repair {
	if s.spent >= searchBudget {
		return best
	}

	// The simpler edit came first, and a few more fixes can be luck.
	needed := minFreshFixes
	if best != nil {
		needed += best.freshFixes
	}
	freshFixes := s.countFixes(ctx, e, s.fresh)
	if freshFixes < needed || !s.allRight(ctx, e, s.required) {
		return best
	}

	s.restart()
	if !s.Rule(ctx, edited{runner: s.runner, edit: e}) {
		return best
	}
	return &repair{edit: e, scope: OneRule, fixes: s.countFixes(ctx, e, s.Cases), freshFixes: freshFixes}
}

func (s *search) countFixes(ctx context.Context, e edit, cases evidence.Cases) int {
	return len(s.ask(ctx, e, cases.WithoutLarge().Wrong(), quick).Filter(isRight))
}

func (s *search) allRight(ctx context.Context, e edit, cases evidence.Cases) bool {
	return len(s.sieve(ctx, []edit{e}, cases, thorough)) > 0
}

// sieve returns the edits with which all cases are right, or none if the budget is spent.
// Most edits fail at once, so it asks one case first, and then more and more at a time.
func (s *search) sieve(ctx context.Context, edits []edit, cases evidence.Cases, p patience) []edit {
	for n := 1; len(cases) > 0 && len(edits) > 0; n = min(3*n, len(cases)) {
		if s.spent >= searchBudget {
			return nil
		}

		var kept []edit
		for _, e := range edits {
			if slices.EqualFunc(cases[:n], s.answers(ctx, e, lastRounds(cases[:n]), p), accepts) {
				kept = append(kept, e)
			}
		}
		edits = kept
		cases = cases[n:]
	}
	return edits
}

// accepts reports whether a is a right answer to the question of a case.
func accepts(c *evidence.Case, a group.Answer) bool {
	if !c.Question.Op.HasManyAnswers() || a.Assignment == nil {
		return group.Same(c.Expected, a)
	}
	return reference.Judge(c.Question, a) == nil
}

// ask returns the same cases as the program answers them with an edit.
func (s *search) ask(ctx context.Context, e edit, cases evidence.Cases, p patience) evidence.Cases {
	var answered evidence.Cases
	for i, answer := range s.answers(ctx, e, lastRounds(cases), p) {
		answered = append(answered, evidence.New(cases[i].Question, answer))
	}
	return answered
}

// lastRounds returns the request that each case has the answer to. Cases.Questions has the
// first round instead.
func lastRounds(cases evidence.Cases) []group.Question {
	var requests []group.Question
	for _, c := range cases {
		requests = append(requests, c.Question)
	}
	return requests
}
