package live

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// Event is something that a member did or noticed, or that was done to it.
type Event struct {
	// At is the time in seconds since the Lab began. It is 0 for a member outside a Lab.
	At float64 `json:"at"`

	Kind   EventKind `json:"kind"`
	Member string    `json:"member"`

	// Text describes the event for display. If it is empty, the event is not shown.
	Text string `json:"text"`

	// Answer is set for events of the kind Leads.
	Answer *Decision `json:"answer,omitempty"`

	// These fields are set for Assigned, Revoked and Lost. With the consumer protocol, Generation
	// is the member's epoch. Owned lists all partitions that the member has after the event.
	MemberID   string     `json:"-"`
	Generation int32      `json:"-"`
	Owned      Partitions `json:"-"`
}

// EventKind is the kind of an event.
type EventKind string

// The kinds of events.
const (
	Acted     EventKind = "acted"     // An Action was applied to the member.
	Assigned  EventKind = "ASSIGNED"  // The member has received an assignment.
	Revoked   EventKind = "REVOKED"   // The member revokes partitions, and can still commit.
	Lost      EventKind = "LOST"      // The member's partitions were taken away.
	Leads     EventKind = "leads"     // The member has made an assignment, or tried to.
	Reads     EventKind = "reads"     // The member has read the first records of new partitions.
	Committed EventKind = "committed" // The member's commit after Revoked or Lost was accepted.
	Refused   EventKind = "refused"   // The member's commit after Revoked or Lost failed.
	Failed    EventKind = "failed"    // The member cannot join or read.
	Ended     EventKind = "ended"     // The member has shut down through Member.Leave.
)

// Partitions maps topic names to partition numbers.
type Partitions map[string][]int32

// String returns the partitions as "clicks 0 1, orders 4-6", or "nothing".
func (p Partitions) String() string {
	var parts []string
	for _, topic := range slices.Sorted(maps.Keys(p)) {
		if len(p[topic]) > 0 {
			parts = append(parts, printable(topic)+" "+group.Partitions(p[topic]))
		}
	}
	return cmp.Or(strings.Join(parts, ", "), "nothing")
}

func (p Partitions) has(topic string, number int32) bool { return slices.Contains(p[topic], number) }

func (p Partitions) count() int {
	n := 0
	for _, numbers := range p {
		n += len(numbers)
	}
	return n
}

// printable makes a name safe to show: a program can assign topics of any name.
func printable(name string) string {
	return text.Truncate(text.EscapeLine(name), text.Columns/2)
}
