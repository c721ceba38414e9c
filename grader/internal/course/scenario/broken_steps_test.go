package scenario

// steps returns a file with one scenario of these lines.
func steps(lines string) string { return "Feature: f\n  Scenario: a\n" + lines + "\n" }

const (
	assigns    = "When the leader assigns the partitions\n"
	decodes    = "When the subscription is decoded\n"
	oneMember  = "Given topic \"t\" has 3 partitions\nAnd member \"m\" subscribes to \"t\"\n"
	validBytes = "Given the bytes \"00 00 00 00 00 00 ff ff ff ff\"\n"
)

var brokenScenarios = []brokenFile{
	{"misspelled step", steps("Given topic \"t\" has 3 partitons <<\n" + assigns + "Then the assignment is empty")},
	{"two misspelled steps", steps("Given topic \"t\" has 3 partitons <<\nAnd member \"m\" subscribe to \"t\"\n" + assigns + "Then every member is in the answer")},
	{"misspelled Then step", steps(oneMember + assigns + "Then member \"m\" own partitions 0-2 of \"t\" <<")},
	{"unknown step", steps("Given the coordinator of the group has moved <<\n" + assigns)},
	{"a text below a step that needs none", steps("Given the group has no members <<\n\"\"\"\nx\n\"\"\"\n" + assigns + "Then the assignment is empty")},
	{"unknown step in a Background", "Feature: f\n  Background:\n    Given the moon <<\n...\n"},
	{"no steps", "Feature: f\n  Scenario: a <<\n...\n"},
	{"no steps but those of the Background", "Feature: f\n  Background:\n    Given the group has no members\n  Scenario: a <<\n"},
	{"no When step", "Feature: f\n  Scenario: a <<\n" + oneMember},
	{"no When step, but a Then step", steps(oneMember + "Then every member is in the answer <<")},
	{"no Then step", "Feature: f\n  Scenario: a <<\n" + oneMember + assigns},
	{"no Then step in an outline", "Feature: f\n  Scenario Outline: a\n    Given topic \"<t>\" has 2 partitions\n" + assigns + "    Examples:\n      | t |\n      | a | <<\n"},
	{"Then step before the When step", steps(oneMember + "Then every member is in the answer <<\n" + assigns)},
	{"two When steps", steps(oneMember + assigns + assigns[:len(assigns)-1] + " <<\nThen every member is in the answer")},
	{"Then step that does not fit the When step", steps(validBytes + decodes + "Then every member is in the answer <<")},
	{"decoding without bytes", steps("When the subscription is decoded <<\nThen the bytes are refused")},
	{"assigning members that send bytes", steps("Given member \"m\" sends\n\"\"\"\n00\n\"\"\"\nWhen the leader assigns the partitions <<\nThen every member is in the answer")},
	{"reading members that subscribe", steps(oneMember + "When the leader reads the bytes and assigns the partitions <<\nThen every member is in the answer")},
	{"two scenarios with one name", "Feature: f\n...\n  Scenario: sound <<\n" + oneMember + assigns + "Then every member is in the answer"},
	{"two scenarios with one name, one in a Rule", "Feature: f\n...\n  Rule: r\n  Scenario: sound <<\n" + oneMember + assigns + "Then every member is in the answer"},
	{"two rows of an outline with one name", "Feature: f\n  Scenario Outline: a\n    Given topic \"<t>\" has 2 partitions\nAnd member \"m\" subscribes to nothing\n" + assigns + "Then every member is in the answer\n    Examples:\n      | t |\n      | a |\n      | b | <<\n"},
	{"a row of an outline with the name of a scenario", "Feature: f\n...\n  Scenario Outline: <t>\n    Given topic \"<t>\" has 2 partitions\nAnd member \"m\" subscribes to nothing\n" + assigns + "Then every member is in the answer\n    Examples:\n      | t |\n      | a |\n      | sound | <<\n"},
	{"a member twice", steps(oneMember + "And member \"m\" subscribes to nothing <<\n" + assigns + "Then every member is in the answer")},
	{"a topic twice", steps(oneMember + "And topic \"t\" has 2 partitions <<\n" + assigns + "Then every member is in the answer")},
	{"a member twice, once in a series", steps("Given 3 members \"m-0\" to \"m-2\" subscribe to \"t\"\nAnd member \"m-1\" subscribes to nothing <<\n" + assigns)},
	{"a series with the wrong count", steps("Given 4 members \"m-0\" to \"m-2\" subscribe to \"t\" <<\n" + assigns)},
	{"too many partitions", steps("Given topic \"t\" has 2147483648 partitions <<\n" + assigns)},
	{"topics, and a step that says there are none", steps(oneMember + "And the cluster metadata holds no topics <<\n" + assigns)},
	{"members, and a step that says there are none", steps(oneMember + "And the group has no members <<\n" + assigns)},
}

var brokenOrder = []brokenFile{
	{"Given step after the When step", steps(oneMember + assigns + "Given topic \"u\" has 1 partition <<\nThen every member is in the answer")},
	{"And with a Given step after the When step", steps(oneMember + assigns + "And topic \"u\" has 1 partition <<\nThen every member is in the answer")},
	{"no table below a step that needs one", steps("Given these topics <<\n" + assigns + "Then the assignment is empty")},
	{"no text below a step that needs one", steps("Given member \"m\" sends <<\n" + assigns + "Then the assignment is empty")},
}

var brokenTables = []brokenFile{
	{"members: wrong column", steps("Given these members, in order of arrival <<\n| member | topics |\n| m | t |\n" + assigns)},
	{"members: one column", steps("Given these members, in order of arrival <<\n| member |\n| m |\n" + assigns)},
	{"members: one column that looks like two", steps("Given these members, in order of arrival <<\n| member\\|subscribes to |\n| m |\n" + assigns)},
	{"members: no row", steps("Given these members, in order of arrival <<\n| member | subscribes to |\n" + assigns)},
	{"members: one in two rows", steps("Given these members, in order of arrival <<\n| member | subscribes to |\n| m | t |\n| m | u |\n" + assigns)},
	{"topics: columns in the wrong order", steps("Given these topics <<\n| partitions | topic |\n| 3 | t |\n" + assigns)},
	{"topics: not a number", steps("Given these topics <<\n| topic | partitions |\n| t | three |\n" + assigns)},
	{"topics: a negative number", steps("Given these topics <<\n| topic | partitions |\n| t | -1 |\nAnd member \"m\" subscribes to nothing\n" + assigns + "Then every member is in the answer")},
	{"assignment: no column member", steps(oneMember + assigns + "Then the assignment is <<\n| t |\n| 0-2 |")},
	{"assignment: no row", steps(oneMember + assigns + "Then the assignment is <<\n| member | t |")},
	{"assignment: an unknown member", steps(oneMember + assigns + "Then the assignment is <<\n| member | t |\n| n | 0-2 |")},
	{"assignment: two rows", steps(oneMember + assigns + "Then the assignment is <<\n| member | t |\n| m | 0-2 |\n| m | |")},
	{"assignment: two columns of a topic", steps(oneMember + assigns + "Then the assignment is <<\n| member | t | t |\n| m | 7 | 0-2 |")},
	{"assignment: not partitions", steps(oneMember + assigns + "Then the assignment is <<\n| member | t |\n| m | 0,1,2 |")},
	{"assignment: a range from high to low", steps(oneMember + assigns + "Then the assignment is <<\n| member | t |\n| m | 2-0 |")},
	{"a topic outside the metadata", steps(oneMember + assigns + "Then every partition of \"u\" is owned by exactly one member <<")},
}

// A fault in a text is reported in the line of the wrong digits.
var brokenHex = []brokenFile{
	{"first line", steps("Given the bytes\n\"\"\"\n00 0g <<\n\"\"\"\n" + decodes)},
	{"third line", steps("Given the bytes\n\"\"\"\n00 00  version\n00 00 00 01  one topic\n000  too long <<\nff\n\"\"\"\n" + decodes)},
	{"after blank lines and a comment", steps("Given the bytes\n\n# the bytes:\n\"\"\"\n\n00 one blank <<\n\"\"\"\n" + decodes)},
	{"of a member", steps("Given member \"m\" sends\n\"\"\"\n00 00\n78 *none <<\n\"\"\"\n" + assigns)},
	{"a repeat of nothing", steps("Given the bytes\n\"\"\"\n*3 <<\n\"\"\"\n" + decodes)},
	{"in the step", steps("Given the bytes \"00 zz\" <<\n" + decodes)},
	{"in a Then", steps(validBytes + decodes + "Then the user data is \"0\" <<")},
}
