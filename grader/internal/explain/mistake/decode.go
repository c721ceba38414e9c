package mistake

import (
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

var decoderMistakes = []Mistake{
	{
		ID:         "metadata-as-text",
		Ops:        inDecode,
		Title:      "You read the bytes as text",
		What:       "A subscription is a row of fields. Before each name, a number says how many bytes it has.",
		Hint:       "Read each length, and then that many bytes.",
		ShowsTitle: hasWrongNames,
		Variants:   []reference.Knobs{{ReadsText: true}},
		Accepts:    acceptsAsText,
		Needs:      returnsOtherLetters,
	},
	{
		ID:       "little-endian-lengths",
		Ops:      inDecode,
		Title:    "You read the bytes of a number in the wrong order",
		What:     "All numbers are big-endian: the first byte counts most.",
		Hint:     "Read every number as big-endian.",
		Variants: []reference.Knobs{{LittleEndian: true}},
	},
	{
		ID:    "unsigned-lengths",
		Ops:   inDecode,
		Title: "You read a negative length as a huge number, or do not treat -1 as null",
		What:  "All numbers are signed: ff ff ff ff is -1, and that length means null.",
		Hint:  "Check that the length of the user data keeps its sign, and that -1 then gives null.",
		Variants: []reference.Knobs{
			{Unsigned: reference.UnsignedToRest},
			{Unsigned: reference.UnsignedError},
		},
		Needs: func(c *counterexample.Case) bool {
			return hasNullUserData(c) && c.Got.Subscription != nil && c.Got.Subscription.UserData != nil
		},
	},
	{
		ID:         "null-user-data-refused",
		Ops:        inDecode,
		OnlyFails:  true,
		ManyCauses: true,
		Title:      "You return an error if there is no user data",
		What:       "The length ff ff ff ff is -1. It is valid, and means that the user data is null.",
		Hint:       "Check which number you get for this length, and what you do if it is -1.",
		Variants:   []reference.Knobs{{Unsigned: reference.UnsignedError}},
		Needs:      refusesNull,
	},
	{
		ID:    "signed-byte",
		Ops:   inDecode,
		Title: "You read a byte inside a number with a sign",
		What:  "Only the first byte of a number has a sign. In the others, 80 to ff mean 128 to 255.",
		Hint:  "Take those bytes without a sign, as (b & 0xff) does in Java, before you combine them.",
	},
	{
		ID:    "wrong-length-width",
		Ops:   inDecode,
		Title: "One of your numbers comes from too few or too many bytes",
		What: "The version has 2 bytes, the number of topics 4, the length of a name 2, and the length " +
			"of the user data 4.",
		Hint:     "Exactly those bytes must count.",
		Variants: []reference.Knobs{{ShortCount: true}},
		// Require a wrong answer to valid bytes. For invalid bytes, a program that merely ignores an
		// error can give the same answers as this mistake.
		Needs: func(c *counterexample.Case) bool { return c.Expected.Subscription != nil && c.Wrong() },
	},
	{
		ID:       "version-not-read",
		Ops:      inDecode,
		Title:    "You start to read the topics too early",
		What:     "Bytes 0 and 1 are the version.",
		Hint:     "The number of topics starts at byte 2, and the first length at byte 6.",
		Variants: []reference.Knobs{{SkipsVersion: true}},
	},
	{
		// A report has more exact words, which name the field: see nameMisreading.
		ID:    "misread-field",
		Ops:   inDecode,
		Title: "You take a field from the wrong bytes",
		What:  "Each field starts right after the one before it, and a length says how many bytes follow.",
		Hint:  "Take each value from the bytes of its own field.",
	},
	{
		ID:        "newer-version-refused",
		Ops:       inDecode,
		OnlyFails: true,
		Title:     "You return an error for newer versions",
		What:      "Newer versions only add fields at the end, so all versions are read alike.",
		Hint:      "Accept every version from 0 up.",
		Example:   "What happens if the version is 9?",
		Variants:  []reference.Knobs{{RefuseFrom: 1}, {RefuseFrom: 4}, {RefuseFrom: 2}, {RefuseFrom: 3}},
	},
	{
		ID:         "trailing-bytes-refused",
		Ops:        inDecode,
		OnlyFails:  true,
		ManyCauses: true,
		Title:      "You return an error if more bytes follow the user data",
		What:       "More fields may follow the user data, in any version. You need none of them.",
		Hint:       "Check what your code does if bytes are left after the user data.",
		Example:    "What happens if more bytes follow the user data?",
		Variants:   []reference.Knobs{{AfterUserData: reference.TailRefused}},
	},
	{
		ID:        "missing-tail-refused",
		Ops:       inDecode,
		OnlyFails: true,
		Title:     "You expect more fields after the user data",
		What:      "Some real clients stop after the user data, whatever their version is.",
		Hint:      "Return as soon as you have the user data.",
		Variants: []reference.Knobs{
			{AfterUserData: reference.TailRequired},
			{AfterUserData: reference.OwnedRequired},
		},
	},
	{
		ID:         "null-user-data-as-empty",
		Ops:        inDecode,
		ManyCauses: true,
		Title:      "You return empty user data instead of null",
		What:       "The length -1 means null. Only the length 0 means empty.",
		Hint:       "Check which number you get for this length, and which user data you then return.",
		Example:    "What is the user data if its length is -1?",
		Variants:   []reference.Knobs{{NullAsEmpty: true}},
	},
	{
		ID:         "empty-user-data-as-null",
		Ops:        inDecode,
		ManyCauses: true,
		Title:      "You return null instead of empty user data",
		What:       "The length 0 means empty: there is user data, with 0 bytes. Only -1 means null.",
		Hint:       "Check which number you get for this length, and which user data you then return.",
		Example:    "What is the user data if its length is 0?",
		Variants:   []reference.Knobs{{EmptyAsNull: true}},
	},
	{
		ID:         "user-data-ignored",
		Ops:        inDecode,
		ManyCauses: true,
		Title:      "You never return the user data",
		What:       "After the topics come the length of the user data, in 4 bytes, and that many bytes.",
		Hint:       "Those bytes must get into your result. Only the length -1 means null.",
		ShowsTitle: hasUserData,
		Variants: []reference.Knobs{
			{NoUserData: reference.StopsBefore},
			{NoUserData: reference.ReadButDropped},
			{NoUserData: reference.AlwaysEmpty},
			{NoUserData: reference.ReadButEmptied},
		},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{NoUserData: reference.StopsBefore},
			Does:  "ignores the user data",
		},
	},
	{
		ID:         "first-topic-only",
		Ops:        inDecode,
		ManyCauses: true,
		Title:      "You read only one topic",
		What:       "The number after the version says how many names follow.",
		Hint:       "Check how many names you read, and that all of them get into your result.",
		Example:    "What do the bytes of a subscription to two topics look like?",
		ShowsTitle: listsSeveralTopics,
		Variants: []reference.Knobs{
			{FirstTopic: reference.OneThenOn},
			{FirstTopic: reference.OneAlways},
		},
		// Unlike the variants, this program does not go on to refuse the bytes after the first name. So it
		// passes a scenario that has several topics, but checks only the version.
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{
				FirstTopic:   reference.OneAlways,
				NoUserData:   reference.StopsBefore,
				InvalidBytes: reference.InvalidClamped,
			},
			Does: "reads exactly one topic",
		},
	},
	{
		ID:         "last-topic-only",
		Ops:        inDecode,
		ManyCauses: true,
		Title:      "You return only the last topic",
		What:       "Your answer needs all names, in the order of the bytes.",
		Hint:       "Check where your list of names begins, and how each name gets into it.",
		Variants:   []reference.Knobs{{FirstTopic: reference.LastKept}},
	},
	{
		ID:         "length-in-characters",
		Ops:        inDecode,
		ManyCauses: true,
		Title:      "You count characters instead of bytes",
		What:       "The length of a name counts bytes, and a character can have several.",
		Hint:       "Check what you count, both where you cut out a name and where you move on.",
		Example:    "How long is the name é in bytes?",
		Variants: []reference.Knobs{
			{NameLength: reference.CharsTaken},
			{NameLength: reference.CharsMixed},
			{NameLength: reference.CharsWhole},
		},
	},
	{
		ID:       "bad-bytes-accepted",
		Symptom:  true,
		Ops:      inDecode,
		Title:    "You accept some invalid bytes",
		What:     "Bytes that end too early, or have a negative version, count or name length, must be refused.",
		Example:  "What happens if the bytes end in the middle of a name?",
		Variants: []reference.Knobs{{InvalidBytes: reference.InvalidClamped}},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{InvalidBytes: reference.InvalidClamped},
			Does:  "accepts invalid bytes",
		},
		Accepts: func(c *counterexample.Case, _ group.Answer) bool {
			return isInvalid(c) && !c.Got.IsLost()
		},
		Needs: func(c *counterexample.Case) bool { return isInvalid(c) && hasWrongResult(c) },
	},
	{
		ID:        "bad-bytes-crash",
		Symptom:   true,
		Ops:       inDecode,
		OnlyFails: true,
		Title:     "Your program crashes on invalid bytes",
		What:      "One bad member must not stop the leader.",
		Variants:  []reference.Knobs{{InvalidBytes: reference.InvalidCrashes}},
		// Programs differ in which invalid bytes make them crash, so accept both a crash and a
		// correct refusal.
		Accepts: func(c *counterexample.Case, _ group.Answer) bool {
			return isInvalid(c) && (crashes(c) || !c.Wrong())
		},
		Needs: func(c *counterexample.Case) bool { return isInvalid(c) && crashes(c) },
	},
}

func hasNullUserData(c *counterexample.Case) bool {
	return c.Expected.Subscription != nil && c.Expected.Subscription.UserData == nil
}

// hasWrongNames reports whether the program decodes valid bytes to topic names that differ from
// Kafka's.
func hasWrongNames(c *counterexample.Case) bool {
	want, got := c.Expected.Subscription, c.Got.Subscription
	return want != nil && got != nil && len(got.Topics) > 0 && !slices.Equal(got.Topics, want.Topics)
}

// returnsOtherLetters is the evidence for reading text: the topics have letters, and not just those of the
// names. Without it, a program would fit that answers only if no other byte looks like a letter.
func returnsOtherLetters(c *counterexample.Case) bool {
	if !hasWrongNames(c) {
		return false
	}
	got := letters(c.Got.Subscription)
	return got != "" && got != letters(c.Expected.Subscription)
}

// letters returns the characters of all topics that Kafka allows in a name.
func letters(s *group.Subscription) string {
	return strings.Join(reference.NamesIn(strings.Join(s.Topics, "")), "")
}

// acceptsAsText is the Accepts function for a program that reads the bytes as text. The result of
// doing so depends on the language, so it accepts any version, any user data, any split of the text
// into names, and any answer to invalid bytes. It also accepts a malformed answer, since the version
// may come out as a string or a huge number.
func acceptsAsText(c *counterexample.Case, predicted group.Answer) bool {
	if predicted.Subscription != nil && c.Got.Subscription != nil {
		return letters(predicted.Subscription) == letters(c.Got.Subscription)
	}
	return isInvalid(c) && c.Got.Fault == nil || c.Got.HasFault(group.Malformed)
}
