package mistake

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode/utf8"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake/misread"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// This file gives a name and words to what package misread has measured.

// A Hurrier is a Session that can run its program with a short timeout.
type Hurrier interface {
	// Hurried returns a new session with that timeout, and with a time limit of its own.
	Hurried() Session
}

// withMisreading returns a decoder's findings, preceded by the first field that it takes from the wrong
// bytes, if there is one. One bug counts once, so that field replaces any finding that explains its case.
func withMisreading(ctx context.Context, program Session, cases counterexample.Cases, findings []Finding) []Finding {
	// With these mistakes, a field has no fixed place to measure.
	hasNoPlaces := func(f Finding) bool { return f.ID == OldValues || f.ID == "metadata-as-text" }
	if !slices.ContainsFunc(cases.Wrong(), not(isInvalid)) || slices.ContainsFunc(findings, hasNoPlaces) {
		return findings
	}

	// A count from the wrong bytes can be in the millions, so timeouts are to be expected.
	if hurrier, ok := program.(Hurrier); ok {
		program = hurrier.Hurried()
		defer program.Close()
	}
	m := misread.Find(ctx, program)
	if m == nil {
		return findings
	}

	found := Finding{
		Mistake:    nameMisreading(m, cases),
		Shows:      func(c *counterexample.Case) bool { return couldCause(m, c) },
		Case:       m.Case,
		Detail:     describeLength(m),
		Misreading: m,
	}

	// A misreading that needs a rare case cannot stand for a mistake that shows in ordinary ones too.
	explainsCase := func(f Finding) bool { return f.ID == found.ID || f.Shows(m.Case) }
	shown := m.Case.Expected.Subscription
	isRare := needsTwoBytes(m.Field, shown) || hasAccent(shown)
	if isRare && slices.ContainsFunc(findings, explainsCase) {
		return findings
	}
	return append([]Finding{found}, slices.DeleteFunc(findings, explainsCase)...)
}

// couldCause reports whether a misreading could be the cause of the wrong answer in c.
func couldCause(m *misread.Misreading, c *counterexample.Case) bool {
	shown, want, got := m.Case.Expected.Subscription, c.Expected.Subscription, c.Got.Subscription

	switch {
	// The case has a large number or an accent only if the field is read correctly without.
	case want == nil, needsTwoBytes(m.Field, shown) && !needsTwoBytes(m.Field, want),
		hasAccent(shown) && !hasAccent(want):
		return false
	case got == nil:
		// A decoder that does not look for the length of the user data yet may rely on a first topic.
		return len(want.Topics) > 0 || m.Field == misread.UserData && !m.InContent
	case m.Field == misread.Version:
		return got.Version != want.Version
	case m.Field == misread.UserData:
		return slices.Equal(got.Topics, want.Topics) && !bytes.Equal(got.UserData, want.UserData)
	}
	return !slices.Equal(got.Topics, want.Topics)
}

func needsTwoBytes(field misread.Field, s *group.Subscription) bool {
	n, _ := field.Number(s)
	return n > math.MaxUint8
}

// hasAccent reports whether a name has a character of several bytes.
func hasAccent(s *group.Subscription) bool {
	names := strings.Join(s.Topics, "")
	return utf8.RuneCountInString(names) < len(names)
}

// nameMisreading returns the mistake that fits a misreading most closely. cases has the program's answers.
func nameMisreading(m *misread.Misreading, cases counterexample.Cases) Mistake {
	const versionWidth = 2

	isWholeNumber := !m.InContent && !m.IsPartial
	withoutVersion := misread.Span{Start: m.Correct.Start - versionWidth, End: m.Correct.End - versionWidth}
	beginsTopics := m.Field == misread.Count || m.Field == misread.FirstName && slices.ContainsFunc(cases, lacksVersion)
	overlaps := m.Taken.Start < m.Correct.End && m.Correct.Start < m.Taken.End

	switch {
	case m.IsLittleEndian:
		return Named("little-endian-lengths")
	case hasAccent(m.Case.Expected.Subscription):
		return Named("length-in-characters")
	case isWholeNumber && overlaps && m.Taken.Len() != m.Correct.Len():
		return Named("wrong-length-width")
	case isWholeNumber && m.Taken == withoutVersion && beginsTopics:
		return Named("version-not-read")
	}

	named := Named("misread-field")
	if m.ExtraNames != 0 {
		named.Title = "You take " + oneNameOff[m.ExtraNames] + " than there are topics"
		named.What = "The number after the version says how many names follow."
		named.Hint = "Read and return exactly that many."
		named.Symptom = true // The loop may be wrong, or the list, so the student needs to see the code.
		return named
	}

	named.Title = "You take " + subject(m) + " from the wrong bytes"
	named.What, named.Hint = fieldWords[m.Field].place, fieldWords[m.Field].hint
	if m.InContent {
		named.What = text.Capitalize(subject(m)) + " starts right after its length."
		named.Hint = "Read the length, and take that many bytes: the end is the start plus the length."
		if m.Taken.Len() == m.Correct.Len() {
			named.Hint = "Your size is correct. Start at the position at which the length ends."
		}
	}
	return named
}

// lacksVersion reports whether the program returns version 0 in place of another.
func lacksVersion(c *counterexample.Case) bool {
	want, got := c.Expected.Subscription, c.Got.Subscription
	return want != nil && got != nil && want.Version != 0 && got.Version == 0
}

// oneNameOff has the words for each value of Misreading.ExtraNames but 0.
var oneNameOff = map[int]string{+1: "one name more", -1: "one name fewer"}

// A wrong start and a wrong size can give the same answers, so each piece of advice covers both.
const (
	nextLengthPlace = "Each further length has 2 bytes, and comes right after the name before it."
	nextLengthHint  = "For each name, move on by 2 bytes plus its length, no more and no less."
)

// fieldWords has the name of each field, the place of its number, and the advice on reading that number.
var fieldWords = map[misread.Field]struct{ name, place, hint string }{
	misread.Version: {
		name:  "the version",
		place: "The version comes first, and positions count from 0.",
		hint:  "Read it as an int16 (2 bytes) at position 0.",
	},
	misread.Count: {
		name:  "the number of topics",
		place: "This number comes right after the 2 bytes of the version.",
		hint:  "Read it as a big-endian int32 (4 bytes) at position 2.",
	},
	misread.FirstName: {
		name:  "the first name",
		place: "This length comes after the version (2 bytes) and the number of topics (4).",
		hint:  "Move past each of them once, then read an int16 (2 bytes), and then the name.",
	},
	misread.SecondName: {name: "the second name", place: nextLengthPlace, hint: nextLengthHint},
	misread.ThirdName:  {name: "the third name", place: nextLengthPlace, hint: nextLengthHint},
	misread.UserData: {
		name:  "the user data",
		place: "This length comes right after the last name, wherever that ends.",
		hint:  "Read it from there as an int32 (4 bytes), and the data right after it.",
	},
}

// subject returns the words for what is misread, such as "the length of the first name".
func subject(m *misread.Misreading) string {
	if m.Field >= misread.FirstName && !m.InContent {
		return "the length of " + fieldWords[m.Field].name
	}
	return fieldWords[m.Field].name
}

// DescribeMisreading returns a clause that names the field, its correct bytes and those that the program
// takes. It says where a value comes from, and not what the program reads: an int32 that is cut down to
// an int16 comes from only two of its bytes.
func DescribeMisreading(m *misread.Misreading) string {
	yours := "yours comes from " + describeSpan(m.Taken)
	switch {
	case m.ExtraNames != 0:
		yours = "you take " + oneNameOff[m.ExtraNames] + " than it says"
	case m.IsLittleEndian && m.Taken == m.Correct:
		yours = "you read them from right to left"
	case m.IsLittleEndian:
		yours = fmt.Sprintf("you read a number from right to left, down to byte %d", m.Taken.Start)
	case m.IsPartial && m.Taken.Len() == 1:
		yours = "you read a number that includes " + describeSpan(m.Taken)
	case m.IsPartial:
		yours = fmt.Sprintf("you read a number that ends at byte %d", m.Taken.End-1)
	case m.Taken.Len() <= 0:
		yours = fmt.Sprintf("yours starts at position %d and ends at position %d", m.Taken.Start, m.Taken.End)
	}
	return fmt.Sprintf("%s is in %s, but %s", subject(m), describeSpan(m.Correct), yours)
}

// describeSpan names the first and the last byte of a span, as the exercise does.
func describeSpan(s misread.Span) string {
	if s.Len() == 1 {
		return fmt.Sprint("byte ", s.Start)
	}
	return fmt.Sprintf("bytes %d to %d", s.Start, s.End-1)
}

// describeLength returns a sentence on how a program misuses the length of a content, or "".
func describeLength(m *misread.Misreading) string {
	excess := m.Taken.Len() - m.Correct.Len()
	switch {
	case m.IgnoresLength:
		return "You take the same bytes whatever the length says."
	case !m.InContent, excess == 0, m.Taken.Len() <= 0:
		return ""
	case excess > 0:
		return "You take " + text.Count(excess, "byte") + " too many."
	}
	return "You take " + text.Count(-excess, "byte") + " too few."
}
