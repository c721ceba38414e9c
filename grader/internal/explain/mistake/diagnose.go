package mistake

import (
	"cmp"
	"context"
	"slices"
	"time"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
)

// Subject is a program that can be diagnosed.
type Subject interface {
	group.Leader
	// Close makes the next question go to a new process.
	Close()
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
	Findings    []Finding      // those about decode first, then assign, then lead
	Unexplained evidence.Cases // wrong answers that no finding explains
	Evidence    evidence.Cases // all that the program was asked
	Seed        uint64         // of the random questions
	Random      int            // how many random questions the program was asked
	Unfinished  bool           // whether there was no time for all of them, so that the program cannot pass
	Wrong       bool           // whether an answer was wrong, or the program crashed
	Groups      int            // how many small groups the program was asked about
	Complete    bool           // whether there was time for all small questions
	Run         group.Run      // how the program behaved, from the first question on
}

// Diagnose finds out which mistakes a program makes. checks is the evidence of
// what it was asked before. A program that answers everything right has no
// findings, except that its output may come late.
//
// It asks a wrong program a fixed number of questions, so that the findings do
// not depend on how busy the machine is. The budget only limits the search for
// a first wrong answer, or for a smaller one.
func Diagnose(ctx context.Context, program Subject, checks evidence.Cases, o Options) Diagnosis {
	drawn := askRandom(ctx, program, questions.RandomFor(o.Strategy, o.Seed, o.Random), checks)
	cases := slices.Concat(checks, drawn)
	d := Diagnosis{Seed: o.Seed, Random: len(drawn), Unfinished: len(drawn) < o.Random}
	if different, reason := askAgain(ctx, program, cases); different != nil {
		d.Findings = []Finding{{Mistake: find(reason), Cases: evidence.Cases{different}}}
	} else {
		d.explain(ctx, program, cases, o)
	}
	_, d.Run = program.Ask(ctx, nil) // describes everything since the first question
	if d.Run.EarlyExit != "" && withFault(cases, group.Exited) == 0 && !isNamed(d.Findings, Crash) {
		d.Findings = append(d.Findings, Finding{Mistake: find(Crash)}) // a note has the details
	}
	d.Wrong = len(d.Findings) > 0 || len(wrongIn(cases)) > 0
	for i := range d.Findings {
		d.Findings[i].Of = len(wrongIn(counted(cases)))
		d.Findings[i].Op = cmp.Or(d.Findings[i].Op, o.Strategy) // the lesson is not concerned
	}
	if d.Run.Unflushed && o.Strategy == "" { // the answers may be right all the same
		d.Findings = slices.Insert(d.Findings, 0, Finding{Mistake: find(Unflushed)})
	}
	return d
}

// explain asks small questions and explains all answers.
func (d *Diagnosis) explain(ctx context.Context, program group.Leader, cases evidence.Cases, o Options) {
	parts := partsOf(o.Strategy)
	small := askSmall(ctx, program, cases, parts, o.Budget)
	d.Groups = len(small[len(small)-1])
	d.Complete = !slices.ContainsFunc(small, func(asked evidence.Cases) bool { return len(asked) < mostSmall })
	d.Evidence = slices.Concat(cases, slices.Concat(small...))
	if len(wrongIn(d.Evidence)) == 0 {
		return
	}
	var explanations []explanation
	d.Evidence = about(group.Lead, cases)
	for i, part := range parts {
		x := explainPart(ctx, program, part, cases, small[i])
		explanations, d.Evidence = append(explanations, x), append(d.Evidence, x.cases...)
	}
	if o.Strategy == "" {
		explanations = append(explanations, explainLead(cases, explanations[0], explanations[1]))
	}
	d.Findings = findingsOf(explanations, counted(cases))
	for _, x := range explanations {
		d.Unexplained = append(d.Unexplained, x.unexplained()...)
	}
	if len(d.Unexplained) > 0 && isHardCoded(ctx, program, checksIn(cases)) {
		d.Findings = append(d.Findings, Finding{Mistake: find(HardCoded), Explains: len(wrongIn(cases))})
		d.Unexplained = nil
	}
}

// counted returns the evidence whose wrong answers are counted: the checks, or
// everything if the checks were answered right.
func counted(cases evidence.Cases) evidence.Cases {
	if checks := checksIn(cases); len(wrongIn(checks)) > 0 {
		return checks
	}
	return cases
}

// WithoutNames returns the diagnosis without the mistakes in an op that have a name,
// so that the wrong answers are described in another way. Faults such as crashes
// stay.
func (d Diagnosis) WithoutNames(op group.Op) Diagnosis {
	d.Findings = slices.DeleteFunc(slices.Clone(d.Findings), func(f Finding) bool { return f.Op == op && !f.IsFault() })
	_, others := split(d.Unexplained, func(e *evidence.Case) bool { return e.Question.Op == op && e.Got.Fault == nil })
	wrong, _ := split(about(op, wrongIn(d.Evidence)), func(e *evidence.Case) bool { return e.Got.Fault == nil })
	d.Unexplained = slices.Concat(wrong, others)
	return d
}
