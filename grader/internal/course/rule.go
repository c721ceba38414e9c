package course

import (
	"crypto/sha256"
	"encoding/binary"
	"fmt"
	"slices"
	"sync"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// addRule adds the rule of a feature file to a level.
func (l *loader) addRule(level *Level, f *parsedFile) {
	if len(f.diagnostics) > 0 {
		l.diagnostics = append(l.diagnostics, f.diagnostics...)
		return
	}

	feature, file := f.feature, f.feature.File
	isHidden := hasTag(feature, hiddenTag)
	if !isHidden && !l.checkPublicRule(feature, f.name) {
		return // Further advice, such as on its hint, would assume that the rule is meant to be public.
	}

	hasSameName := func(other *Rule) bool { return other.Name == feature.Name }
	if feature.Name == "" || slices.ContainsFunc(level.Rules, hasSameName) {
		l.reject(file, feature.Line, fmt.Sprintf("the name %q does not tell this rule from the others", feature.Name),
			"write a name of its own after Feature:")
	}
	l.checkTags(feature)

	lesson := l.takeLesson(&feature)
	points := l.points(feature)
	rule := &Rule{
		Name:   feature.Name,
		File:   file,
		Points: points,
		Counts: points > 0,
		Hidden: isHidden,
		Hint:   l.hiddenHint(feature),

		Description: splitDescription(feature.Description).plain,
		Lesson:      lesson,
	}
	for _, s := range feature.Scenarios {
		rule.Tests = append(rule.Tests, l.testsOf(rule, s)...)
	}
	level.Rules = append(level.Rules, rule)
}

// testsOf returns the test of a scenario, or one for each of its fixtures.
func (l *loader) testsOf(rule *Rule, s scenario.Scenario) []*Test {
	test := Test{Op: s.Request.Op, Name: s.Name, File: s.File, Line: s.Line, Tags: s.Tags, Steps: s.Steps}
	test.scenario, test.ScenarioLine, test.Title = s.Name, s.DescribedAt, s.Title
	l.readDescription(rule, &test, s)

	switch {
	case s.Source == nil:
		test.Kind = Scenario
		l.course.publish(&test, Request{Request: s.Request, Judge: s.Judge})
	case s.Source.Fixtures != "":
		return l.readFixtures(test, s.Source.Fixtures)
	default:
		test.Kind = Random
		seed := l.course.seedFor(fmt.Sprintln(rule.Name, rule.Hidden, test.Name, test.Op))
		test.Requests = sync.OnceValue(func() []Request {
			return withValidRequest(judgedByReference(s.Source.Generate(test.Op, seed)...), seed)
		})
	}
	return []*Test{&test}
}

// publish sets the request that students can read for a test. The test also sends a renamed copy, so
// a program cannot pass by hard-coding the published answer.
func (c *Course) publish(test *Test, published Request) {
	seed := c.seedFor(test.Name)

	test.Published = &published
	test.Requests = sync.OnceValue(func() []Request {
		return withValidRequest([]Request{published, published.renamed(seed)}, seed)
	})
}

// withValidRequest appends a valid request if all given requests expect an error. Otherwise a program
// that refuses everything would pass the test.
func withValidRequest(requests []Request, seed uint64) []Request {
	for _, r := range requests {
		if !r.AcceptsRefusal() {
			return requests
		}
	}
	return append(requests, validRequest(requests[0].Request.Op, seed))
}

// AcceptsRefusal reports whether an error is a correct answer, as it is for invalid bytes.
func (r Request) AcceptsRefusal() bool { return r.Judge(group.Answer{Refusal: "invalid"}) == nil }

// seedFor derives a seed for one purpose, such as one test, from the course's seed. It uses a
// cryptographic hash, so that students cannot recover the course's seed from the requests that they
// see.
func (c *Course) seedFor(use string) uint64 {
	sum := sha256.Sum256(fmt.Appendln(nil, c.Seed, use))
	return binary.BigEndian.Uint64(sum[:])
}

// renamed returns a copy of the request with different names, and a judge for that copy.
func (r Request) renamed(seed uint64) Request {
	request, restore := generate.Rename(r.Request, seed)
	judge := func(a group.Answer) []string {
		if r.Judge(restore(a)) == nil {
			return nil
		}
		const says = "your answer is correct, but not for a copy of this request with other names"
		return append([]string{says}, reference.Judge(request, a)...)
	}
	return Request{Request: request, Judge: judge}
}

// validRequest returns a request with a simple, valid subscription. Any subscription or assignment
// passes as its answer, but an error does not. op must be group.Decode or group.Lead.
func validRequest(op group.Op, seed uint64) Request {
	metadata := wire.AppendHead(nil, group.Subscription{Topics: []string{"a"}, UserData: []byte{1}})
	req := group.Request{Op: op, Metadata: metadata}
	if op == group.Lead {
		members := []group.Member{{ID: "c1", Metadata: metadata}}
		req = group.Request{Op: op, Topics: []group.Topic{{Name: "a", Partitions: 3}}, Members: members}
	}
	req, _ = generate.Rename(req, seed)

	judge := func(a group.Answer) []string {
		if a.Subscription != nil || a.Assignment != nil {
			return nil
		}
		return []string{"an error is correct here, but your program has no result for plain valid bytes either"}
	}
	return Request{Request: req, Judge: judge}
}

// judgedByReference pairs each request with a judge that accepts only an answer that Kafka could
// give.
func judgedByReference(all ...group.Request) []Request {
	requests := make([]Request, len(all))
	for i, req := range all {
		requests[i] = Request{Request: req, Judge: func(a group.Answer) []string { return reference.Judge(req, a) }}
	}
	return requests
}
