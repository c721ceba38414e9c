package scenario

// Files that are not valid Gherkin, or have no scenario.
var brokenText = []brokenFile{
	{"empty", ""},
	{"only a comment", "# Feature: f\n"},
	{"no scenario", "Feature: f\n  Something to say.\n"},
	{"byte order mark", "\xef\xbb\xbfFeature: f <<\n...\n"},
	{"CR alone", "Feature: f <<\r  Scenario: a\r    Given topic \"t\" has 2 partitions\r"},
	{"garbage after a step", "Feature: f\n...\n    garbage <<\n"},
	{"no Feature", "  Scenario: a <<\n"},
	{"two Features", "Feature: f\n...\nFeature: g <<\n...\n"},
	{"text that never ends", "Feature: f\n  Scenario: a\n    Given the bytes\n      \"\"\"\n      00 00\n <<"},
	{"a ragged table", "Feature: f\n  Scenario: a\n    Given these topics\n      | topic | partitions |\n      | t | <<\n"},
}

// Gherkin accepts a misspelled keyword where a description is allowed.
var brokenKeywords = []brokenFile{
	{"Scenaro before another", "Feature: f\n  Scenaro: a <<\n...\n"},
	{"Scenaro after another", "Feature: f\n...\n  Scenaro: a <<\n"},
	{"Scenaro alone", "Feature: f\n  Scenaro: a <<\n    Given topic \"t\" has 2 partitions\n"},
	{"Scenaro after a blank line", "Feature: f\n\n  Scenaro: a <<\n...\n"},
	{"Scenaro after a comment", "Feature: f\n  # c\n  Scenaro: a <<\n...\n"},
	{"Scenaro after text", "Feature: f\n  Some text.\n\n  Scenaro: a <<\n...\n"},
	{"scenario in lower case", "Feature: f\n  scenario: a <<\n...\n"},
	{"Scenario Outlin", "Feature: f\n  Scenario Outlin: a <<\n...\n"},
	{"Backgroud", "Feature: f\n  Backgroud: <<\n...\n"},
	{"Rul", "Feature: f\n  Rul: a <<\n...\n"},
	{"Exampels", "Feature: f\n  Scenario Outline: a\n    Given topic \"<t>\" has 2 partitions\n    Exampels: <<\n      | t |\n      | a |\n"},
	{"Fature", "Fature: f <<\n...\n"},
	{"Givn", "Feature: f\n  Scenario: a\n    Givn topic \"t\" has 2 partitions <<\n    When the leader assigns the partitions\n    Then every member is in the answer\n"},
	{"given", "Feature: f\n  Scenario: a\n    given topic \"t\" has 2 partitions <<\n    When the leader assigns the partitions\n    Then every member is in the answer\n"},
	{"given after a blank line", "Feature: f\n  Scenario: a\n\n    given topic \"t\" has 2 partitions <<\n    When the leader assigns the partitions\n    Then every member is in the answer\n"},
	{"GIVEN in a Background", "Feature: f\n  Background:\n    GIVEN topic \"u\" has 2 partitions <<\n...\n"},
	{"whn after a step", "Feature: f\n  Scenario: a\n    Given topic \"t\" has 2 partitions\n    whn the leader assigns the partitions <<\n"},
}

var brokenOutlines = []brokenFile{
	{"Examples without rows", "Feature: f\n...\n  Scenario Outline: <t>\n    Given topic \"<t>\" has 2 partitions\n    When the leader assigns the partitions\n    Then the assignment is empty\n    Examples: <<\n      | t |\n"},
	{"Examples with nothing", "Feature: f\n...\n  Scenario Outline: a\n    Given the group has no members\n    When the leader assigns the partitions\n    Then the assignment is empty\n    Examples: <<\n"},
	{"Examples without rows, alone", "Feature: f\n  Scenario Outline: <t>\n    Given topic \"<t>\" has 2 partitions\n    When the leader assigns the partitions\n    Then the assignment is empty\n    Examples: <<\n      | t |\n"},
	{"outline without Examples", "Feature: f\n  Scenario Outline: a <<\n    Given the group has no members\n    When the leader assigns the partitions\n    Then the assignment is empty\n"},
	{"placeholder in a step", outline("Given topic \"<u>\" has 2 partitions <<")},
	{"placeholder in a table", outline("Given these topics <<\n      | topic | partitions |\n      | <u> | 2 |")},
	{"placeholder in a text", outline("Given the bytes <<\n      \"\"\"\n      <u>\n      \"\"\"")},
	{"placeholder in a name", "Feature: f\n  Scenario Outline: of <u> <<\n    Given topic \"<t>\" has 2 partitions\n    When the leader assigns the partitions\n    Then the assignment is empty\n    Examples:\n      | t |\n      | a |\n"},
	{"placeholder without an outline", "Feature: f\n  Scenario: a\n    Given topic \"<t>\" has 2 partitions <<\n    When the leader assigns the partitions\n    Then the assignment is empty\n"},
	{"placeholder in a Background", "Feature: f\n  Background:\n    Given topic \"<t>\" has 2 partitions <<\n  Scenario Outline: a <t>\n    Given the group has no members\n    When the leader assigns the partitions\n    Then the assignment is empty\n    Examples:\n      | t |\n      | a |\n"},
	{"placeholder that only one of two Examples has", outline("Given topic \"<t>\" has 2 partitions <<") + "    Examples: more\n      | x |\n      | b |\n"},
}

// outline returns a file with a scenario outline whose Examples have the column
// t, and whose first step is the given one.
func outline(step string) string {
	return "Feature: f\n  Scenario Outline: a\n    " + step +
		"\n    When the leader assigns the partitions\n    Then the assignment is empty\n    Examples:\n      | t |\n      | a |\n"
}
