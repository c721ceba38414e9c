package student

import "muster/grader/internal/kafka/group"

// keptBeyondInput is how much longer than the input a decoded value can be before main.go or main.js
// shortens it.
const keptBeyondInput = 256

// isOversized reports whether the result in a response is far longer than any correct result. Such
// a result is not decoded, since a few bytes of JSON can take a hundred bytes of memory once
// decoded.
func (r *response) isOversized(req group.Request) bool {
	const shortResult = 1 << 10 // A result of up to this many bytes is always accepted.

	size := len(r.Topics) + len(r.UserData)
	if req.Op != group.Decode {
		size = len(r.Assignment)
	}
	return size > shortResult && size > maxResult(req)
}

// maxResult returns an upper bound, in bytes, on the JSON of a plausible result. The bound allows
// for every member getting every partition twice, with much white space and all names escaped.
func maxResult(req group.Request) int {
	const perRequestByte, perPartition = 5, 32

	size := perRequestByte * len(EncodeRequest(0, req))
	for _, t := range req.Topics {
		size += perPartition * int(t.Partitions)
	}
	return size * (1 + len(req.Members))
}
