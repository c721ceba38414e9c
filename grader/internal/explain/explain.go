// Package explain turns wrong answers into problems to fix. It works on the results of the tests,
// and cannot change a score.
//
// The entry point is Problems. Each subpackage implements one technique:
//
//   - counterexample stores the program's answers, and shrinks a failing case.
//   - mistake identifies known mistakes by testing hypotheses and running metamorphic tests.
//   - mistake/misread measures which bytes a decoder takes for each field.
//   - symptom describes a wrong answer that matches no known mistake.
//   - trace shows the student's code with the values that it computed for the failing case.
package explain

import (
	"cmp"
	"context"
	"iter"
	"slices"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/panics"
	"muster/grader/internal/text"
)

// A Part is the student's code for one op, such as the decoder, together with the rules that this
// code fails.
type Part struct {
	Op group.Op

	// Task says what the student must write. It is empty unless the part is not written yet.
	Task string

	// Rules has the rules that the part fails, in order. There is at least one.
	Rules []FailedRule

	// Cases has all answers of the part, both correct and wrong.
	Cases counterexample.Cases

	// IsSlow is true if the grader stopped waiting for a slow answer in a rule that had already
	// failed.
	IsSlow bool

	// IsFinal is true if the score is recorded, so that the student cannot fix one problem to see the next.
	IsFinal bool

	// Placeholder is the source line that raises the starter's error "not written yet". It is set
	// only if the student has written code and the part still answers with that error.
	Placeholder text.Place

	// Course supplies the instructor's mistakes and words. It is never nil.
	Course *course.Course

	// Stated has the scenarios with a wrong answer that the part could be the cause of.
	Stated []*course.Test

	target  Target
	session *explainSession
}

// FailedRule is a rule that a program fails.
type FailedRule struct {
	Level  string               // Level is the id of the rule's level.
	Rule   string               // Rule is the name of the rule.
	Lesson string               // Lesson links to the text about the rule. It is never empty.
	Failed counterexample.Cases // Failed has the answers that fail the rule.

	// LevelNumber is the position of the rule's level in the course.
	LevelNumber int

	// Mistakes has the ids in the @mistake tags of the rule's scenarios.
	Mistakes []string

	// Unsent yields the rule's requests that were skipped because the rule had already failed. It may
	// be nil.
	Unsent iter.Seq[group.Request]

	// Passes runs the rule against the given leader, and reports whether that leader passes.
	Passes func(context.Context, group.Leader) bool
}

// Tracing says when Problems records a trace of the program for the first problem. A trace costs
// another build or run. grading.AddTrace can add a trace afterwards.
type Tracing int

// These are the possible values of Tracing.
const (
	TraceNothing  Tracing = iota
	TraceIfNeeded         // TraceIfNeeded follows Problem.NeedsListing.
	TraceAll
)

// Problems returns the problems to report for a program, in the order in which to fix them:
//
//  1. Problems follow the order of the course's levels, except that unwritten parts come last. Within
//     a level, parts keep the given order. A lead request combines decoding and assigning, so the
//     lead part is skipped if there is a decode or assign part.
//  2. Within a part, wrong answers are matched to known mistakes where possible, including mistakes
//     that the instructor has defined. The mistakes are sorted by the first rule that each causes
//     to fail. One bug can have many symptoms, so only the first symptom is reported. A final
//     result also has the later ones that the catalogue names, such as accepting invalid bytes,
//     and a few further lines that crash (see otherCrashes). The effects of a misread field are left out.
//  3. The first problem also includes the worked answer and, depending on tracing, a trace.
//
// If a panic occurs, Problems returns an error, but still returns at least one failing case.
func Problems(ctx context.Context, target Target, parts []Part, tracing Tracing) (problems []Problem, err error) {
	const maxPrinting = 2 // Each of these processes may fill its memory.

	var printing errgroup.Group
	printing.SetLimit(maxPrinting)
	err = panics.Try(func() error {
		var diagnoses, unwritten []diagnosis
		var failed []FailedRule
		for _, part := range parts {
			part.target, part.session = target, target.newSession(part)
			defer part.session.Close()
			failed = append(failed, part.Rules...)

			switch {
			case part.Op == group.Lead && slices.ContainsFunc(parts, Part.isHalfOfLead):
			case part.isMissing():
				diagnoses = append(diagnoses, part.missingDiagnosis())
			case part.Task != "":
				unwritten = append(unwritten, part.unwrittenDiagnosis())
			case part.Placeholder.IsKnown():
				diagnoses = append(diagnoses, part.placeholderDiagnosis())
			default:
				part.gather(ctx)
				diagnoses = append(diagnoses, part.diagnose(ctx)...)
			}
		}

		slices.SortStableFunc(diagnoses, compareLevels)
		slices.SortStableFunc(unwritten, compareLevels)
		diagnoses = append(diagnoses, unwritten...)

		if problems = problemsOf(ctx, diagnoses, failed, &printing); problems != nil {
			diagnoses[0].addHelp(ctx, &problems[0], tracing)
		}
		return nil
	})

	err = cmp.Or(err, printing.Wait())
	if err != nil && problems == nil {
		problems = fallbackProblems(parts)
	}
	return problems, err
}

// gather sends the unsent requests of the failed rules, and adds the answers to the part. Scoring
// needs only the first wrong answer of each test, but identifying a mistake needs many answers.
func (p *Part) gather(ctx context.Context) {
	p.Rules = slices.Clone(p.Rules)
	for i, rule := range p.Rules {
		if rule.Unsent != nil {
			more := counterexample.Gather(ctx, p.session, rule.Unsent)
			p.Cases = slices.Concat(p.Cases, more)
			p.Rules[i].Failed = slices.Concat(rule.Failed, more.Wrong())
		}
	}
}

// addHelp adds the worked answer and the trace to the first problem, whose diagnosis is d.
func (d diagnosis) addHelp(ctx context.Context, first *Problem, tracing Tracing) {
	if rule := d.part.Rules[d.rule]; first.Case == nil && first.Task != "" && len(rule.Failed) > 0 {
		first.addFirstExample(ctx, rule)
	}
	if !first.CanBeTraced() {
		return
	}

	first.Worked = WorkedAnswer(first.Case.Origin.Request)
	built := d.part.target.Built
	if built != nil && (tracing == TraceAll || tracing == TraceIfNeeded && first.NeedsListing()) {
		first.Trace = trace.Run(ctx, built, d.part.target.Limits, first.Case.Origin)
		first.DescribeEnd(text.EscapeLine(built.Dir), built.UsesStarter())
	}
}

// fallbackProblems returns a single problem with an unshrunk failing case. It neither runs the
// program nor lays out the case, so it still works after the normal explanation has panicked.
func fallbackProblems(parts []Part) []Problem {
	for _, part := range parts {
		for _, rule := range part.Rules {
			if c := rule.Failed.Smallest(); c != nil {
				return []Problem{{
					Level:  rule.Level,
					Rule:   rule.Rule,
					ID:     mistake.Unknown,
					Title:  mistake.Named(mistake.Unknown).Title,
					Lesson: rule.Lesson,
					Case:   plainDrawing(c),
				}}
			}
		}
	}
	return nil
}

func (p Part) isHalfOfLead() bool { return p.Op.IsHalfOfLead() }
