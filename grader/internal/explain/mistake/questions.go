package mistake

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// ask asks a program and returns the evidence. It has less evidence than there
// are questions if time runs out.
func ask(ctx context.Context, program group.Leader, questions []group.Question) evidence.Cases {
	if ctx.Err() != nil {
		return nil
	}
	answers, _ := program.Ask(ctx, questions)
	return NewEvidence(questions, answers, false)
}

// askSmall asks small questions for each part, and returns the evidence in order
// of size. It looks for a wrong answer if there has been none so far. It also does
// so in a part that had a wrong answer to a larger question, since the smallest one
// is the easiest to understand.
func askSmall(ctx context.Context, program group.Leader, cases evidence.Cases, of []Part, budget time.Duration) []evidence.Cases {
	deadline := time.Now().Add(budget)
	var all []evidence.Cases
	for i, part := range of {
		wrong, asked := wrongIn(cases), about(Levels[part].Op, cases)
		untilWrong := len(wrong) == 0 || len(wrongIn(asked)) > 0
		share := time.Until(deadline) / time.Duration(len(of)-i)
		small := askInOrder(ctx, program, Levels[part].small(), untilWrong, stops(asked) > 0, share)
		all, cases = append(all, small), slices.Concat(cases, small)
	}
	return all
}

// mostSmall is how many small questions a right program is asked for each op.
const mostSmall = 10_000

// askInOrder asks questions, smallest first: all of the first ones, and some of the
// others. An explanation of the answers to the first ones is hardly ever refuted by
// the others.
// If untilWrong is true it goes on until an answer is wrong, but not for longer
// than the budget. stopped says that the program has stopped at such questions.
func askInOrder(ctx context.Context, program group.Leader, questions []group.Question, untilWrong, stopped bool, budget time.Duration) evidence.Cases {
	const always = 1500
	some := append(slices.Clip(questions[:always]), spread(questions[always:], mostSmall-always)...)
	deadline := time.Now().Add(budget)
	return askInPortions(ctx, program, some, stopped, func(cases evidence.Cases) bool {
		return len(cases) >= always && (!untilWrong || time.Now().After(deadline) || len(wrongIn(cases)) > 0)
	})
}

// askInPortions asks questions until isEnough returns true, or until the program has
// stopped at too many. The more questions are asked together, the less time each
// takes. But a program that stops has to be started again for each of them, and one
// that answers only after its input has ended has a few seconds for all. After the first
// question without an answer in time, the others have valid bytes: programs hang at
// invalid ones, and what they do elsewhere is worth knowing.
func askInPortions(ctx context.Context, program group.Leader, questions []group.Question, stopped bool, isEnough func(evidence.Cases) bool) evidence.Cases {
	const few, first, most = 5, 20, 4096
	var cases evidence.Cases
	n, hangs := first, 0
	for len(questions) > 0 {
		if stopped {
			n = few
		}
		n = min(n, len(questions))
		news := ask(ctx, program, questions[:n])
		cases, questions = append(cases, news...), questions[n:]
		if late := withFault(news, group.TimedOut); late > 0 {
			hangs += late
			questions = slices.DeleteFunc(slices.Clone(questions), func(q group.Question) bool { return reference.Leader{}.Answer(q).Refusal != "" })
		}
		if len(news) < n || hangs > 1 || stops(cases) >= maxStops || isEnough(cases) {
			break
		}
		stopped, n = stops(news) > 0, min(4*n, most)
	}
	return cases
}

// maxStops is how often a program may stop at questions of an op before the grader
// asks no more of them. To start it again costs more than hundreds of answers, and
// shows nothing new.
const maxStops = 6

// askRandom asks the random questions. If the program stops again and again at
// those of an op, not all of them are asked.
func askRandom(ctx context.Context, program group.Leader, questions []group.Question, checks evidence.Cases) evidence.Cases {
	var cases evidence.Cases
	for _, op := range group.Ops {
		asked := about(op, checks)
		if stops(asked) >= maxStops || withFault(asked, group.TimedOut) > 1 {
			continue
		}
		ofOp := slices.DeleteFunc(slices.Clone(questions), func(q group.Question) bool { return q.Op != op })
		cases = append(cases, askInPortions(ctx, program, ofOp, stops(asked) > 0, func(evidence.Cases) bool { return false })...)
	}
	return cases
}

// askAgain asks everything a second time, in another order and of a new
// process. It returns the smallest question with a different answer, or nil.
// A question without an answer is not asked again, and a missing second answer
// does not count: the machine may be busy.
//
// reason is the mistake. If another new process repeats all second answers when it
// is asked in the same order, nothing is left to chance: the answers depend on the
// questions before them.
func askAgain(ctx context.Context, program Subject, cases evidence.Cases) (different *evidence.Case, reason string) {
	const enough = 10 // random answers can be the same, but not so many
	cases, _ = split(cases, func(e *evidence.Case) bool { return e.Got.Fault == nil })
	shuffle := rand.New(rand.NewPCG(1, uint64(len(cases))))
	shuffle.Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	questions := make([]group.Question, len(cases))
	for i, e := range cases {
		questions[i] = e.Question
	}
	program.Close()
	answers, _ := program.Ask(ctx, questions)
	var changed evidence.Cases
	for i, e := range cases {
		missing := answers[i].HasFault(group.NotAsked) || answers[i].HasFault(group.TimedOut)
		isSame := group.Same(answers[i], e.Got)
		if e.Question.Op.HasManyAnswers() {
			isSame = newEvidence(e.Question, answers[i], false).Wrong() == e.Wrong()
		}
		if !missing && !isSame {
			both := *e
			both.Again = &answers[i]
			changed = append(changed, &both)
		}
	}
	if len(changed) < enough {
		return changed.Smallest(), Nondeterministic
	}
	program.Close()
	if repeated, _ := program.Ask(ctx, questions); !slices.EqualFunc(answers, repeated, group.Same) {
		return changed.Smallest(), Nondeterministic
	}
	return changed.Smallest(), OldValues
}

// distinguishing returns questions on which the hypotheses predict different
// answers, if they disagree about the mistakes that are made.
func distinguishing(hypotheses []Hypothesis, questions []group.Question) []group.Question {
	const enough = 12
	var different []Hypothesis
	for _, h := range hypotheses {
		if !slices.ContainsFunc(different, func(other Hypothesis) bool { return other.key() == h.key() }) {
			different = append(different, h)
		}
	}
	var out []group.Question
	if len(different) < 2 {
		return nil
	}
	for _, q := range questions {
		first := different[0].predict(q)
		if slices.ContainsFunc(different[1:], func(h Hypothesis) bool { return !group.Same(first, h.predict(q)) }) {
			if out = append(out, q); len(out) == enough {
				break
			}
		}
	}
	return out
}
