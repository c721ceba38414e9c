package course

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// The names of the rules that have no feature file.
const (
	fixturesName  = "Bytes of real clients"
	generatedName = "Generated questions"
)

var reservedNames = []string{"", fixturesName, generatedName}

// randomQuestions is how many questions each level draws from the seed.
const randomQuestions = 150

// newRule returns the rule of a feature file, without points.
func (c *Course) newRule(feature scenario.Feature) *Rule {
	rule := &Rule{Name: feature.Name, File: feature.File, Hidden: isHidden(feature)}
	for _, s := range feature.Scenarios {
		check := c.newCheck(Scenario, s.Name, Probe{Question: s.Question, Judge: s.Problems})
		check.File = s.File
		check.Line = s.Line
		check.Tags = s.Tags
		check.Steps = s.Steps
		check.Bonus = !isRequired(s)
		rule.Checks = append(rule.Checks, check)
	}
	return rule
}

// newCheck returns the check of a published question. Knowing its answer by heart is not
// enough to pass it, and neither is refusing everything.
func (c *Course) newCheck(kind Kind, name string, published Probe) *Check {
	unseen := func() []Probe {
		seed := c.seedFor(name)
		probes := []Probe{published.disguised(seed)}
		if published.acceptsRefusal() {
			const says = "an error is right here, but your program has no result for plain valid bytes either"
			probes = append(probes, control(published.Question.Op, seed, says))
		}
		return probes
	}
	return &Check{Kind: kind, Op: published.Question.Op, Name: name, Probe: &published, Unseen: unseen}
}

// seedFor returns the seed for one use. Students see some of the questions, and must not
// be able to work out the course's seed from them.
func (c *Course) seedFor(use string) uint64 {
	sum := sha256.Sum256(fmt.Appendln(nil, c.Seed, use))
	return binary.BigEndian.Uint64(sum[:])
}

func (p Probe) acceptsRefusal() bool { return p.Judge(group.Answer{Refusal: "invalid"}) == nil }

// disguised returns the same probe with other names.
func (p Probe) disguised(seed uint64) Probe {
	question, restore := questions.Disguise(p.Question, seed)
	judge := func(a group.Answer) []string {
		if p.Judge(restore(a)) == nil {
			return nil
		}
		const says = "your answer is right, but not for a disguised copy of this question"
		return append([]string{says}, reference.Judge(question, a)...)
	}
	return Probe{Question: question, Judge: judge}
}

// control returns a probe that passes with any result, but not with an error.
func control(op group.Op, seed uint64, failure string) Probe {
	judge := func(a group.Answer) []string {
		if a.Subscription != nil || a.Assignment != nil {
			return nil
		}
		return []string{failure}
	}
	return Probe{Question: plainQuestion(op, seed), Judge: judge}
}

// plainQuestion returns a question about one member and one topic, with names from the seed.
func plainQuestion(op group.Op, seed uint64) group.Question {
	metadata := wire.AppendHead(nil, group.Subscription{Topics: []string{"a"}, UserData: []byte{1}})
	q := group.Question{Op: op, Topics: []group.Topic{{Name: "a", Partitions: 3}}}
	switch op {
	case group.Decode:
		q = group.Question{Op: op, Metadata: metadata}
	case group.Lead:
		q.Members = []group.Member{{ID: "c1", Metadata: metadata}}
	default:
		q.Members = []group.Member{{ID: "c1", Topics: []string{"a"}}}
	}

	q, _ = questions.Disguise(q, seed)
	return q
}

// generatedRule returns the rule that asks an op beyond the scenarios, without points.
func (c *Course) generatedRule(op group.Op) *Rule {
	seed := c.seedFor(string(op))
	plain := func() []Probe { return c.demanded(op, plainQuestion(op, seed)) }
	bySize := func() []Probe { return c.demanded(op, questions.Sample(op)...) }
	random := func() []Probe { return c.demanded(op, questions.Draw(op, seed, randomQuestions)...) }

	return &Rule{Name: generatedName, Checks: []*Check{
		{Kind: Generated, Op: op, Name: "Answers at once and keeps running", Unseen: plain, Conduct: true},
		{Kind: Generated, Op: op, Name: "Questions of small and middle size", Unseen: bySize},
		{Kind: Generated, Op: op, Name: "Random questions", Unseen: random},
	}}
}

// demanded returns a probe for each of the questions whose answer the course demands.
// A tiny course may demand none that takes any work. Then a substitute is asked too, so
// that no check gives its points away.
func (c *Course) demanded(op group.Op, all ...group.Question) []Probe {
	var probes []Probe
	for _, q := range all {
		if c.Demands(q) {
			probes = append(probes, referenceProbe(q))
		}
	}

	if !slices.ContainsFunc(probes, Probe.takesWork) {
		probes = append(probes, c.substitute(op)...)
	}
	return probes
}

// takesWork reports whether neither an error nor an empty result passes.
func (p Probe) takesWork() bool {
	empty := group.Answer{Subscription: &group.Subscription{}}
	if p.Question.Op != group.Decode {
		empty = group.Answer{Assignment: group.Assignment{}}
		for _, m := range p.Question.Members {
			empty.Assignment[m.ID] = nil
		}
	}
	return !p.acceptsRefusal() && p.Judge(empty) != nil
}

// substitute returns the probes of the first public scenario of an op that counts and
// takes work, or else a control.
func (c *Course) substitute(op group.Op) []Probe {
	for _, rule := range c.Teaching(op).Rules {
		for _, check := range rule.Checks {
			if !rule.Hidden && check.Kind == Scenario && check.Counts && check.Probe.takesWork() {
				return append([]Probe{*check.Probe}, check.Unseen()...)
			}
		}
	}
	return []Probe{control(op, c.seedFor(string(op)), "your program has no result for a plain valid question")}
}

// referenceProbe returns a probe that judges the whole answer by the reference.
func referenceProbe(q group.Question) Probe {
	return Probe{Question: q, Judge: func(a group.Answer) []string { return reference.Judge(q, a) }}
}
