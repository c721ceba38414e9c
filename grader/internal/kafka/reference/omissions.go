package reference

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// KeptTopics specifies which topics remain in the answer if a member gets partitions of several topics.
type KeptTopics int

// The values of KeptTopics.
const (
	KeepAll   KeptTopics = iota // Kafka keeps all topics.
	KeepLast                    // Each topic replaces the previous one.
	KeepFirst                   // Only the first topic remains.
)

// OmittedMembers specifies which members are left out of the assignment.
type OmittedMembers int

// The values of OmittedMembers.
const (
	// OmitNone lists every member, as Kafka does.
	OmitNone OmittedMembers = iota

	// OmitIdle leaves out the members that get no partition.
	OmitIdle

	// OmitWithoutAssignedTopic leaves out the members that subscribe to none of the topics that are
	// assigned.
	OmitWithoutAssignedTopic

	// OmitWithoutSubscription leaves out the members that subscribe to nothing.
	OmitWithoutSubscription
)

// CrashesOn specifies what crashes the program.
type CrashesOn int

// The values of CrashesOn.
const (
	CrashesNever               CrashesOn = iota // Kafka does not crash.
	CrashesOnUnsubscribedTopic                  // A topic without subscribers crashes the program.
	CrashesOnEmptyGroup                         // A group without members crashes the program.
)

// crashes reports whether the program crashes on this group.
func (a *assigner) crashes(topics []group.Topic) bool {
	switch a.CrashesOn {
	case CrashesOnEmptyGroup:
		return len(a.members) == 0
	case CrashesOnUnsubscribedTopic:
		return slices.ContainsFunc(topics, func(t group.Topic) bool { return len(a.subscribers[t.Name]) == 0 })
	}
	return false
}

// omits reports whether a member is left out of the assignment.
func (a *assigner) omits(m group.Member) bool {
	switch a.OmittedMembers {
	case OmitIdle:
		return len(a.owned[m.ID]) == 0
	case OmitWithoutAssignedTopic:
		return !subscribesToAny(m, a.topics)
	case OmitWithoutSubscription:
		return len(m.Topics) == 0
	}
	return false
}
