package student

import "muster/grader/internal/kafka/group"

// The size of answers is limited, since a few bytes of JSON can take a hundred in memory.
const (
	shortAnswer        = 1 << 10  // bytes that any answer may have
	longAnswer         = 32 << 10 // answers with more bytes count towards maxLongAnswerBytes
	maxLongAnswerBytes = 6 << 20  // in one call of Ask
)

// isOversized reports whether an answer of size bytes is too long to be worth reading.
func isOversized(q group.Question, size int) bool {
	return size > shortAnswer && size > maxAnswer(q)
}

// maxAnswer returns the size of the answer in which each member gets every partition twice,
// in JSON with much white space and all names escaped.
func maxAnswer(q group.Question) int {
	const perRequestByte, perPartition = 5, 32

	size := perRequestByte * len(Request(0, q))
	for _, t := range q.Topics {
		size += perPartition * int(t.Partitions)
	}
	return size * (1 + len(q.Members))
}

// reserve counts an answer of size bytes, and reports whether there is room to keep it.
func (h *history) reserve(size int) bool {
	if size <= longAnswer {
		return true
	}
	h.longAnswerBytes += size
	return h.longAnswerBytes <= maxLongAnswerBytes
}
