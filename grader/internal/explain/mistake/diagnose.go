package mistake

import (
	"cmp"
	"context"
	"slices"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
)

// Subject is a program that can be diagnosed.
type Subject interface {
	group.Leader
	// Restart makes the next question go to a new process.
	Restart()
}

// Options say what a program is asked besides the checks.
type Options struct {
	Strategy group.Op      // what the diagnosis is about, if that is a strategy beyond the lesson
	Seed     uint64        // of the questions that are drawn at random
	Random   int           // how many of them
	Budget   time.Duration // for looking for a wrong answer after the questions that are always asked
}

// Diagnosis is what was found out about a program.
type Diagnosis struct {
	Findings    []Finding   // those about decode first, then assign, then lead
	Unexplained []*Evidence // wrong answers that no finding explains
	Evidence    []*Evidence // all that the program was asked
	Seed        uint64      // of the random questions
	Random      int         // how many random questions the program was asked
	Unfinished  bool        // whether there was no time for all of them, so that the program cannot pass
	Wrong       bool        // whether an answer was wrong, or the program crashed
	Groups      int         // how many small groups the program was asked about
	Complete    bool        // whether there was time for all small questions
	Run         group.Run   // how the program behaved, from the first question on
}

// Diagnose finds out which mistakes a program makes. checks is the evidence of
// what it was asked before. A program that answers everything right has no
// findings, except that its output may come late.
//
// It asks a wrong program a fixed number of questions, so that the findings do
// not depend on how busy the machine is. The budget only limits the search for
// a first wrong answer, or for a smaller one.
func Diagnose(ctx context.Context, program Subject, checks []*Evidence, o Options) Diagnosis {
	drawn := askRandom(ctx, program, questions.RandomFor(o.Strategy, o.Seed, o.Random), checks)
	evidence := slices.Concat(checks, drawn)
	d := Diagnosis{Seed: o.Seed, Random: len(drawn), Unfinished: len(drawn) < o.Random}
	if different, reason := askAgain(ctx, program, evidence); different != nil {
		d.Findings = []Finding{{Mistake: find(reason), Cases: []*Evidence{different}}}
	} else {
		d.explain(ctx, program, evidence, o)
	}
	_, d.Run = program.Ask(ctx, nil) // describes everything since the first question
	if d.Run.EarlyExit != "" && withFault(evidence, group.Exited) == 0 && !isNamed(d.Findings, Crash) {
		d.Findings = append(d.Findings, Finding{Mistake: find(Crash)}) // a note has the details
	}
	d.Wrong = len(d.Findings) > 0 || len(wrongIn(evidence)) > 0
	for i := range d.Findings {
		d.Findings[i].Of = len(wrongIn(counted(evidence)))
		d.Findings[i].Op = cmp.Or(d.Findings[i].Op, o.Strategy) // the lesson is not concerned
	}
	if d.Run.Unflushed && o.Strategy == "" { // the answers may be right all the same
		d.Findings = slices.Insert(d.Findings, 0, Finding{Mistake: find(Unflushed)})
	}
	return d
}

// explain asks small questions and explains all answers.
func (d *Diagnosis) explain(ctx context.Context, program group.Leader, evidence []*Evidence, o Options) {
	parts := partsOf(o.Strategy)
	small := askSmall(ctx, program, evidence, parts, o.Budget)
	d.Groups = len(small[len(small)-1])
	d.Complete = !slices.ContainsFunc(small, func(asked []*Evidence) bool { return len(asked) < mostSmall })
	d.Evidence = slices.Concat(evidence, slices.Concat(small...))
	if len(wrongIn(d.Evidence)) == 0 {
		return
	}
	var explanations []explanation
	d.Evidence = about(group.Lead, evidence)
	for i, part := range parts {
		x := explainPart(ctx, program, part, evidence, small[i])
		explanations, d.Evidence = append(explanations, x), append(d.Evidence, x.evidence...)
	}
	if o.Strategy == "" {
		explanations = append(explanations, explainLead(evidence, explanations[0], explanations[1]))
	}
	d.Findings = findingsOf(explanations, counted(evidence))
	for _, x := range explanations {
		d.Unexplained = append(d.Unexplained, x.unexplained()...)
	}
	if len(d.Unexplained) > 0 && isHardCoded(ctx, program, checksIn(evidence)) {
		d.Findings = append(d.Findings, Finding{Mistake: find(HardCoded), Explains: len(wrongIn(evidence))})
		d.Unexplained = nil
	}
}

// counted returns the evidence whose wrong answers are counted: the checks, or
// everything if the checks were answered right.
func counted(evidence []*Evidence) []*Evidence {
	if checks := checksIn(evidence); len(wrongIn(checks)) > 0 {
		return checks
	}
	return evidence
}

// WithoutNames returns the diagnosis without the mistakes in an op that have a name,
// so that the wrong answers are described in another way. Faults such as crashes
// stay.
func (d Diagnosis) WithoutNames(op group.Op) Diagnosis {
	d.Findings = slices.DeleteFunc(slices.Clone(d.Findings), func(f Finding) bool { return f.Op == op && !f.IsFault() })
	_, others := split(d.Unexplained, func(e *Evidence) bool { return e.Question.Op == op && e.Got.Fault == nil })
	wrong, _ := split(about(op, wrongIn(d.Evidence)), func(e *Evidence) bool { return e.Got.Fault == nil })
	d.Unexplained = slices.Concat(wrong, others)
	return d
}
