package live

import (
	"slices"
	"sync"
	"time"

	"muster/grader/internal/kafka/group"
)

// Event is something that happened in a group. Everything that is said or shown
// about the group is calculated from its events.
type Event struct {
	At         float64            `json:"at"` // seconds since the journal began
	Kind       EventKind          `json:"kind"`
	Member     string             `json:"member,omitempty"`
	ID         string             `json:"id,omitempty"`         // the member's id; for Add, its client id
	Generation int32              `json:"generation,omitempty"` // of the member; with the consumer protocol, its epoch
	Topics     []string           `json:"topics,omitempty"`     // that the member subscribes to; for Add
	Partitions map[string][]int32 `json:"partitions,omitempty"` // by topic
	Offset     int64              `json:"offset,omitempty"`     // for Read
	Text       string             `json:"text,omitempty"`
	Answer     *Answer            `json:"answer,omitempty"`
	Request    *Request           `json:"request,omitempty"`
}

// EventKind is the kind of an event. The first ones are also those of an Action:
// what somebody does to the group.
type EventKind string

// The kinds of events.
const (
	Add           EventKind = "add"        // a member starts
	Stop          EventKind = "stop"       // it leaves, as with Ctrl+C
	Kill          EventKind = "kill"       // it ends without a word, as with kill -9
	Disconnect    EventKind = "disconnect" // it runs on, but reaches no broker any more
	Pause         EventKind = "pause"      // it does nothing for a while, as with kill -STOP
	Resume        EventKind = "resume"     // and goes on
	Restart       EventKind = "restart"    // Stop and Add, for an Action only
	AddPartitions EventKind = "partitions" // Partitions has all that the topic has from now on

	Assigned EventKind = "ASSIGNED" // the member owns these partitions from now on
	Revoked  EventKind = "REVOKED"  // it gives them back, and can still commit offsets
	Lost     EventKind = "LOST"     // they were taken away, and it cannot commit offsets any more

	Leads     EventKind = "leads"     // the member is about to make an assignment
	Answered  EventKind = "answered"  // the program has answered the leader's question
	State     EventKind = "state"     // Text is the new state of the group, as its coordinator says
	Requested EventKind = "requested" // a member's request was answered
	Failed    EventKind = "failed"    // the member cannot join or read; Text says why
	Produced  EventKind = "produced"  // each of the partitions has a new record
	Read      EventKind = "read"      // the member has read a record, and committed the offset
)

// Answer is what a program answered when it led the group.
type Answer struct {
	Took     float64          `json:"took"`
	Expected group.Assignment `json:"expected"`          // by Kafka's assignor
	Got      group.Assignment `json:"got,omitempty"`     // nil if the answer is no assignment
	Problem  string           `json:"problem,omitempty"` // why it is none
	Err      error            `json:"-"`                 // why the program could not be asked; not its fault
}

// Right reports whether the answer means the same as that of Kafka's assignor.
func (a *Answer) Right() bool {
	return a.Got != nil && group.Same(group.Answer{Assignment: a.Expected}, group.Answer{Assignment: a.Got})
}

// lastAnswer returns the last answer of the program, or nil.
func lastAnswer(events []Event) *Answer {
	for _, e := range slices.Backward(events) {
		if e.Answer != nil {
			return e.Answer
		}
	}
	return nil
}

// Journal collects the events of a group. All its methods can be called at the
// same time.
type Journal struct {
	mu     sync.Mutex
	began  time.Time
	events []Event
}

// Add adds an event that happens now.
func (j *Journal) Add(e Event) {
	j.mu.Lock()
	defer j.mu.Unlock()
	e.At = j.now()
	if e.Request != nil {
		e.Request.At = e.At
	}
	j.events = append(j.events, e)
}

// Events returns the events so far, which must not be changed.
func (j *Journal) Events() []Event {
	j.mu.Lock()
	defer j.mu.Unlock()
	return slices.Clip(j.events)
}

// UntilNow returns the events so far, and one without a kind that happens now.
func (j *Journal) UntilNow() []Event {
	return append(j.Events(), Event{At: j.now()})
}

// now returns the seconds since the journal began.
func (j *Journal) now() float64 { return time.Since(j.began).Seconds() }
