package student

import (
	"fmt"
	"slices"
	"time"

	"muster/grader/internal/kafka/group"
)

// habits are what a Leader has learnt about a program.
type habits struct {
	answers   bool          // it has answered a question
	fails     bool          // it has crashed, hung or the like
	hangs     bool          // it has made the grader wait in vain
	exhausts  bool          // a single question has made it run out of memory
	unflushed bool          // its answers come only after the end of the input
	prints    bool          // it prints something beside the answers
	startup   time.Duration // the longest wait for the first answer of a process
	slowest   time.Duration // the longest wait for a later answer
}

// history is what a program has done so far, in all processes of one Leader.
type history struct {
	habits
	ownTime         time.Duration // while questions were open
	exited          bool          // a process has ended by itself
	refills         int           // requests that only a new process had enough memory for
	crashes         []string      // how it ended because of a question
	exits           []string      // how it ended at questions that a new process answered
	longAnswerBytes int           // in this call of Ask
}

// addAnswer records how long an answer took, and whether it was the first of its process.
func (h *history) addAnswer(took time.Duration, isFirst bool) {
	h.answers = true
	if isFirst {
		h.startup = max(h.startup, took)
	} else {
		h.slowest = max(h.slowest, took)
	}
}

// addFailure records a failure that a question has caused.
func (h *history) addFailure(f *failure) {
	if f.isHang {
		h.hangs = true
	}
	if f.Cause == group.OutOfMemory {
		h.exhausts = true
	}
	if f.isExit() && !h.isKnownCrash(f.Detail) {
		h.crashes = append(h.crashes, f.Detail)
	}
}

func (h *history) isKnownCrash(detail string) bool { return slices.Contains(h.crashes, detail) }

// earlyExit returns how the program first stopped when no question was the cause, or "".
// Some runtimes lose their last answers in a crash, so the cause can be a later question.
func (h *history) earlyExit() string {
	for _, detail := range h.exits {
		if !h.isKnownCrash(detail) {
			return detail
		}
	}
	return ""
}

const (
	unflushedNote = "Your answers come only after the input has ended. " +
		"Answer each request before you read the next one, and flush standard output."
	earlyExitNote = "Your program stopped although its input had not ended, and answered after it was " +
		"started again. A group leader must keep running and answer every request. The first time, %s."
)

// notes returns what the student should know beside the answers.
func (h *history) notes() []string {
	var notes []string
	if h.unflushed {
		notes = append(notes, unflushedNote)
	}
	if how := h.earlyExit(); how != "" {
		notes = append(notes, fmt.Sprintf(earlyExitNote, how))
	}
	return notes
}
