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
		return nameWrongWidth(m)
	case isWholeNumber && m.Taken == withoutVersion && beginsTopics:
		return Named("version-not-read")
	}

	named := Named("misread-field")
	if m.ExtraNames != 0 {
		named.Title = "You take " + oneNameOff[m.ExtraNames] + " than there are topics"
		named.What = "The number after the version says how many names follow."
		named.Hint = "Return exactly that many."
		return named
	}

	named.Title = "You take " + subject(m) + " from the wrong bytes"
	named.What, named.Hint = fieldWords[m.Field].place, arithmeticOf(m)
	if m.InContent {
		named.What = text.Capitalize(subject(m)) + " must start right after its length, and have that many bytes."
	}
	return named
}

// arithmeticOf returns the sum that gives the place of what is misread, or "". A student who believes that
// the code follows the rule can check it against this sum. It is a fact about the format, since the
// answers do not show which line is wrong.
func arithmeticOf(m *misread.Misreading) string {
	// A slice takes an end, but a call such as Java's new String takes a length.
	mixesUpEnd := m.Taken.End == m.Correct.Len() || m.Taken.Len() == m.Correct.End

	switch {
	case m.InContent && m.Taken.Start == m.Correct.Start && mixesUpEnd:
		return "Do you need the length, or start + length?"
	case !m.InContent && (m.Field == misread.SecondName || m.Field == misread.ThirdName):
		return "Each name takes up 2 bytes plus its length."
	}
	return ""
}

// nameWrongWidth returns the mistake of a number that comes from too few or too many bytes. The words are
// about the value and not about the read: Go's b[6]<<8 | b[7] reads both bytes, and loses the first.
func nameWrongWidth(m *misread.Misreading) Mistake {
	amount := "few"
	if m.Taken.Len() > m.Correct.Len() {
		amount = "many"
	}

	named := Named("wrong-length-width")
	named.Title = fmt.Sprintf("Your value for %s comes from too %s bytes", subject(m), amount)
	named.What, named.Hint = fieldWords[m.Field].place, ""
	return named
}

// lacksVersion reports whether the program returns version 0 in place of another.
func lacksVersion(c *counterexample.Case) bool {
	want, got := c.Expected.Subscription, c.Got.Subscription
	return want != nil && got != nil && want.Version != 0 && got.Version == 0
}

// oneNameOff has the words for each value of Misreading.ExtraNames but 0.
var oneNameOff = map[int]string{+1: "one name more", -1: "one name fewer"}

const nextLengthPlace = "The length must come from the 2 bytes right after the name before it."

// fieldWords has the name of each field, and the place of its number. It does not say how to get there:
// a wrong step, a shadowed position and a mix-up of two variables can all give the same answers. The
// listing of the student's code shows which it is.
var fieldWords = map[misread.Field]struct{ name, place string }{
	misread.Version: {
		name:  "the version",
		place: "The version that you return must come from the first 2 bytes.",
	},
	misread.Count: {
		name:  "the number of topics",
		place: "The number must come from the 4 bytes right after the version.",
	},
	misread.FirstName: {
		name:  "the first name",
		place: "The length must come from the 2 bytes right after the number of topics.",
	},
	misread.SecondName: {name: "the second name", place: nextLengthPlace},
	misread.ThirdName:  {name: "the third name", place: nextLengthPlace},
	misread.UserData: {
		name:  "the user data",
		place: "The length must come from the 4 bytes right after the last name.",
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
	case m.IsPartial && m.Taken.Len() == 1 && m.Correct.Contains(m.Taken.Start):
		// A correct read includes this byte too, but gives it more weight.
		yours = fmt.Sprintf("in yours, byte %d counts least, and not byte %d", m.Taken.Start, m.Correct.End-1)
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
