package gradertest

import (
	"fmt"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// OneMemberRequests returns twelve assign requests and their correct answers. Each request has a
// single member: m0 in the first, up to m11 in the last.
func OneMemberRequests() (requests []group.Request, correct []group.Answer) {
	for i := range 12 {
		req := group.Request{
			Op:      group.Assign,
			Topics:  []group.Topic{{Name: "a", Partitions: int32(i + 1)}},
			Members: []group.Member{{ID: fmt.Sprint("m", i), Topics: []string{"a"}}},
		}
		requests = append(requests, req)
		correct = append(correct, reference.Leader{}.Answer(req))
	}
	return requests, correct
}
