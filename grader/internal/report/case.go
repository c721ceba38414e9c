package report

import (
	"fmt"
	"maps"
	"slices"

	"muster/grader/internal/kafka/wire"
)

// Counterexample is a question that the program answers wrong. Members and
// Strips show an assignment, and Bytes a subscription; the others are empty.
type Counterexample struct {
	Request  string   `json:"request"` // a line for the program's standard input
	Expected string   `json:"expected"`
	Got      string   `json:"got"`
	Printed  string   `json:"printed,omitempty"` // what the program printed beside its answer
	Members  []Member `json:"members,omitempty"` // in the order of their ids
	Arrival  []string `json:"arrival,omitempty"` // their ids in the order in which they arrive, if that is another
	ByOrder  bool     `json:"byOrder,omitempty"` // the program puts the members in the wrong order
	Strips   []Strip  `json:"strips,omitempty"`
	Facts    []string `json:"facts,omitempty"`  // sentences about what Members and Strips do not show
	Linked   bool     `json:"linked,omitempty"` // who owns one topic depends on the others
	OneOf    bool     `json:"oneOf,omitempty"`  // there are other right answers than Expected
	Diff     []string `json:"diff,omitempty"`   // sentences about both answers, if the group is too large to show
	Bytes    *Bytes   `json:"bytes,omitempty"`
}

// Member is a member of a consumer group.
type Member struct {
	Mark   string   `json:"mark"` // a letter that stands for the member in a Cell
	ID     string   `json:"id"`
	Topics []string `json:"topics"` // what it subscribes to
}

// Strip is a topic with the owners of its partitions.
type Strip struct {
	Topic string `json:"topic"`
	Cells []Cell `json:"cells"`
}

// Cell is a partition and the marks of the members that own it.
type Cell struct {
	Partition int32      `json:"partition"`
	Exists    bool       `json:"real"` // the topic has this partition
	Expected  []string   `json:"expected"`
	Got       []string   `json:"got"`
	Earlier   [][]string `json:"earlier,omitempty"` // who owned it before each round, if that matters
}

// RightLabel returns what the right answer is called.
func (c Counterexample) RightLabel() string {
	if c.OneOf {
		return "right"
	}
	return "Kafka"
}

// EarlierLabels returns what the states of the group before its answer are called.
func (s Strip) EarlierLabels() []string {
	var labels []string
	for i := range s.Cells[0].Earlier {
		labels = append(labels, "before")
		if i > 0 {
			labels[i] = fmt.Sprint("round ", i)
		}
	}
	return labels
}

// Differs reports whether the program's answer has other owners than Kafka's.
func (c Cell) Differs() bool { return !slices.Equal(c.Expected, c.Got) }

// Bytes is the metadata of a subscription, and how Kafka reads it.
type Bytes struct {
	Hex    []string     `json:"hex"` // two digits for each byte
	Fields []wire.Field `json:"fields"`
	Mark   int          `json:"mark"`  // offset of the byte where the program goes wrong
	Wrong  string       `json:"wrong"` // what is wrong there, or "" if that place is not known
	// Expected and Got are what both answers say about the version, the topics and
	// the user data. An answer that is an error says nothing about them.
	Expected []string `json:"expected,omitempty"`
	Got      []string `json:"got,omitempty"`
}

// NewStrip returns a topic with the owners of its partitions, by Kafka's answer
// and by the program's. earlier has those before each round. Partitions that the
// topic does not have are included if the program gives them to somebody. A very
// long strip has only the partitions that differ, or the first ones if none does.
func NewStrip(topic string, partitions int32, expected, got map[int32][]string, earlier ...map[int32][]string) Strip {
	const maxCells = 60
	numbers := slices.Collect(maps.Keys(got))
	for p := range partitions {
		numbers = append(numbers, p)
	}
	slices.Sort(numbers)
	cells := []Cell{}
	for _, p := range slices.Compact(numbers) {
		c := Cell{Partition: p, Exists: p >= 0 && p < partitions,
			Expected: append([]string{}, expected[p]...), Got: append([]string{}, got[p]...)}
		for _, owners := range earlier {
			c.Earlier = append(c.Earlier, append([]string{}, owners[p]...))
		}
		cells = append(cells, c)
	}
	if len(cells) > maxCells && slices.ContainsFunc(cells, Cell.Differs) {
		cells = slices.DeleteFunc(cells, func(c Cell) bool { return !c.Differs() })
	}
	return Strip{Topic: topic, Cells: cells[:min(len(cells), maxCells)]}
}
