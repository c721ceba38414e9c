package mistake

import (
	"bytes"
	"cmp"
	"errors"
	"slices"
	"strings"
	"unicode/utf8"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// laterFields follow the user data in version 3: no owned partitions, generation -1, no rack.
const laterFields = "\x00\x00\x00\x00" + "\xff\xff\xff\xff" + "\xff\xff"

// wrongLengths has two names that only a program finds which ignores their lengths.
const wrongLengths = "\x00\x00\x00\x00\x00\x02\x00\x01orders\x00\x01users\x00\x00\x00\x00"

// shortReversedCount has the topic "ab" for a program that gets both the size and the byte
// order of the count wrong.
const shortReversedCount = "\x00\x00" + "\x01\x00" + "\x02\x00ab"

// decoderExperiments returns the experiments about reading a subscription. Most of them
// start with bytes whose topics the program finds, and change one field.
func decoderExperiments() []experiment {
	data := []byte{7}
	plain := subscription(0, data, "", "a")
	null := subscription(0, nil, "", "a")
	empty := subscription(0, []byte{}, "", "a")
	withTail := subscription(0, data, laterFields, "a")
	nullWithTail := subscription(0, nil, laterFields, "a")
	twoNames := subscription(0, data, "", "a", "b")
	long := subscription(0, bytes.Repeat(data, 100), "", "a")
	shortLength := group.Question{Metadata: []byte("\x00\x00\x00\x00\x00\x01\x00\x01a" + "\x00\x04data")}
	version1 := func(tail string) group.Question { return subscription(1, data, tail, "a") }

	return []experiment{
		after(findsTopics, "newer-version-refused", withTail, subscription(9, data, laterFields, "a"), refusesNewer).
			provided(subscription(9, data, laterFields), isRefused), // or it takes the version for a length
		after(findsTopics, "trailing-bytes-refused", plain, withTail, refusesTail),
		after(isRight, "missing-tail-refused", version1(laterFields), version1(""), refusesNewer).
			provided(version1("\x00"), isRefused), // or a check of the length is only off by one
		after(keepsItsPlace, "null-user-data-crash", plain, null, crashesOnNull).
			provided(empty, keepsItsPlace),
		after(findsTopics, "null-user-data-refused", plain, null, Named("null-user-data-refused").Needs).
			provided(nullWithTail, isRefused),
		after(findsTopics, "first-topic-only", plain, twoNames, hasOnlyFirstTopic),
		after(findsTopics, "last-topic-only", plain, twoNames, hasOnlyLastTopic),
		after(findsTopics, "user-data-ignored", plain, subscription(0, []byte("data"), "", "a"), ignoresUserData).
			provided(subscription(0, data, ""), dropsUserData). // or it only loses its place after a name
			provided(long, dropsUserData).                      // or it takes the length for a position
			provided(shortLength, not(returnsData)),

		after(isRight, "null-user-data-as-empty", plain, null, hasEmptyForNull),
		after(isRight, "empty-user-data-as-null", plain, empty, hasNullForEmpty),
		after(isRight, "unsigned-lengths", withTail, nullWithTail, hasTailForNull),

		otherFormat("little-endian-lengths",
			"\x00\x00"+"\x01\x00\x00\x00"+"\x02\x00ab",
			"\x00\x00"+"\x01\x00\x00\x00"+"\x00\x02ab",
			"\x00\x00"+"\x00\x00\x00\x01"+"\x02\x00ab",
			shortReversedCount),
		otherFormat("wrong-length-width", "\x00\x00"+"\x00\x00\x00\x01"+"\x00\x00\x00\x02ab", shortReversedCount),
		after(returnsData, "wrong-length-width", shortLength, plain, dropsUserData),
		{id: "length-in-characters", affects: hasWideName, proofs: []proof{{{
			base:    group.Question{Metadata: []byte("\x00\x00\x00\x00\x00\x01" + "\x00\x01é" + "\x00\x00\x00\x00")},
			changed: subscription(0, []byte{}, "", "é"),
			holds:   findsOnlyInBase("é"),
		}}}},
		{id: "metadata-as-text", affects: isAnswered, proofs: []proof{{{
			base:    plain,
			changed: group.Question{Metadata: []byte(wrongLengths)},
			holds:   func(_, changed *evidence.Case) bool { return returnsTopics(changed, "orders", "users") },
		}}}},
	}
}

func subscription(version int16, userData []byte, tail string, topics ...string) group.Question {
	head := wire.AppendHead(nil, group.Subscription{Version: version, Topics: topics, UserData: userData})
	return group.Question{Metadata: append(head, tail...)}
}

// after returns an experiment in which the program copes with base, and has a symptom for
// changed.
func after(copes predicate, id string, base, changed group.Question, symptom predicate) experiment {
	holds := func(base, changed *evidence.Case) bool { return copes(base) && symptom(changed) }
	return experiment{id: id, affects: symptom, proofs: []proof{{{base: base, changed: changed, holds: holds}}}}
}

// provided adds a question to each proof, whose answer rules out another cause.
func (e experiment) provided(control group.Question, isAsExpected predicate) experiment {
	holds := func(_, c *evidence.Case) bool { return isAsExpected(c) }
	for i, p := range e.proofs {
		e.proofs[i] = append(p, comparison{base: p[0].base, changed: control, holds: holds})
	}
	return e
}

// otherFormat returns an experiment in which the program does not find the topic "ab" in
// Kafka's format, but finds it in another. Each of heads ends after the name.
func otherFormat(id string, heads ...string) experiment {
	const emptyUserData = "\x00\x00\x00\x00"

	e := experiment{id: id, affects: not(findsTopics)}
	for _, head := range heads {
		e.proofs = append(e.proofs, proof{{
			base:    group.Question{Metadata: []byte(head + emptyUserData)},
			changed: subscription(0, []byte{}, "", "ab"),
			holds:   findsOnlyInBase("ab"),
		}})
	}
	return e
}

// findsOnlyInBase holds if the program finds a topic in another format, but not in Kafka's.
func findsOnlyInBase(topic string) outcome {
	return func(other, kafka *evidence.Case) bool { return returnsTopics(other, topic) && !findsTopics(kafka) }
}

// invalidBytesFindings needs no more questions: the answers show what a program that can
// read some valid bytes does with invalid ones.
func invalidBytesFindings(all, wrong evidence.Cases) []Finding {
	readsName := func(c *evidence.Case) bool { return findsTopics(c) && len(c.Got.Subscription.Topics) > 0 }
	if !slices.ContainsFunc(all, readsName) {
		return nil
	}

	accepts := func(c *evidence.Case) bool { return isInvalid(c) && c.Got.Subscription != nil }
	accepted, crash := Named("bad-bytes-accepted"), Named("bad-bytes-crash")
	accepted.Symptom = true // it is not known which check is missing, if any

	findings := []Finding{{Mistake: accepted, Shows: accepts}, {Mistake: crash, Shows: crash.Needs}}
	return slices.DeleteFunc(findings, func(f Finding) bool { return !slices.ContainsFunc(wrong, f.Shows) })
}

// The symptoms.

func returnsTopics(c *evidence.Case, topics ...string) bool {
	return c.Got.Subscription != nil && slices.Equal(c.Got.Subscription.Topics, topics)
}

func findsTopics(c *evidence.Case) bool {
	return !isInvalid(c) && returnsTopics(c, c.Expected.Subscription.Topics...)
}

func isRight(c *evidence.Case) bool { return !c.Wrong() }

// keepsItsPlace reports whether the program gets past the names, whatever it makes of them.
func keepsItsPlace(c *evidence.Case) bool {
	got, want := c.Got.Subscription, c.Expected.Subscription
	return findsTopics(c) || got != nil && bytes.Equal(got.UserData, want.UserData)
}

func returnsData(c *evidence.Case) bool {
	return c.Got.Subscription != nil && string(c.Got.Subscription.UserData) == "data"
}

// tail returns the bytes after the user data of a valid subscription.
func tail(c *evidence.Case) []byte {
	return c.Question.Metadata[len(wire.AppendHead(nil, *c.Expected.Subscription)):]
}

func refusesNewer(c *evidence.Case) bool {
	return !isInvalid(c) && isRefused(c) && c.Expected.Subscription.Version > 0
}

func refusesTail(c *evidence.Case) bool { return !isInvalid(c) && isRefused(c) && len(tail(c)) > 0 }

func crashesOnNull(c *evidence.Case) bool { return hasNullUserData(c) && crashes(c) }

func hasOnlyFirstTopic(c *evidence.Case) bool {
	want := c.Expected.Subscription
	return want != nil && len(want.Topics) > 1 && returnsTopics(c, want.Topics[0])
}

func hasOnlyLastTopic(c *evidence.Case) bool {
	want := c.Expected.Subscription
	return want != nil && len(want.Topics) > 1 && returnsTopics(c, want.Topics[len(want.Topics)-1])
}

func hasWideName(c *evidence.Case) bool {
	isWide := func(name string) bool { return utf8.RuneCountInString(name) < len(name) }
	s := cmp.Or(c.Expected.Subscription, c.Got.Subscription)
	return s != nil && slices.ContainsFunc(s.Topics, isWide)
}

func dropsUserData(c *evidence.Case) bool {
	return findsTopics(c) && len(c.Got.Subscription.UserData) == 0 &&
		group.UserData(c.Got.Subscription.UserData) != group.UserData(c.Expected.Subscription.UserData)
}

// ignoresUserData includes that such a program does not notice if the user data is invalid.
func ignoresUserData(c *evidence.Case) bool {
	_, err := wire.ReadHead(c.Question.Metadata)
	if invalid, ok := errors.AsType[*wire.Error](err); ok {
		return c.Got.Subscription != nil && strings.HasPrefix(invalid.Field, "userData")
	}
	return dropsUserData(c)
}

func hasEmptyForNull(c *evidence.Case) bool { return dropsUserData(c) && hasNullUserData(c) }

func hasNullForEmpty(c *evidence.Case) bool {
	return dropsUserData(c) && !hasNullUserData(c) && len(c.Expected.Subscription.UserData) == 0
}

func hasTailForNull(c *evidence.Case) bool {
	return findsTopics(c) && hasNullUserData(c) && len(tail(c)) > 0 && bytes.Equal(c.Got.Subscription.UserData, tail(c))
}
