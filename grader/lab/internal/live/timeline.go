package live

// Timeline is a picture of a group over time. All times are in seconds since the
// journal began.
type Timeline struct {
	End        float64      `json:"end"`
	Group      []Span       `json:"group"` // its states
	Partitions []Partition  `json:"partitions"`
	Members    []MemberLane `json:"members"`
	Answers    []Span       `json:"answers"` // of the program that leads the group
	Requests   []Request    `json:"requests"`
}

// Span is something that lasted for a time.
type Span struct {
	From       float64 `json:"from"`
	To         float64 `json:"to"`
	Text       string  `json:"text,omitempty"`
	Owner      string  `json:"owner,omitempty"`
	Generation int32   `json:"generation,omitempty"`
	Right      *bool   `json:"right,omitempty"`
}

// Partition is a partition, with the members that read it and when.
type Partition struct {
	Topic  string  `json:"topic"`
	Number int32   `json:"number"`
	Owners []Span  `json:"owners"` // where there is none, nobody reads
	Lag    []Point `json:"lag"`    // how many records are still to be read: the least in each half second

	produced, read int64 // records until now
}

// Point is a value from a time on.
type Point struct {
	At    float64 `json:"at"`
	Value float64 `json:"value"`
}

// MemberLane is what a member did.
type MemberLane struct {
	Name       string    `json:"name"`
	Running    bool      `json:"running"` // at the end
	Waits      []Span    `json:"waits"`   // for the answer to a JoinGroup or SyncGroup request
	Heartbeats []float64 `json:"heartbeats"`
	Events     []Span    `json:"events"` // ASSIGNED and so on, and what was done to it
}
