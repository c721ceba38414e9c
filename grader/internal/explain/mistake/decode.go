package mistake

import (
	"strings"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// The headings of the exercise that explain the bytes.
const (
	bytesHeading    = "The bytes of a subscription"
	versionsHeading = "Versions"
	nullHeading     = "Null is not empty"
	badHeading      = "Bad bytes"
)

const countNamesUser = reference.CountPart | reference.NamePart | reference.UserPart

var decoderMistakes = []Mistake{
	{
		ID:     "metadata-as-text",
		Ops:    inDecode,
		Lesson: bytesHeading,
		Title:  "You read the bytes as text",
		What: "A subscription is not text. It is a row of fields, and before each name there is a " +
			"number that says how long the name is. The same byte can be a letter in one place " +
			"and part of a number in another. So you cannot find the names by searching or " +
			"splitting. Kafka starts at the first byte, reads a number, takes that many bytes, " +
			"and goes on right after them.",
		Hint: "Keep a position that starts at 0 and moves on with every field. In the example " +
			"with 13 bytes in the exercise, where does each field begin?",
		Variants: []reference.Knobs{{ReadsText: true}},
		Accepts:  acceptsAsText,
	},
	{
		ID:     "little-endian-lengths",
		Ops:    inDecode,
		Lesson: bytesHeading,
		Title:  "You read the bytes of a number in the wrong order",
		What: "Kafka writes the largest part of a number first. This is called big-endian. The " +
			"four bytes 00 00 00 01 mean 1, so one topic follows. If you read them from the " +
			"other end, you get 16,777,216 topics. Your program then looks for names that are " +
			"not there, and returns an error or a wrong answer.",
		Hint: "Most languages can read a number in both orders, and you have to say which one you " +
			"want. Which order does your code ask for?",
		Variants: []reference.Knobs{
			{LittleEndian: countNamesUser},
			{LittleEndian: countNamesUser | reference.VersionPart},
			{LittleEndian: reference.CountPart | reference.UserPart},
			{LittleEndian: reference.NamePart},
			{LittleEndian: reference.CountPart},
			{LittleEndian: reference.CountPart | reference.NamePart},
			{LittleEndian: reference.UserPart},
			{LittleEndian: reference.VersionPart},
			{LittleEndian: reference.NamePart | reference.UserPart},
			{LittleEndian: reference.NamePart | reference.VersionPart},
		},
	},
	{
		ID:     "unsigned-lengths",
		Ops:    inDecode,
		Lesson: nullHeading,
		Title:  "You read a negative length as a huge number",
		What: "A length can be negative. The bytes ff ff ff ff are the number -1. As the length " +
			"of the user data, that means null: there is no user data. If your type of number " +
			"has no minus sign, the same bytes become 4,294,967,295. No message is that long, " +
			"so your program returns an error, or takes all the bytes that are left.",
		Hint: "Look at the variable in which you keep the length. What is its type, and can it " +
			"hold -1?",
		Variants: []reference.Knobs{
			{Unsigned: reference.UnsignedToRest},
			{Unsigned: reference.UnsignedError},
		},
		Needs: func(c *evidence.Case) bool {
			return hasNullUserData(c) && c.Got.Subscription != nil && c.Got.Subscription.UserData != nil
		},
	},
	{
		ID:        "null-user-data-refused",
		Ops:       inDecode,
		OnlyFails: true,
		Lesson:    nullHeading,
		Title:     "You return an error if there is no user data",
		What: "The length of the user data can be -1. It is written as ff ff ff ff, and it means " +
			"null: there is no user data. This is not a mistake of the member, and many members " +
			"do it. So your answer has null there, and no error. It can happen in two ways: " +
			"your code refuses every negative length, or it reads -1 as a huge number.",
		Hint: "Follow the bytes ff ff ff ff through your code. Which number do you get, and what " +
			"do you do with it?",
		Variants: []reference.Knobs{{Unsigned: reference.UnsignedError}},
		Needs:    func(c *evidence.Case) bool { return hasNullUserData(c) && c.Got.Refusal != "" },
	},
	{
		ID:     "null-user-data-crash",
		Ops:    inDecode,
		Lesson: nullHeading,
		Title:  "Your program crashes if the user data is null",
		What: "The length of the user data can be -1, written as ff ff ff ff. It means null, so " +
			"there are no bytes to read. If your type of number has no minus sign, you get " +
			"4294967295 in place of -1. Many members send no user data, so a leader has to " +
			"expect this, also when it only wants the topics.",
		Hint: "Follow the bytes ff ff ff ff through your code. Which number do you get, and what " +
			"do you do with it?",
	},
	{
		ID:     "unsigned-name-length",
		Ops:    inDecode,
		Lesson: badHeading,
		Title:  "You read the length of a name without its sign",
		What: "The length of a name has 2 bytes, and it can be negative. The bytes 80 00 are the " +
			"number -32768. No name has such a length, so Kafka returns an error. If your type " +
			"of number has no minus sign, you get 32768 instead. Your program then takes that " +
			"many bytes as the name, if there are so many.",
		Hint: "Look at the variable in which you keep the length of a name. What is its type, and " +
			"can it hold -1?",
		Variants: []reference.Knobs{{NameLengthUnsigned: true}},
	},
	{
		ID:     "wrong-length-width",
		Ops:    inDecode,
		Lesson: bytesHeading,
		Title:  "You read a number with the wrong size",
		What: "Each number in a subscription has a fixed size. The version has 2 bytes, the " +
			"number of topics has 4, the length of a name has 2, and the length of the user " +
			"data has 4. If you read one of them with another size, the next field starts at " +
			"the wrong place. Then everything after it is wrong, too.",
		Hint: "Go through your code from top to bottom and compare each number with the table in " +
			"the exercise. Which one has another size there?",
		Variants: []reference.Knobs{
			{CountWidth: 2},
			{NameLengthWidth: 4},
			{UserDataLengthWidth: 2},
			{CountWidth: 2, UserDataLengthWidth: 2},
			{CountWidth: 1},
			{NameLengthWidth: 1},
			{UserDataLengthWidth: 1},
			{VersionWidth: 4},
			{VersionWidth: 1},
			{CountWidth: 2, NameLengthWidth: 4},
			{NameLengthWidth: 4, UserDataLengthWidth: 2},
		},
		// A program that goes on after an error can answer invalid bytes in the same way.
		Needs: func(c *evidence.Case) bool { return c.Expected.Subscription != nil && c.Wrong() },
	},
	{
		ID:     "version-not-read",
		Ops:    inDecode,
		Lesson: versionsHeading,
		Title:  "You start to read the topics too early",
		What: "The first two bytes of a subscription are its version. The number of topics comes " +
			"after them, at byte 2. If you look for it at byte 0, you read the version and half " +
			"of the next number together. Take 00 00 00 00 00 01: the version is 0 and there is " +
			"one topic. Read from byte 0, it looks as if there were no topics.",
		Hint: "Read the version first. At which byte is your program when it reads the number of " +
			"topics?",
		Variants: []reference.Knobs{{SkipsVersion: true}},
	},
	{
		ID:        "newer-version-refused",
		Ops:       inDecode,
		OnlyFails: true,
		Lesson:    versionsHeading,
		Title:     "You return an error for newer versions",
		What: "New versions of this format only add fields at the end. The version, the topics " +
			"and the user data are always in the same place. So Kafka reads a version that it " +
			"does not know in the same way as the others. That is how old and new programs can " +
			"work in one group. If the leader refuses a newer member, the whole group has to " +
			"wait.",
		Hint: "All the fields that you need are the same in version 0 and in version 9. Where " +
			"does your code treat them in different ways?",
		Example:  "What happens if the version is 9?",
		Variants: []reference.Knobs{{RefuseFrom: 1}, {RefuseFrom: 4}, {RefuseFrom: 2}, {RefuseFrom: 3}},
	},
	{
		ID:        "trailing-bytes-refused",
		Ops:       inDecode,
		OnlyFails: true,
		Lesson:    versionsHeading,
		Title:     "You return an error if more bytes follow the user data",
		What: "Newer members send more fields after the user data, for example the partitions " +
			"that they had before. Future versions will add others. You do not need any of " +
			"them. Kafka does not look at bytes that it does not need, and your program should " +
			"not do that either. If it returns an error, these members cannot join the group.",
		Hint: "Once you have the user data, your work is done. What does your program do with the " +
			"bytes that are left?",
		Example:  "What happens if more bytes follow the user data?",
		Variants: []reference.Knobs{{AfterUserData: reference.TailRefused}},
	},
	{
		ID:        "missing-tail-refused",
		Ops:       inDecode,
		OnlyFails: true,
		Lesson:    versionsHeading,
		Title:     "You expect more fields after the user data",
		What: "From version 1 on, there can be more fields after the user data. But some real " +
			"programs say that they use version 1 and still stop there. The clients kafka-go " +
			"and kafkajs have done that. So the rule in this exercise is simple: do not look at " +
			"anything after the user data, whatever the version is. If you ask for more, these " +
			"members cannot join the group.",
		Hint: "When you have the user data, you have all that you need. What does your program " +
			"try to read after it?",
		Variants: []reference.Knobs{
			{AfterUserData: reference.TailRequired},
			{AfterUserData: reference.OwnedRequired},
		},
	},
	{
		ID:     "null-user-data-as-empty",
		Ops:    inDecode,
		Lesson: nullHeading,
		Title:  "You return empty user data instead of null",
		What: "User data can be there and be empty, or it can be missing. These are two different " +
			"things. The length 0 means that it is empty. The length -1 means that there is " +
			"none, and then the answer is null. Some programs need to know the difference, so " +
			"Kafka keeps it, and your program has to keep it, too.",
		Hint: "Take a subscription in which the length is -1 and follow it through your code. " +
			"What is in your variable for the user data at the end?",
		Example:  "What is the user data if its length is -1?",
		Variants: []reference.Knobs{{NullAsEmpty: true}},
	},
	{
		ID:     "empty-user-data-as-null",
		Ops:    inDecode,
		Lesson: nullHeading,
		Title:  "You return null instead of empty user data",
		What: "User data can be there and be empty, or it can be missing. These are two different " +
			"things. The length 0 means that it is there and has no bytes, so the answer is " +
			"empty. Only the length -1 means null. Many clients always send the length 0, so " +
			"you will see this often.",
		Hint: "In some languages, an empty value counts as no value, or is copied as null. Does " +
			"your code turn an empty value into null?",
		Example:  "What is the user data if its length is 0?",
		Variants: []reference.Knobs{{EmptyAsNull: true}},
	},
	{
		ID:     "user-data-ignored",
		Ops:    inDecode,
		Lesson: bytesHeading,
		Title:  "You never return the user data",
		What: "After the topics comes the user data: first its length, in 4 bytes, and then that " +
			"many bytes. It is extra data for the leader, and it is part of your answer. In " +
			"your answer it is always null or empty, whatever the member sent. Null is " +
			"right only if the length is -1.",
		Hint: "User data is read like a name: first the length, then the bytes. Does your code " +
			"read them, and how many of them arrive in what you return?",
		Variants: []reference.Knobs{
			{NoUserData: reference.StopsBefore},
			{NoUserData: reference.ReadButDropped},
			{NoUserData: reference.AlwaysEmpty},
			{NoUserData: reference.ReadButEmptied},
		},
	},
	{
		ID:     "first-topic-only",
		Ops:    inDecode,
		Lesson: bytesHeading,
		Title:  "You read only one topic",
		What: "After the version there is a number that says how many topics follow. There can be " +
			"none, one or many. Your answer needs all of them, in the same order. If your " +
			"program stops after the first one, it may also look for the user data in the " +
			"middle of the next name, and then that is wrong as well.",
		Hint: "Find the part of your code that reads one name. How often does it run if the " +
			"number of topics is 3?",
		Example: "What do the bytes of a subscription to two topics look like?",
		Variants: []reference.Knobs{
			{FirstTopic: reference.OneThenOn},
			{FirstTopic: reference.OneAlways},
		},
	},
	{
		ID:     "last-topic-only",
		Ops:    inDecode,
		Lesson: bytesHeading,
		Title:  "You return only the last topic",
		What: "After the version there is a number that says how many topics follow. Your answer " +
			"needs all of them, in the same order. Your program reads them all, but only the " +
			"last one is in its answer. Often the reason is that each new name takes the place " +
			"of the one before it.",
		Hint: "Look at the line that stores a name. What happens there to the names that you had " +
			"before?",
		Variants: []reference.Knobs{{FirstTopic: reference.LastKept}},
	},
	{
		ID:     "length-in-characters",
		Ops:    inDecode,
		Lesson: bytesHeading,
		Title:  "You count characters instead of bytes",
		What: "The length before a name is a number of bytes, not of characters. For English " +
			"letters this makes no difference. But é takes two bytes, and many Asian characters " +
			"take three. Kafka first takes the right number of bytes and then turns them into " +
			"text. If you do it the other way round, your names are too long, or the next field " +
			"starts at the wrong place.",
		Hint: "When does your program turn the bytes into text: before or after it cuts out the " +
			"name?",
		Example: "How long is the name é in bytes?",
		Variants: []reference.Knobs{
			{NameLength: reference.CharsTaken},
			{NameLength: reference.CharsMixed},
			{NameLength: reference.CharsWhole},
		},
	},
	{
		ID:     "bad-bytes-accepted",
		Ops:    inDecode,
		Lesson: badHeading,
		Title:  "You accept some invalid bytes",
		What: "Sometimes the bytes make no sense. They end too early, or a number is negative or " +
			"too large. Then nobody can know what the member wants, so Kafka returns an error. " +
			"Your program must do the same. Otherwise the group would share its partitions by a " +
			"guess. Be careful: some languages hand you fewer bytes than you asked for and do " +
			"not complain.",
		Hint: "Read the bytes of this example one by one, as your code does. Where should it " +
			"notice that something is wrong, and return an error?",
		Example:  "What happens if the bytes end in the middle of a name?",
		Variants: []reference.Knobs{{InvalidBytes: reference.InvalidClamped}},
		Accepts: func(c *evidence.Case, _ group.Answer, _ predicate) bool {
			return isInvalid(c) && !crashes(c)
		},
		Needs: func(c *evidence.Case) bool { return isInvalid(c) && hasWrongResult(c) },
	},
	{
		ID:        "bad-bytes-crash",
		Ops:       inDecode,
		OnlyFails: true,
		Lesson:    badHeading,
		Title:     "Your program crashes on invalid bytes",
		What: "Sometimes the bytes make no sense. They end too early, or a length is negative or " +
			"too large. A leader has to survive that: one bad member must not stop the whole " +
			"group. Kafka returns an error for this request and goes on with the next one. " +
			"Programs often crash here because they read bytes that are not there.",
		Hint: "Before you read a field, you have to know that there are enough bytes left. Which " +
			"of your fields has no such check?",
		Variants: []reference.Knobs{{InvalidBytes: reference.InvalidCrashes}},
		// Programs crash on some invalid bytes, and not all on the same ones.
		Accepts: func(c *evidence.Case, _ group.Answer, othersExplain predicate) bool {
			return isInvalid(c) && (crashes(c) || othersExplain(c))
		},
		Needs: func(c *evidence.Case) bool { return isInvalid(c) && crashes(c) },
	},
}

func hasNullUserData(c *evidence.Case) bool {
	return c.Expected.Subscription != nil && c.Expected.Subscription.UserData == nil
}

// acceptsAsText accepts any version and user data, any way to split the text into
// names, and any answer to invalid bytes: what a program makes of them as text depends
// on its language. A version that is a text or a huge number even has the wrong form.
func acceptsAsText(c *evidence.Case, predicted group.Answer, _ predicate) bool {
	if predicted.Subscription != nil && c.Got.Subscription != nil {
		letters := func(s *group.Subscription) string {
			return strings.Join(reference.NamesIn(strings.Join(s.Topics, "")), "")
		}
		return letters(predicted.Subscription) == letters(c.Got.Subscription)
	}
	return isInvalid(c) && c.Got.Fault == nil || c.Got.HasFault(group.Malformed)
}
