package reference

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// KeptTopics specifies which of the topics that it is assigned a member keeps.
type KeptTopics int

// The values of KeptTopics.
const (
	KeepAll   KeptTopics = iota // Kafka: all
	KeepLast                    // the last
	KeepFirst                   // the first
)

// OmittedMembers specifies which members are left out of the assignment.
type OmittedMembers int

// The values of OmittedMembers.
const (
	OmitNone                 OmittedMembers = iota // Kafka: none
	OmitIdle                                       // those that own nothing
	OmitWithoutAssignedTopic                       // those that subscribe to no assigned topic
	OmitWithoutSubscription                        // those that subscribe to nothing
)

// CrashesOn specifies what crashes the program.
type CrashesOn int

// The values of CrashesOn.
const (
	CrashesNever               CrashesOn = iota // Kafka: nothing
	CrashesOnUnsubscribedTopic                  // a topic without subscribers
	CrashesOnEmptyGroup                         // a group without members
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
