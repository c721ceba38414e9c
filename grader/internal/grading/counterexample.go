package grading

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// NewCounterexample describes a question whose answer was wrong, for a report.
func NewCounterexample(e *evidence.Case) report.Counterexample {
	c := report.Counterexample{
		Request:  string(student.Request(1, e.Question)),
		Expected: describeAnswer(e.Expected),
		Got:      describeAnswer(e.Got),
	}
	if e.Again != nil {
		c.Got = "once " + describeAnswer(e.Got) + ", and asked again " + describeAnswer(*e.Again)
		if !e.Wrong() {
			e.Got = *e.Again // show the wrong one
		}
	}
	switch {
	case e.Question.Op == group.Decode:
		c.Bytes = drawBytes(e)
	case len(e.Question.Members) <= 26:
		var marks map[string]string
		c.Members, marks = drawMembers(e.Question)
		c.Linked, c.OneOf = e.Question.Op.IsStrategy(), e.Question.Op.HasManyAnswers()
		if !c.OneOf && !slices.IsSortedFunc(e.Question.Members, compareIDs) {
			for _, m := range e.Question.Members {
				c.Arrival = append(c.Arrival, text.Escape(m.ID))
			}
		}
		if e.Got.Assignment != nil && e.Expected.Assignment != nil && e.Again == nil && !e.HasStranger() {
			c.Strips = drawStrips(e, marks)
		}
		c.Facts = facts(e.Question, c.Strips == nil)
	}
	const few, most = 4, 3
	if len(e.Question.Members) > few && e.Got.Assignment != nil && e.Again == nil && !c.OneOf {
		differences := group.Diff(e.Expected, e.Got)
		c.Diff = differences[:min(most, len(differences))]
	}
	return c
}

// facts returns sentences about what a group does not have, and with sizes also
// about each topic.
func facts(q group.Question, sizes bool) []string {
	var out []string
	if len(q.Members) == 0 {
		out = append(out, "the group has no members")
	}
	if len(q.Topics) == 0 {
		out = append(out, "the list of topics is empty")
	}
	if !sizes {
		return out
	}
	for _, t := range q.Topics {
		out = append(out, "topic "+text.Escape(t.Name)+" has "+text.Count(int(t.Partitions), "partition"))
	}
	return out
}

// describeAnswer returns an answer on one line, for people to read.
func describeAnswer(a group.Answer) string {
	switch {
	case a.Fault != nil:
		return a.Fault.Detail
	case a.Refusal != "":
		return "an error (" + text.Escape(a.Refusal) + ")"
	case a.Subscription != nil:
		return strings.Join(describeFields(a), ", ")
	}
	assignment, err := json.Marshal(a.Assignment)
	if err != nil {
		return err.Error()
	}
	return text.Escape(string(assignment))
}

// describeFields returns what an answer says about each field of a subscription. It
// returns nil if the answer is an error.
func describeFields(a group.Answer) []string {
	s := a.Subscription
	if s == nil {
		return nil
	}
	return []string{fmt.Sprint("version ", s.Version), "topics " + group.Names(s.Topics), "userData " + group.UserData(s.UserData)}
}

// drawMembers returns the members, and by their ids the marks that stand for them.
func drawMembers(q group.Question) (members []report.Member, marks map[string]string) {
	hasLongID := slices.ContainsFunc(q.Members, func(m group.Member) bool { return !shortID.MatchString(m.ID) })
	marks = map[string]string{}
	for i, m := range slices.SortedFunc(slices.Values(q.Members), compareIDs) {
		marks[m.ID] = m.ID
		if hasLongID {
			marks[m.ID] = string(rune('A' + i))
		}
		shown := report.Member{Mark: marks[m.ID], ID: text.Escape(m.ID), Topics: []string{}}
		if q.Op == group.Lead {
			s := reference.Leader{}.Answer(group.Question{Op: group.Decode, Metadata: m.Metadata}).Subscription
			if s == nil {
				s = &group.Subscription{Topics: []string{"(its bytes are invalid)"}}
			}
			m.Topics = s.Topics
		}
		for _, t := range m.Topics {
			shown.Topics = append(shown.Topics, text.Escape(t))
		}
		members = append(members, shown)
	}
	return members, marks
}

// drawStrips returns each topic with the owners of its partitions.
func drawStrips(e *evidence.Case, marks map[string]string) []report.Strip {
	partitions := map[string]int32{}
	for _, owned := range e.Got.Assignment {
		for topic := range owned {
			partitions[topic] = 0 // it may be only in the answer
		}
	}
	for _, t := range e.Question.Topics {
		partitions[t.Name] = t.Partitions
	}
	var strips []report.Strip
	for _, topic := range slices.Sorted(maps.Keys(partitions)) {
		var owners []map[int32][]string
		for _, a := range append([]group.Assignment{e.Expected.Assignment, e.Got.Assignment}, e.Question.Before()...) {
			owners = append(owners, a.Renamed(func(id string) string { return marks[id] }).Owners(topic))
		}
		strips = append(strips, report.NewStrip(text.Escape(topic), partitions[topic], owners[0], owners[1], owners[2:]...))
	}
	return strips
}

// shortID matches an id that is short enough to stand for itself.
var shortID = regexp.MustCompile(`^[A-Za-z][0-9A-Za-z]?$`)

func compareIDs(a, b group.Member) int { return strings.Compare(a.ID, b.ID) }

// drawBytes returns a subscription field by field, and marks the first field
// that the program read wrong.
func drawBytes(e *evidence.Case) *report.Bytes {
	raw := e.Question.Metadata
	b := &report.Bytes{Hex: []string{}, Fields: append([]wire.Field{}, wire.Fields(raw)...), Expected: describeFields(e.Expected)}
	if e.Again == nil {
		b.Got = describeFields(e.Got)
	}
	for _, c := range raw {
		b.Hex = append(b.Hex, fmt.Sprintf("%02x", c))
	}
	b.Mark, b.Wrong = firstWrongField(e, b.Fields)
	return b
}

// firstWrongField returns the offset of the first field that the program read
// wrong, and what it read.
func firstWrongField(e *evidence.Case, fields []wire.Field) (offset int, what string) {
	if _, err := wire.ReadHead(e.Question.Metadata); err != nil {
		wrong := err.(*wire.Error)
		return wrong.Offset, wrong.Field + ": " + wrong.Reason
	}
	want, got := e.Expected.Subscription, e.Got.Subscription
	if got == nil || want == nil {
		return 0, "" // it refuses valid bytes, and does not say where
	}
	at := func(path string) int {
		for _, f := range fields {
			if f.Path == path {
				return f.Offset
			}
		}
		return 0
	}
	if want.Version != got.Version {
		return at("version"), fmt.Sprintf("version is %d, you read %d", want.Version, got.Version)
	}
	for i, t := range want.Topics {
		if i >= len(got.Topics) || got.Topics[i] != t {
			read := "nothing"
			if i < len(got.Topics) {
				read = group.Names(got.Topics[i : i+1])
			}
			return at(fmt.Sprintf("topics[%d].length", i)), fmt.Sprintf("topic %d is %s, you read %s", i, group.Names([]string{t}), read)
		}
	}
	if len(got.Topics) > len(want.Topics) {
		return at("topics.count"), fmt.Sprintf("%s, you read %d", text.Count(len(want.Topics), "topic"), len(got.Topics))
	}
	return at("userData.length"), fmt.Sprintf("userData is %s, you read %s", group.UserData(want.UserData), group.UserData(got.UserData))
}

// markMisreading marks the first number that a program with these mistakes reads in
// another way than Kafka. It leaves b as it is if there is none.
func markMisreading(b *report.Bytes, k reference.Knobs, metadata []byte) {
	names := map[reference.Parts]string{reference.VersionPart: "the version", reference.CountPart: "the number of topics",
		reference.NamePart: "the length of a name", reference.UserPart: "the length of the user data"}
	kafka := reference.Knobs{}.Numbers(append(slices.Clone(metadata), 0, 0, 0, 0)) // also a number that is not complete
	yours := k.Numbers(metadata)
	for i := range min(len(kafka), len(yours)) {
		want, got := kafka[i], yours[i]
		if want == got {
			continue
		}
		b.Mark = want.Offset
		switch {
		case want.Part != got.Part:
			b.Wrong = fmt.Sprintf("here is %s, but you read %s", names[want.Part], names[got.Part])
		case want.Width != got.Width:
			b.Wrong = fmt.Sprintf("%s has %d bytes, but you read %d", names[want.Part], want.Width, got.Width)
		default:
			b.Wrong = fmt.Sprintf("%s is %d, but you read %d", names[want.Part], want.Value, got.Value)
		}
		return
	}
}
