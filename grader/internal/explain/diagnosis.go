package explain

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/symptom"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/panics"
	"muster/grader/internal/text"
)

// A diagnosis is a finding that has not been turned into a Problem yet: the failing case to
// show still has to be chosen and shrunk.
type diagnosis struct {
	mistake.Finding
	part *Part

	// rule is the index in part.Rules of the first rule that fails because of the mistake.
	rule int

	// cases holds the wrong answers that the mistake can explain.
	cases counterexample.Cases

	// crashAt is the line of a further crash in a final result. Only otherCrashes sets it.
	crashAt text.Place

	// code becomes Problem.Code.
	code string
}

func findingOf(id string) mistake.Finding { return mistake.Finding{Mistake: mistake.Named(id)} }

// compareLevels orders diagnoses by the level of the first rule that each causes to fail.
func compareLevels(a, b diagnosis) int {
	return cmp.Compare(a.part.Rules[a.rule].LevelNumber, b.part.Rules[b.rule].LevelNumber)
}

// problemsOf turns diagnoses into problems. If several diagnoses are about the same bug, it keeps only the
// first. failed has the failed rules of all parts. The cases have what the program prints once printing has ended.
func problemsOf(ctx context.Context, diagnoses []diagnosis, failed []FailedRule, printing *errgroup.Group) []Problem {
	var problems []Problem
	seen := map[bug]bool{}
	for _, d := range diagnoses {
		isNew := !seen[d.bug()]
		if d.crashAt.IsKnown() {
			isNew = !slices.ContainsFunc(problems, func(p Problem) bool { return p.CrashedAt() == d.crashAt })
		}
		if isNew {
			p := d.withDescription().problem(ctx)
			p.Lesson = d.lesson(failed)
			p.reword(d.part.Course)
			problems = append(problems, p)
			if p.Case != nil {
				d.part.addPrinted(ctx, p.Case, printing)
			}
		}
		seen[d.bug()] = true
	}
	return problems
}

// addPrinted starts a goroutine in printing, which adds to a drawing what the program prints for its case. That
// takes a process of its own, for which the other explanations need not wait.
func (p *Part) addPrinted(ctx context.Context, drawing *Drawing, printing *errgroup.Group) {
	target, limits, c := p.target, p.session.limits, drawing.Origin
	printing.Go(func() error {
		return panics.Try(func() error {
			printed, isCut := target.Printed(ctx, limits, c.Request)
			if c.Got.Fault == nil || c.Got.Fault.Quote != printed {
				drawing.Printed, drawing.PrintsMore = printed, isCut
			}
			return nil
		})
	})
}

// A bug identifies what a diagnosis is about. One id can have several titles, such as one for each
// function that is not written. A crash is told from another by its line, or else by its message. Any
// other symptom is told from another by its part.
type bug struct {
	id, title string
	crash     string
	part      group.Op
}

func (d diagnosis) bug() bug {
	b := bug{id: d.ID, title: d.Title}
	switch c := d.cases.Smallest(); {
	case d.ID != mistake.Crash || c == nil || c.Got.Fault == nil:
		if d.Symptom && !d.AboutIO {
			b.part = d.part.Op
		}
	case c.Got.Place.IsKnown():
		b.crash = c.Got.Place.String()
	default:
		b.crash = c.Got.Fault.Quote
	}
	return b
}

// lesson returns the link for the diagnosis: that of the first failed rule with the mistake's tag, or
// else that of the first rule that fails because of the mistake. A program with its own code for input
// and output is sent to the contract for a mistake in that code. A misread field links to the rule
// about that field.
func (d diagnosis) lesson(failed []FailedRule) string {
	if d.Misreading != nil {
		if rule := ruleOn(d.Misreading.Field, d.part.Course); rule != nil && rule.Lesson != "" {
			return rule.Lesson
		}
		return d.part.Rules[d.rule].Lesson
	}

	for _, rule := range failed {
		if slices.Contains(rule.Mistakes, d.ID) {
			return rule.Lesson
		}
	}
	if built := d.part.target.Built; d.AboutIO && (built == nil || !built.UsesStarter()) {
		return contract
	}
	return d.part.Rules[d.rule].Lesson
}

// diagnose examines the wrong answers of a part, and returns a diagnosis for each problem. The diagnoses are
// sorted by the first rule that each one causes to fail.
func (p *Part) diagnose(ctx context.Context) []diagnosis {
	var diagnoses []diagnosis
	cases := p.worthExplaining()
	wrong := cases.Wrong()
	unexplained := wrong
	stated := mistake.Stated(ctx, p.session, p.Stated)
	findings := mistake.Diagnose(ctx, p.session, p.Op, cases)
	for _, f := range findings {
		d := diagnosis{Finding: f, part: p, cases: wrong.Filter(f.Shows), rule: p.firstRuleWith(f.Shows)}
		diagnoses = append(diagnoses, d)
		unexplained = unexplained.Without(d.cases)
	}

	// Collect the unexplained cases in a diagnosis for an unknown mistake. Skip that diagnosis if these cases
	// are all large and a mistake has already been found, since one mistake often makes large cases
	// fail in other ways. Also skip it if the program gives a stated wrong answer. Muster cannot
	// simulate that mistake, so it may well be the cause of all these cases.
	isWorthADiagnosis := len(unexplained.WithoutLarge()) > 0 || len(unexplained) > 0 && diagnoses == nil
	if isWorthADiagnosis && stated == nil {
		d := diagnosis{Finding: findingOf(mistake.Unknown), part: p, cases: unexplained}
		d.rule = p.firstRuleWith(unexplained.Contains)
		d.Shows = showsNoneOf(findings)
		diagnoses = append(diagnoses, d)
	}
	diagnoses = p.withStated(diagnoses, stated, unexplained)
	slices.SortStableFunc(diagnoses, func(a, b diagnosis) int { return cmp.Compare(a.rule, b.rule) })
	diagnoses = withoutEffectsOfMisreading(diagnoses)

	// One bug can have many symptoms, so keep only the first, and none after a misread field. A final
	// result also keeps the named ones.
	var kept []diagnosis
	hasSymptom := false
	for _, d := range diagnoses {
		if isNamed := d.Ops != nil; !d.Symptom || !hasSymptom || isNamed && p.IsFinal {
			kept = append(kept, d)
		}
		hasSymptom = hasSymptom || d.Symptom || d.Misreading != nil
	}
	if p.IsFinal {
		kept = append(kept, p.otherCrashes(diagnoses)...)
	}
	return kept
}

// withoutEffectsOfMisreading limits the symptoms that follow a misread field to the cases which that field
// cannot affect, and removes those that have no such case. A decoder that has lost its place can crash at
// any later line, and applies even correct checks to the wrong bytes.
func withoutEffectsOfMisreading(diagnoses []diagnosis) []diagnosis {
	i := slices.IndexFunc(diagnoses, func(d diagnosis) bool { return d.Misreading != nil })
	if i < 0 {
		return diagnoses
	}
	misreading := diagnoses[i].Misreading

	kept := slices.Clone(diagnoses[:i+1])
	for _, d := range diagnoses[i+1:] {
		if shows := d.Shows; d.Symptom {
			d.Shows = func(c *counterexample.Case) bool { return shows(c) && !misreading.CanAffect(c.Request.Metadata) }
			d.cases = d.cases.Filter(d.Shows)
		}
		if !d.Symptom || len(d.cases) > 0 {
			kept = append(kept, d)
		}
	}
	return kept
}

// otherCrashes returns a diagnosis for each line at which the part crashes on a valid request, unless
// the cause is known. problemsOf leaves out the lines that another problem shows.
func (p *Part) otherCrashes(diagnoses []diagnosis) []diagnosis {
	const maxLines = 4 // Shrinking a crash takes many processes.

	var crashes []diagnosis
	seen := map[text.Place]bool{{}: true}
	for _, d := range diagnoses {
		for _, c := range d.cases.WithFault(group.Exited) {
			at := c.Got.Place
			if (d.ID == mistake.Crash || d.OnlyFails) && c.Expected.Refusal == "" && !seen[at] {
				crash := diagnosis{Finding: findingOf(mistake.Crash), part: p, crashAt: at}
				crash.Shows = func(other *counterexample.Case) bool { return isSameFault(other.Got, c.Got) }
				crash.cases = d.cases.Filter(crash.Shows)
				crash.rule = p.firstRuleWith(crash.Shows)

				crashes = append(crashes, crash)
				seen[at] = true
			}
		}
	}
	return crashes[:min(len(crashes), maxLines)]
}

// showsNoneOf returns the Finding.Shows function for an unknown mistake. The function accepts a case
// if the program answered it and none of the findings explains it. This stops shrinking from ending
// on an example of a known mistake, which would report the same bug twice.
func showsNoneOf(findings []mistake.Finding) func(*counterexample.Case) bool {
	return func(c *counterexample.Case) bool {
		for _, f := range findings {
			if f.Shows(c) {
				return false
			}
		}
		return c.IsAnswered()
	}
}

// PartName returns a name for the student's code for op, such as "the decoder". The name does not depend
// on the student's programming language.
func PartName(op group.Op) string { return partNames[op] }

var partNames = map[group.Op]string{
	group.Decode:      "the decoder",
	group.Assign:      "the range assignor",
	group.Lead:        "the answer to lead requests",
	group.RoundRobin:  "the round-robin assignor",
	group.Sticky:      "the sticky assignor",
	group.Cooperative: "the cooperative assignor",
}

// unwrittenDiagnosis returns the diagnosis for a part that the student has not written yet (see Part.Task).
func (p *Part) unwrittenDiagnosis() diagnosis {
	return diagnosis{part: p, Finding: mistake.Finding{Exact: true, Mistake: mistake.Mistake{
		ID:    mistake.NotImplemented,
		Title: text.Capitalize(PartName(p.Op)) + " is not written yet",
		Hint:  text.Capitalize(p.Task) + ".",
	}}}
}

// placeholderDiagnosis returns the diagnosis for a part that has some code but still ends in the starter's
// "not written yet" error. The diagnosis includes a case from the first failed rule, so that the student
// can see what the code written so far prints and computes.
func (p *Part) placeholderDiagnosis() diagnosis {
	function, _ := p.target.Built.Language.Function(p.Op)

	advice := fmt.Sprintf("Replace the line %v with a return of your result.", p.Placeholder)
	if p.target.Built.IsRedefined(p.Op) {
		advice = "" // The report names both definitions instead.
	}

	return diagnosis{part: p, Finding: mistake.Finding{
		Mistake: mistake.Mistake{
			ID:      mistake.NotImplemented,
			Title:   fmt.Sprintf(`Your %s still answers "not written yet"`, function),
			Symptom: true,
		},
		Case:   p.Rules[0].Failed.Smallest(),
		Detail: advice,
	}}
}

// isMissing reports whether every request failed because the starter's code could not find the
// student's function for this part.
func (p *Part) isMissing() bool {
	wasFound := func(c *counterexample.Case) bool { return !c.Got.HasCause(group.Missing) }
	return p.Op != group.Lead && len(p.Cases) > 0 && !slices.ContainsFunc(p.Cases, wasFound)
}

// missingDiagnosis returns the diagnosis for a part whose function is missing. The diagnosis has no case.
func (p *Part) missingDiagnosis() diagnosis {
	repair := p.target.Built.MissingFunction(p.Op)
	return diagnosis{part: p, code: repair.Code, Finding: mistake.Finding{
		Mistake: mistake.Mistake{
			ID:    mistake.NotImplemented,
			Title: text.Capitalize(repair.Problem),
		},
		Detail: repair.Advice,
	}}
}

// worthExplaining returns the cases to diagnose. It leaves out answers that exceeded the size limit,
// provided that the first failed rule has other wrong answers. An oversized answer usually comes from
// the same mistake in a larger group, and is slow to shrink.
func (p *Part) worthExplaining() counterexample.Cases {
	wasRead := func(c *counterexample.Case) bool { return !c.Got.HasCause(group.Oversized) }
	if slices.ContainsFunc(p.Rules[0].Failed.Wrong(), wasRead) {
		return p.Cases.Filter(wasRead)
	}
	return p.Cases
}

// firstRuleWith returns the index of the first rule with a wrong answer that satisfies shows. If no
// rule has one, it returns the index of the last rule.
func (p *Part) firstRuleWith(shows func(*counterexample.Case) bool) int {
	for i, rule := range p.Rules {
		if slices.ContainsFunc(rule.Failed.Wrong(), shows) {
			return i
		}
	}
	return len(p.Rules) - 1
}

// problem turns the diagnosis into a Problem: it picks a failing case, shrinks it and fills in the text.
func (d diagnosis) problem(ctx context.Context) Problem {
	rule := d.part.Rules[d.rule]
	p := Problem{
		Level:    rule.Level,
		Rule:     rule.Rule,
		ID:       d.ID,
		Title:    d.Title,
		What:     d.What,
		Hint:     d.Hint,
		Task:     d.part.Task,
		Detail:   d.Detail,
		Code:     d.code,
		Symptom:  d.Symptom || d.Breaks != reference.NoInvariant, // A broken invariant names no cause.
		Distinct: d.Exact,

		ManyCauses: d.ManyCauses,
	}

	c := d.simplestCase(ctx)
	if c == nil {
		return p
	}
	p.Case = NewDrawing(c)
	if d.Misreading != nil {
		p.Case.Bytes.markTaken(d.Misreading)
		p.WhyRuleFails = d.whyRuleFails()
	}

	if d.ID == mistake.Unknown {
		if says := symptom.Describe(c); says != "" {
			p.describeSymptom(c.Request, says)
		}
	}
	if fault := c.Got.Fault; fault != nil {
		p.Hint, p.Limit = cmp.Or(p.Hint, fault.Advice), fault.Limit
	}
	if c.Got.Fault != nil && d.Misreading == nil {
		p.describeFault(c.Got.Fault)
	}
	built := d.part.target.Built
	if built != nil && d.Symptom && d.part.mayNotKnowHowToRefuse(c) {
		p.Hint = "For invalid bytes, " + built.HowToRefuse() + "."
	}
	if d.Symptom && d.part.mayTrustFalseLength(c) {
		p.Hint = "Check that each length or count fits the bytes that are left, before you allocate or loop."
	}
	p.Detail = cmp.Or(p.Detail, caseDetail(c, d.Mistake))
	if d.Case == nil {
		p.describeSize(c)
	}
	if d.ID == mistake.NoAnswer && c.IsTooSlow() {
		p.describeSlowness(c, d.part.Cases)
	}
	return p
}

// mayNotKnowHowToRefuse reports whether c has invalid bytes, and the student may not know how to
// report an error: the program crashes on them, or it has never refused any.
func (p *Part) mayNotKnowHowToRefuse(c *counterexample.Case) bool {
	refuses := func(c *counterexample.Case) bool { return c.Got.Refusal != "" }
	return c.Expected.Refusal != "" && (c.Got.HasFault(group.Exited) || !slices.ContainsFunc(p.Cases, refuses))
}

// mayTrustFalseLength reports whether the program runs out of memory on the invalid bytes of c. Filling
// a huge list can also end in a timeout. But with a main function of its own, a program that times out
// may simply not answer.
func (p *Part) mayTrustFalseLength(c *counterexample.Case) bool {
	if c.Expected.Refusal == "" || !c.IsSlowFailure() {
		return false
	}
	return c.Got.HasCause(group.OutOfMemory) || p.target.Built != nil && p.target.Built.UsesStarter()
}

// describeSymptom sets Title and Observed for a problem that matches no known mistake. says is
// a clause from symptom.Describe, such as "you refuse valid bytes".
func (p *Problem) describeSymptom(req group.Request, says string) {
	input := "group"
	if req.Op == group.Decode {
		input = "subscription"
	}

	p.ID = ""
	p.Title = "For at least one " + input + ", " + says
	p.Observed = says

	// A faulty comparator or a HashMap causes this symptom, but so do a remainder that goes to the wrong
	// members, and partitions that are handed out from the last. So the hint states the rule, and blames no
	// sort. Static members are not sorted by their ids.
	isStatic := func(m group.Member) bool { return m.InstanceID != nil }
	if says == symptom.WrongOrder && !slices.ContainsFunc(req.Members, isStatic) {
		p.Hint = "The smallest id gets the range that starts at 0, and the longer ranges come first."
	}
}

// describeFault replaces the problem's title with a more specific one if the program exited too early
// or its answer was too long.
func (p *Problem) describeFault(fault *group.Fault) {
	if p.ID == mistake.OldValues { // The cause is known, and the fault is only its effect.
		return
	}

	switch fault.Cause {
	case group.Finished:
		p.Title = "Your program ends too early"
		p.What = "A leader answers one request after the other, as long as there is input."
	case group.Oversized:
		p.Title = "Your answer is much longer than the correct one"
	}
}

// simplestCase returns the case to show, or nil if the diagnosis has none.
func (d diagnosis) simplestCase(ctx context.Context) *counterexample.Case {
	if d.Case != nil || len(d.cases) == 0 {
		return d.Case
	}

	// Prefer to start from a wrong answer, which is more informative than a crash or a timeout. For a
	// symptom, start from a case of the diagnosis's rule instead: a symptom can have several causes, and
	// the student needs to see the one that fails this rule.
	start := d.Illustration(d.cases.Filter((*counterexample.Case).IsAnswered))
	if d.Symptom {
		start = d.part.Rules[d.rule].Failed.Filter(d.cases.Contains).Clearest()
	}
	start = cmp.Or(start, d.cases.Clearest())

	// Shrinking must not drift from one bug to another. The Shows function of an unknown mistake
	// accepts almost any answer, so a smaller case must also fail in the same way as start.
	return counterexample.Shrink(ctx, d.part.session, start, func(c *counterexample.Case) bool {
		isSame := d.Shows(c) && isSameFault(c.Got, start.Got)
		isAlike := (c.Got.Refusal == "") == (start.Got.Refusal == "") && symptom.FailsAsEarly(c, start)
		keepsTitle := d.IsIllustratedBy(c) || !d.IsIllustratedBy(start)
		return isSame && keepsTitle && (d.ID != mistake.Unknown || isAlike)
	})
}

func isSameFault(a, b group.Answer) bool {
	if a.Fault == nil || b.Fault == nil {
		return a.Fault == b.Fault
	}
	return a.Fault.Kind == b.Fault.Kind && a.Place == b.Place
}

// caseDetail returns a sentence about the particular case, such as how its partitions divide or which
// invariant its answer breaks. It returns "" if there is nothing to add.
func caseDetail(c *counterexample.Case, m mistake.Mistake) string {
	req := c.Request
	switch {
	case m.AboutShares && !req.Op.IsStrategy() && len(req.Topics) == 1 && len(req.Members) > 1 &&
		req.SubscribeAlike():
		n, members := int(req.Topics[0].Partitions), len(req.Members)
		return fmt.Sprintf("Here %d members share %s: the quotient is %d, and the remainder %d.",
			members, text.Count(n, "partition"), n/members, n%members)
	case req.Op.HasManyAnswers() && c.Got.Assignment != nil:
		_, how := reference.BrokenInvariant(req, c.Got)
		return text.Capitalize(how) + "."
	case req.Op == group.Lead && c.Expected.Refusal != "":
		return "If the bytes of one member are invalid, the whole answer is an error."
	case req.Op == group.Lead:
		return "It shows when your program does both steps together (lead)."
	}
	return ""
}
