package mistake

import (
	"errors"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// These are the fields that follow the user data, as ConsumerProtocolSubscription defines them.
const (
	noOwnedPartitions = "\x00\x00\x00\x00"
	firstGeneration   = "\x00\x00\x00\x01"
	someRack          = "\x00\x01r"
	allLaterFields    = noOwnedPartitions + firstGeneration + someRack
)

// newestVersion is the last version that has added a field. No client has futureVersion yet.
const newestVersion, futureVersion = 3, 9

// laterFields returns the bytes that Kafka sends after the user data in a version.
func laterFields(version int16) string {
	return strings.Join([]string{noOwnedPartitions, firstGeneration, someRack}[:min(version, newestVersion)], "")
}

// someData is user data that is neither null nor empty.
var someData = []byte{0x0a, 0x14}

// decoderMetamorphicTests returns the metamorphic tests about the decoder.
//
// Each comparison begins with a subscription that the program reads correctly, and changes one thing
// in it. So a decoder that has not got as far as that thing is not accused of anything. Another mistake
// may spoil one such subscription, and that is why each test has several to begin with.
func decoderMetamorphicTests() []metamorphicTest {
	tests := []metamorphicTest{
		{id: "last-topic-only", relations: lastTopicRelations(), affects: keepsLastTopic},
		{id: "first-topic-only", relations: firstTopicRelations(), affects: keepsFirstTopic},
		{id: "null-user-data-refused", relations: nullRefusedRelations(), affects: refusesNull},
		{id: "unsigned-lengths", relations: unsignedRelations(), affects: crashesOnHugeLength},
		{id: "null-user-data-as-empty", relations: nullAsEmptyRelations(), affects: readsNullAsEmpty},
		{id: "empty-user-data-as-null", relations: emptyAsNullRelations(), affects: readsEmptyAsNull},
		{id: "trailing-bytes-refused", relations: trailingBytesRelations(), affects: refusesTail},
		{id: "missing-tail-refused", relations: missingTailRelations(), affects: failsWithoutLaterFields},
		{id: "signed-byte", relations: signedByteRelations(), affects: failsOnHighByte},
	}
	for last := range int16(newestVersion + 1) {
		tests = append(tests, newerVersionTest(last))
	}
	return tests
}

// lastTopicRelations returns relations that detect each name replacing the one before it.
func lastTopicRelations() []relation {
	var relations []relation
	for _, data := range [][]byte{nil, someData} {
		base := subscription(0, data, "", "a")
		relations = append(relations, relation{
			fromCorrect(base, subscription(0, data, "", "a", "b"), keepsLastTopic),
			fromCorrect(base, subscription(0, data, "", "c", "a", "b"), keepsLastTopic),
		})
	}
	return relations
}

// firstTopicRelations returns a relation that detects a missing loop over the names. Its base has user
// data, which a student who has not reached that loop does not read yet.
func firstTopicRelations() []relation {
	base := subscription(0, someData, "", "a")
	return []relation{{
		fromCorrect(base, subscription(0, someData, "", "a", "b"), keepsFirstTopic),
		fromCorrect(base, subscription(0, someData, "", "b", "c", "a"), keepsFirstTopic),
	}}
}

// nullRefusedRelations returns relations that detect an error for null user data.
func nullRefusedRelations() []relation {
	// A program that treats all bytes as UTF-8 refuses ff wherever it stands.
	notText := []byte{0xff, 0xff}
	refusesOnlyNull := func(version int16) relation {
		return relation{withUserData(version, nil, refusesNull), withUserData(version, notText, isCorrect)}
	}

	// Version 0 ends with the length, so a bounds check that is too strict has to be ruled out.
	return []relation{
		append(refusesOnlyNull(0), withUserData(0, []byte{}, hasSubscription)),
		append(refusesOnlyNull(0), withUserData(1, nil, refusesNull)),
		refusesOnlyNull(newestVersion),
	}
}

// unsignedRelations returns a relation that detects a crash on the length -1, read without its sign.
func unsignedRelations() []relation {
	return []relation{{withUserData(0, nil, crashesOnHugeLength)}}
}

// nullAsEmptyRelations returns relations that detect null user data being returned as empty.
func nullAsEmptyRelations() []relation {
	// A program that takes -1 to mean all the rest also returns empty data, but only if nothing follows.
	base := subscription(0, someData, "", "a")
	control := fromCorrect(base, subscription(0, nil, allLaterFields, "a"), not(returnsUserData))

	return []relation{
		{withUserData(0, nil, readsNullAsEmpty), control},
		{withUserData(newestVersion, nil, readsNullAsEmpty)},
	}
}

// emptyAsNullRelations returns relations that detect empty user data being returned as null.
func emptyAsNullRelations() []relation {
	return []relation{
		{withUserData(0, []byte{}, readsEmptyAsNull)},
		{withUserData(newestVersion, []byte{}, readsEmptyAsNull)},
	}
}

// trailingBytesRelations returns relations that detect an error for any bytes after the user data.
func trailingBytesRelations() []relation {
	var relations []relation
	for _, data := range [][]byte{someData, nil} {
		base := subscription(0, data, "", "a")
		relations = append(relations, relation{
			fromCorrect(base, subscription(0, data, "\x07", "a"), refusesTail),
			fromCorrect(base, subscription(0, data, allLaterFields, "a"), refusesTail),
			// These rule out a program that looks for the length at the very end, or limits the size.
			fromCorrect(base, subscription(0, data, "\xff\xff\xff\xff", "a"), refusesTail),
			fromCorrect(base, subscription(0, data, "", "orders"), isCorrect),
		})
	}
	return relations
}

// missingTailRelations returns relations that detect a program that needs the later fields.
func missingTailRelations() []relation {
	var relations []relation
	for _, data := range [][]byte{someData, nil} {
		for _, version := range []int16{1, newestVersion} {
			base := subscription(version, data, laterFields(version), "a")
			relations = append(relations, relation{
				fromCorrect(base, subscription(version, data, "", "a"), failsWithoutLaterFields),
				// The last comparison rules out a bounds check that is too strict in every version.
				fromCorrect(base, subscription(0, data, "", "a"), isCorrect),
			})
		}
	}
	return relations
}

// signedByteRelations returns relations that detect a number that is put together from signed bytes, as with
// b[0]<<8 | b[1] in Java. Such a number is wrong exactly if a byte after its first has the high bit set.
func signedByteRelations() []relation {
	const highBit, secondByte = 0x80, 0x100

	names := func(n int) []string { return slices.Repeat([]string{"a"}, n) }
	var relations []relation
	for _, with := range []func(n int) group.Request{
		func(n int) group.Request { return subscription(0, someData, "", strings.Repeat("x", n)) },
		func(n int) group.Request { return subscription(0, slices.Repeat(someData[:1], n), "", "a") },
		func(n int) group.Request { return subscription(0, someData, "", names(n)...) },
		func(n int) group.Request { return subscription(int16(n), someData, allLaterFields, "a") },
	} {
		// The number's last byte is the first in which the requests for two small numbers differ.
		one, two, marked := with(1), with(2), with(1)
		last := 0
		for one.Metadata[last] == two.Metadata[last] {
			last++
		}
		marked.Metadata[last] |= highBit

		relations = append(relations, relation{
			fromCorrect(with(highBit-1), with(highBit), failsOnHighByte),
			// These rule out a limit on the size, bytes that are read as text, and a high bit that is dropped.
			fromCorrect(with(secondByte+highBit-1), with(secondByte+highBit), failsOnHighByte),
			withUserData(0, []byte{highBit, highBit}, isCorrect),
			{base: one, changed: marked, holds: answersDiffer},
		})
	}
	return relations
}

func answersDiffer(base, changed *counterexample.Case) bool {
	return !group.Same(base.Got, changed.Got)
}

// newerVersionTest returns the test for a program that refuses all versions after last.
func newerVersionTest(last int16) metamorphicTest {
	refusesNewer := func(c *counterexample.Case) bool {
		return refusesValid(c) && c.Expected.Subscription.Version > last
	}
	acceptsNewer := func(c *counterexample.Case) bool {
		return !isInvalid(c) && hasSubscription(c) && c.Expected.Subscription.Version > last
	}
	manyFields := strings.Repeat("\x00", 3*len(allLaterFields)) // Zeros are a valid value of every field.

	test := metamorphicTest{id: "newer-version-refused", affects: refusesNewer, refutes: acceptsNewer}
	for _, data := range [][]byte{someData, nil} {
		for _, tail := range slices.Compact([]string{"", laterFields(last)}) {
			base := subscription(last, data, tail, "a")
			test.relations = append(test.relations, relation{
				fromCorrect(base, subscription(last+1, data, tail, "a"), refusesNewer),
				// The other comparisons rule out a program that only expects more fields in a newer version.
				fromCorrect(base, subscription(last+1, data, laterFields(last+1), "a"), refusesNewer),
				fromCorrect(base, subscription(last+1, data, manyFields, "a"), refusesNewer),
				fromCorrect(base, subscription(futureVersion, data, manyFields, "a"), refusesNewer),
			})
		}
	}
	return test
}

// subscription returns a request to decode a valid subscription. tail is what follows the user data.
func subscription(version int16, userData []byte, tail string, topics ...string) group.Request {
	head := wire.AppendHead(nil, group.Subscription{Version: version, Topics: topics, UserData: userData})
	return group.Request{Op: group.Decode, Metadata: append(head, tail...)}
}

// fromCorrect returns a comparison that holds if the answer to base is correct, and the answer to
// changed satisfies a predicate.
func fromCorrect(base, changed group.Request, satisfies predicate) comparison {
	holds := func(base, changed *counterexample.Case) bool { return isCorrect(base) && satisfies(changed) }
	return comparison{base: base, changed: changed, holds: holds}
}

// withUserData is fromCorrect for a complete subscription of a version, in which data replaces someData.
func withUserData(version int16, data []byte, satisfies predicate) comparison {
	tail := laterFields(version)
	return fromCorrect(subscription(version, someData, tail, "a"), subscription(version, data, tail, "a"), satisfies)
}

// The following predicates select the cases that a mistake can affect. See metamorphicTest.affects.

func keepsLastTopic(c *counterexample.Case) bool {
	want, got := c.Expected.Subscription, c.Got.Subscription
	return listsSeveralTopics(c) && got != nil && slices.Equal(got.Topics, want.Topics[len(want.Topics)-1:])
}

func keepsFirstTopic(c *counterexample.Case) bool {
	want, got := c.Expected.Subscription, c.Got.Subscription
	return listsSeveralTopics(c) && got != nil && slices.Equal(got.Topics, want.Topics[:1])
}

func returnsUserData(c *counterexample.Case) bool {
	return hasSubscription(c) && len(c.Got.Subscription.UserData) > 0
}

func readsNullAsEmpty(c *counterexample.Case) bool {
	return c.Wrong() && variant{knobs: reference.Knobs{NullAsEmpty: true}}.predicts(c)
}

func readsEmptyAsNull(c *counterexample.Case) bool {
	return c.Wrong() && variant{knobs: reference.Knobs{EmptyAsNull: true}}.predicts(c)
}

func refusesNull(c *counterexample.Case) bool { return refusesValid(c) && hasNullUserData(c) }

var digits = regexp.MustCompile(`\d+`)

// crashesOnHugeLength reports whether the program crashes on null user data, and its runtime reports
// 4294967295, or that plus a position. Only this number tells an unsigned length from a missing test for
// -1, since both crash on the same requests.
func crashesOnHugeLength(c *counterexample.Case) bool {
	if !hasNullUserData(c) || !crashes(c) {
		return false
	}
	for _, number := range digits.FindAllString(c.Got.Fault.Quote, -1) {
		n, _ := strconv.ParseInt(number, 10, 64)
		if position := n - math.MaxUint32; 0 <= position && position <= int64(len(c.Request.Metadata)) {
			return true
		}
	}
	return false
}

func refusesTail(c *counterexample.Case) bool {
	return refusesValid(c) && variant{knobs: reference.Knobs{AfterUserData: reference.TailRefused}}.predicts(c)
}

func failsWithoutLaterFields(c *counterexample.Case) bool {
	strict := variant{knobs: reference.Knobs{AfterUserData: reference.TailRequired}}
	return failsOnValid(c) && strict.predict(c.Request).Refusal != ""
}

// failsOnHighByte reports whether the program fails on a subscription in which the version, a count or a
// length has a byte of 0x80 or more. That includes accepting a false length such as 7f ff ff ff, from which
// signed bytes make -1.
func failsOnHighByte(c *counterexample.Case) bool {
	const highBits = 0x808080

	s, err := wire.ReadHead(c.Request.Metadata)
	if invalid, ok := errors.AsType[*wire.Error](err); ok {
		return hasSubscription(c) && invalid.Claim&highBits != 0
	}

	bits := int(s.Version) | len(s.Topics) | len(s.UserData)
	for _, name := range s.Topics {
		bits |= len(name)
	}
	return c.Wrong() && bits&highBits != 0
}
