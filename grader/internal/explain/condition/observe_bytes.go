package condition

import (
	"bytes"
	"errors"
	"slices"
	"strings"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// observeBytes returns what an answer to group.Decode shows.
func observeBytes(e *evidence.Case) *observation {
	s, err := wire.ReadHead(e.Question.Metadata)
	var invalid *wire.Error
	if errors.As(err, &invalid) {
		return observeInvalidBytes(e, invalid)
	}
	o := newObservation(validBytes, e.Wrong())
	o.symptom("your program crashes on valid bytes", true, e.Got.HasFault(group.Exited))
	o.unusable(e.Got)
	o.symptom("you refuse valid bytes", true, e.Got.Refusal != "")
	returned := s // without an answer, no field is wrong
	if e.Got.Subscription != nil {
		returned = *e.Got.Subscription
	}
	o.compareSubscriptions(returned, s)
	o.symptom("your answer to valid bytes is wrong", true, true)
	o.factsOfSubscription(s, len(e.Question.Metadata) > len(wire.AppendHead(nil, s)))
	return o
}

// unusable adds the symptoms of a program that runs, but has no usable answer.
func (o *observation) unusable(got group.Answer) {
	o.symptom("your program does not answer in time", true, got.HasFault(group.TimedOut))
	o.symptom("your answer does not have the right form", true, got.HasFault(group.Malformed))
}

func (o *observation) compareSubscriptions(got, want group.Subscription) {
	n := len(want.Topics)
	areSame := slices.Equal(got.Topics, want.Topics)
	areSorted := slices.Equal(sorted(got.Topics), sorted(want.Topics))
	o.symptom("you return the wrong version", true, got.Version != want.Version)
	o.symptom("you return no topics", n > 0, len(got.Topics) == 0)
	o.symptom("you return only the first topic", n > 1, n > 0 && slices.Equal(got.Topics, want.Topics[:1]))
	o.symptom("you return only the last topic", n > 1, n > 0 && slices.Equal(got.Topics, want.Topics[n-1:]))
	o.symptom("you return too few topics", n > 0, len(got.Topics) < n)
	o.symptom("you return too many topics", true, len(got.Topics) > n)
	o.symptom("you return the topics in the wrong order", n > 1, !areSame && areSorted)
	o.symptom("you return a wrong topic name", n > 0, len(got.Topics) == n && !areSorted)
	o.symptom("you return null instead of the user data", want.UserData != nil, got.UserData == nil)
	o.symptom("you return empty user data instead of null", want.UserData == nil, got.UserData != nil && len(got.UserData) == 0)
	o.symptom("you return the wrong user data", true, !bytes.Equal(got.UserData, want.UserData))
}

func (o *observation) factsOfSubscription(s group.Subscription, hasMore bool) {
	o.fact("the user data is null", s.UserData == nil)
	o.fact("the user data is empty", s.UserData != nil && len(s.UserData) == 0)
	o.fact("the user data is null or empty", len(s.UserData) == 0)
	o.fact("the user data is not null", s.UserData != nil)
	o.fact("the user data has at least one byte", len(s.UserData) > 0)
	o.fact("there is no topic", len(s.Topics) == 0)
	o.fact("there is only one topic", len(s.Topics) == 1)
	o.fact("there are two or more topics", len(s.Topics) > 1)
	o.fact("there is at least one topic", len(s.Topics) > 0)
	o.fact("the version is 0", s.Version == 0)
	o.fact("the version is 1 or higher", s.Version >= 1)
	o.fact("the version is 2 or higher", s.Version >= 2)
	o.fact("the version is 3 or higher", s.Version >= 3)
	o.fact("the version is 4 or higher", s.Version >= 4)
	o.fact("nothing follows the user data", !hasMore)
	o.fact("more bytes follow the user data", hasMore)
	o.fact("a topic name is empty", slices.Contains(s.Topics, ""))
	o.fact("a topic name has a letter such as é", slices.ContainsFunc(s.Topics, func(n string) bool { return len(n) > len([]rune(n)) }))
	o.fact("a topic is there twice", hasDuplicate(s.Topics))
	o.fact("the topics are not in alphabetical order", !slices.IsSorted(s.Topics))
}

// observeInvalidBytes returns what an answer to bytes shows that are invalid for
// a reason.
func observeInvalidBytes(e *evidence.Case, reason *wire.Error) *observation {
	o := newObservation(invalidBytes, e.Wrong())
	o.symptom("your program crashes on invalid bytes", true, e.Got.HasFault(group.Exited))
	o.symptom("you accept invalid bytes", true, e.Got.Fault == nil)
	o.unusable(e.Got)
	o.symptom("you do not return an error for invalid bytes", true, true)

	isNegative := reason.Negative
	isIn := func(field string) bool { return strings.HasPrefix(reason.Field, field) }
	o.fact("the version is negative", isNegative && isIn("version"))
	o.fact("the number of topics is negative", isNegative && reason.Field == "topics")
	o.fact("the length of a topic name is negative", isNegative && isIn("topics["))
	o.fact("a number is negative", isNegative)
	o.fact("the bytes end too early", !isNegative)
	o.fact("the bytes end before the version is complete", !isNegative && isIn("version"))
	o.fact("the bytes end before the topics are complete", !isNegative && isIn("topics"))
	o.fact("the bytes end before the user data is complete", !isNegative && isIn("userData"))
	return o
}

func sorted(names []string) []string { return slices.Sorted(slices.Values(names)) }

func hasDuplicate(names []string) bool { return len(slices.Compact(sorted(names))) < len(names) }
