package student

import (
	"cmp"
	"fmt"
	"time"

	"muster/grader/internal/kafka/group"
)

// history is what a program has done so far, in all its processes.
type history struct {
	answered    map[group.Op]int // questions
	failed      map[group.Op]int // see addFailure
	ownTime     time.Duration    // of all processes, while questions were open
	startup     time.Duration    // longest wait for the first answer of a process
	slowest     time.Duration    // longest wait for a later answer
	hangs       int              // questions that were not answered in time
	unflushed   bool             // answers come only after the end of the input
	exits       []string         // see addExit
	crashes     map[string]bool  // the details of the faults that questions caused
	longAnswers int              // bytes in them

	printed         bool // something beside the answers
	likeAnswers     int  // lines that look as if they were meant to be answers
	firstLikeAnswer string
}

func newHistory() history {
	return history{answered: map[group.Op]int{}, failed: map[group.Op]int{}, crashes: map[string]bool{}}
}

// addAnswer notes an answer and how long it took.
func (h *history) addAnswer(op group.Op, took time.Duration, first bool) {
	h.answered[op]++
	if first {
		h.startup = max(h.startup, took)
	} else {
		h.slowest = max(h.slowest, took)
	}
}

// maxFailures is how much an op can fail before it is hopeless: 15 questions, or
// 3 that each took seconds.
const maxFailures = 15

// addFailure notes that a question has no usable answer.
func (h *history) addFailure(op group.Op, f *group.Fault) {
	switch f.Kind {
	case group.TimedOut:
		h.hangs++
		h.failed[op] += maxFailures / 3
	case group.Closed:
		h.failed[op] += maxFailures / 3
	default:
		h.failed[op]++
		h.crashes[f.Detail] = true
	}
}

// failures returns how much an op has failed, or 0 if the program has answered
// it. To lead is to decode and to assign.
func (h *history) failures(op group.Op) int {
	switch {
	case h.answered[op] > 0:
		return 0
	case op == group.Lead:
		return max(h.failed[op], h.failures(group.Decode), h.failures(group.Assign))
	}
	return h.failed[op]
}

// neverAnswered returns the op that keeps a program from ever answering op, which
// may be op itself. It returns "" if there is hope.
func (h *history) neverAnswered(op group.Op) group.Op {
	for _, needed := range []group.Op{group.Decode, group.Assign} {
		if op == group.Lead && h.failures(op) >= maxFailures && h.failures(needed) >= maxFailures {
			return needed
		}
	}
	all := h.failed[group.Decode] + h.failed[group.Assign] + h.failed[group.Lead]
	if h.failures(op) >= maxFailures || len(h.answered) == 0 && all >= maxFailures {
		return op
	}
	return ""
}

// addExit notes that the program stopped at a question which it answered when it was
// started again.
func (h *history) addExit(f *group.Fault) { h.exits = append(h.exits, f.Detail) }

// earlyExits returns how often the program stopped when no question was to blame, and
// how it did the first time. Some runtimes lose the last answers in a crash, so a later
// question can be the cause.
func (h *history) earlyExits() (n int, first string) {
	for _, detail := range h.exits {
		if !h.crashes[detail] {
			n++
			first = cmp.Or(first, detail)
		}
	}
	return n, first
}

// notes returns what the student should know beside the answers.
func (h *history) notes() []string {
	var notes []string
	if h.unflushed {
		notes = append(notes, "Your answers come only after the input has ended. Answer each request before you read the next one, and flush standard output.")
	}
	if n, first := h.earlyExits(); n > 0 {
		times := "once"
		if n > 1 {
			times = fmt.Sprintf("%d times", n)
		}
		notes = append(notes, fmt.Sprintf("Your program stopped %s although its input had not ended, and answered after it was started again. "+
			"A group leader must keep running and answer every request. The first time, %s.", times, first))
	}
	return notes
}

// checkSize returns a Fault if an answer of size bytes is too long to be kept:
// a few bytes of JSON can take a hundred in memory.
func (h *history) checkSize(q group.Question, size int) *group.Fault {
	const short, long = 1 << 10, 32 << 10
	const maxLong = 6 << 20 // all long answers together
	if size > short && size > maxAnswer(q) {
		return faultf(group.Malformed, "your answer has %d bytes, which is more than any answer to this request needs", size)
	}
	if size > long {
		if h.longAnswers += size; h.longAnswers > maxLong {
			return faultf(group.NotAsked, "your long answers take more than %d MiB together, so the grader did not keep this one", maxLong>>20)
		}
	}
	return nil
}

// maxAnswer returns the size of the longest answer that is worth reading, in
// bytes: each member gets every partition twice, in JSON with much white space
// and all names escaped.
func maxAnswer(q group.Question) int {
	const perByte, perPartition = 5, 32
	size := perByte * len(Request(0, q))
	for _, t := range q.Topics {
		size += perPartition * int(t.Partitions)
	}
	return size * (1 + len(q.Members))
}
