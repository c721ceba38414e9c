package student

import (
	"encoding/json"

	"muster/grader/internal/kafka/group"
)

// request is the JSON form of a group.Request, as starter/contract.md defines it. A nil list is
// left out, and an empty list is written.
type request struct {
	ID       int64    `json:"id"`
	Op       group.Op `json:"op"`
	Strategy group.Op `json:"strategy,omitempty"`
	Metadata []byte   `json:"metadata,omitzero"`
	Topics   []topic  `json:"topics,omitzero"`
	Members  []member `json:"members,omitzero"`
}

type topic struct {
	Name       string `json:"name"`
	Partitions int32  `json:"partitions"`
}

type member struct {
	ID         string             `json:"memberId"`
	InstanceID *string            `json:"groupInstanceId,omitempty"`
	Topics     []string           `json:"topics,omitzero"`
	Metadata   []byte             `json:"metadata,omitzero"`
	Owned      map[string][]int32 `json:"ownedPartitions,omitempty"`
	Generation int32              `json:"generationId,omitempty"`
}

// UnknownStrategy is the op of a request for a strategy that does not exist. The main file of every
// starter answers it with an error, and calls none of the student's code.
const UnknownStrategy group.Op = "no-such-strategy"

// EncodeRequest returns the line of JSON for a request with the given id, without a newline.
func EncodeRequest(id int64, req group.Request) []byte {
	r := request{ID: id, Op: req.Op}
	if req.Op.IsStrategy() || req.Op == UnknownStrategy {
		r.Op = group.Assign
		r.Strategy = req.Op
	}

	if req.Op == group.Decode {
		r.Metadata = orEmpty(req.Metadata)
	} else {
		r.Topics = make([]topic, len(req.Topics))
		for i, t := range req.Topics {
			r.Topics[i] = topic(t)
		}
		r.Members = make([]member, len(req.Members))
		for i, m := range req.Members {
			r.Members[i] = newMember(req.Op, m)
		}
	}

	line, err := json.Marshal(r)
	if err != nil {
		panic("writing a request: " + err.Error()) // Strings and numbers can always be marshalled.
	}
	return line
}

// newMember returns the JSON form of a member. A lead request carries the member's raw metadata;
// other requests carry the member's list of topics.
func newMember(op group.Op, m group.Member) member {
	out := member{ID: m.ID, InstanceID: m.InstanceID, Generation: m.Generation, Owned: map[string][]int32{}}
	for name, partitions := range m.Owned {
		if len(partitions) > 0 {
			out.Owned[name] = partitions
		}
	}

	if op == group.Lead {
		out.Metadata = orEmpty(m.Metadata)
	} else {
		out.Topics = orEmpty(m.Topics)
	}
	return out
}

// orEmpty returns an empty list in place of nil.
func orEmpty[T any](list []T) []T {
	if list == nil {
		return []T{}
	}
	return list
}
