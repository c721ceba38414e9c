package scenario

import (
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
)

// A Source supplies many requests of one op, in place of a single request that a scenario spells out.
// The reference judges their answers. Exactly one of Generate and Fixtures is set.
type Source struct {
	// Generate returns the requests for a seed. Most sources ignore the seed.
	Generate func(op group.Op, seed uint64) []group.Request

	// Fixtures is a pattern for path.Match, relative to the folder GoldenFolder.
	Fixtures string

	ops []group.Op // ops lists the ops for which the source has requests.
}

// GoldenFolder is the name by which feature files refer to the folder of messages recorded from
// real clients.
const GoldenFolder = "golden"

// maxRandom limits the number of random requests, to catch a number typed with too many zeros.
const maxRandom = 100_000

func (d *draft) sourceSteps() []Step {
	return []Step{
		newStep(
			`Given each subscription in "golden/*.bin"`,
			`each subscription in "([^"]*)"`,
			d.fixtures,
		),
		newStep(
			`Given 150 random requests`,
			`(\d+) random requests?`,
			d.randomRequests,
		),
		newStep(
			`Given a fixed sample of small requests`,
			`a fixed sample of small requests`,
			func() error { return d.generate(group.Ops, generate.Sample) },
		),
		newStep(
			`Given requests with unusual names`,
			`requests with unusual names`,
			func() error { return d.generate(group.Ops, generate.WithUnusualNames) },
		),
		newStep(
			`Given requests in which the number of members is around 32, 256`,
			`requests in which (.+) is around (\d+(?:, \d+)*)`,
			d.sizeAround,
		),
	}
}

func (d *draft) setSource(s Source) error {
	switch {
	case !d.allowsSources:
		return misuse("this step is for the course, not for examples", "write down one group, or some bytes")
	case d.source != nil:
		return misuse("the scenario already has a step that gives requests", "write a second scenario")
	}
	d.source = &s
	return nil
}

// generate sets a source that does not depend on the seed.
func (d *draft) generate(ops []group.Op, fixed func(group.Op) []group.Request) error {
	return d.setSource(Source{ops: ops, Generate: func(op group.Op, _ uint64) []group.Request { return fixed(op) }})
}

func (d *draft) fixtures(pattern string) error {
	if strings.Contains(pattern, "**") {
		return misuse(fmt.Sprintf("the ** in %q would not search all folders, but act like one *", pattern),
			`write a scenario for each folder, with patterns such as "golden/*.bin" and "golden/more/*.bin"`)
	}

	below, isInFolder := strings.CutPrefix(pattern, GoldenFolder+"/")
	if _, err := path.Match(below, ""); err != nil || !isInFolder || path.Ext(below) != ".bin" {
		problem := fmt.Sprintf("%q is not a pattern for .bin files in %s/", pattern, GoldenFolder)
		return misuse(problem, `write it like "golden/sub-java-*.bin"`)
	}
	return d.setSource(Source{ops: []group.Op{group.Decode}, Fixtures: below})
}

func (d *draft) randomRequests(count string) error {
	n, err := strconv.Atoi(count)
	if err != nil || n < 1 || n > maxRandom {
		return misuse(count+" is not a number of requests", fmt.Sprint("write a number from 1 to ", maxRandom))
	}

	draw := func(op group.Op, seed uint64) []group.Request { return generate.Draw(op, seed, n) }
	return d.setSource(Source{ops: group.Ops, Generate: draw})
}

func (d *draft) sizeAround(name, list string) error {
	i := slices.IndexFunc(generate.Sizes, func(s generate.Size) bool { return s.Name == name })
	if i < 0 {
		advice := "write one of these:"
		for _, s := range generate.Sizes {
			advice += "\n" + s.Name
		}
		return misuse(fmt.Sprintf("there is no size %q", name), advice)
	}
	size := generate.Sizes[i]

	var numbers []int
	for word := range strings.SplitSeq(list, ", ") {
		n, err := strconv.Atoi(word)
		if err != nil || n < generate.MinSize || n-1 > size.Max {
			advice := fmt.Sprintf("write numbers from %d to %d", generate.MinSize, size.Max)
			return misuse(name+" cannot be around "+word, advice)
		}
		numbers = append(numbers, n)
	}
	return d.generate(size.Ops, func(op group.Op) []group.Request { return size.Around(op, numbers) })
}

// checkSource returns an error if the Given steps of a scenario with a source do not fit
// its When step.
func (d *draft) checkSource() error {
	req := d.request
	if req.Metadata != nil || req.Topics != nil || req.Members != nil {
		return misuse("the scenario gives many requests, and also describes one", "write two scenarios")
	}
	if !slices.Contains(d.source.ops, req.Op) {
		problem := fmt.Sprintf("the Given step has no requests of the kind %q, only %q", req.Op, d.source.ops)
		return misuse(problem, "change one of the two steps")
	}
	return nil
}

const everyAnswerCorrect = "Then every answer is correct"

// allCorrect is the only Then step of a scenario with a source.
func (d *draft) allCorrect() error {
	if d.source == nil {
		return misuse("this step is for scenarios with many requests", "delete it, and the grader prints the answer")
	}
	d.isJudged = true
	return d.checkWhen()
}
