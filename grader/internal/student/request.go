package student

import (
	"encoding/json"
	"maps"

	"muster/grader/internal/kafka/group"
)

// request is the line that asks a question, as the contract defines it. A list
// that is nil is left out, and an empty one is written.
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

// Request returns the line that asks q under the given id, without a newline.
func Request(id int64, q group.Question) []byte {
	r := request{ID: id, Op: q.Op}
	if q.Op.IsStrategy() {
		r.Op, r.Strategy = group.Assign, q.Op
	}
	if q.Op == group.Decode {
		r.Metadata = append([]byte{}, q.Metadata...)
	} else {
		r.Topics, r.Members = make([]topic, len(q.Topics)), make([]member, len(q.Members))
		for i, t := range q.Topics {
			r.Topics[i] = topic(t)
		}
		for i, m := range q.Members {
			owned := maps.Clone(m.Owned)
			maps.DeleteFunc(owned, func(_ string, partitions []int32) bool { return len(partitions) == 0 })
			r.Members[i] = member{ID: m.ID, InstanceID: m.InstanceID, Owned: owned, Generation: m.Generation}
			if q.Op == group.Lead {
				r.Members[i].Metadata = append([]byte{}, m.Metadata...)
			} else {
				r.Members[i].Topics = append([]string{}, m.Topics...)
			}
		}
	}
	line, err := json.Marshal(r)
	if err != nil {
		panic("writing a request: " + err.Error()) // strings and numbers can always be written
	}
	return line
}
