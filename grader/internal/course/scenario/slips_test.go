package scenario

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// These tests are about text that Gherkin accepts, but that would be dropped or misread. Each refusal
// stands beside its nearest valid neighbour. testdata/golden/diagnostics.golden has the whole messages.

const (
	leads      = "When the leader reads the bytes and assigns the partitions\n"
	answersAll = "Then every member is in the answer\n"
)

// sends returns the step with which a member sends bytes.
func sends(id, bytes string) string {
	return fmt.Sprintf("Given member %q sends\n\"\"\"\n%s\n\"\"\"\n", id, bytes)
}

// checkRefused checks that a course and a student's examples get one diagnostic, in the marked line.
func checkRefused(t *testing.T, marked, problem string) {
	t.Helper()
	text, line := unmark(marked)
	_, asExample := ParseExamples("x", []byte(text))
	for _, got := range [][]Diagnostic{diagnosticsOf(text), asExample} {
		if len(got) != 1 || got[0].Line != line || !strings.Contains(got[0].Problem, problem) {
			t.Errorf("%s\nwant %q in line %d, got %v", text, problem, line, got)
		}
	}
}

// mustAccept returns the first scenario of a valid file.
func mustAccept(t *testing.T, text string) Scenario {
	t.Helper()
	feature, diagnostics := parseText(text)
	if diagnostics != nil {
		t.Fatalf("%s\n%v", text, diagnostics)
	}
	return feature.Scenarios[0]
}

func TestCommentThatLooksLikeBytes(t *testing.T) {
	const problem = "looks like bytes"
	file := func(line string) string { return steps(sends("m", line) + leads + "Then the leader refuses") }

	for _, c := range []struct{ refused, valid, want string }{
		{"00 00  00 01  61", "00 00 00 01 61", "0000000161"},
		{"0000     00FF", "0000 00FF", "000000ff"},
		{"00 01  61  the name", "00 01 61  the name", "000161"},
		{"00000000  00 61  |.a|", "00 61  |.a|", "0061"},
		{"00  78 *3", "00 78 *3", "00787878"},
		{"78  *3", "78 *3", "787878"},
		{"00 0a  10", "00 0a  value 10", "000a"},
		{"00 12  18  bytes", "00 12  18 bytes", "0012"},
		{"00 64  0100", "00 64  100", "0064"},
		{"ff ff  ff ff is -1", "ff ff  -1  ff ff", "ffff"},
	} {
		checkRefused(t, file(c.refused+" <<"), problem)
		if got := mustAccept(t, file(c.valid)).Request.Members[0].Metadata; fmt.Sprintf("%x", got) != c.want {
			t.Errorf("%s: got %x, want %s", c.valid, got, c.want)
		}
	}

	checkRefused(t, steps("Given the bytes \"00  00\" <<\n"+decodes+"Then the bytes are refused"), problem)
	checkRefused(t, steps(validBytes+decodes+`Then the user data is "0a  14" <<`), problem)
}

func TestCellOfTopics(t *testing.T) {
	const given = "Given these members, in order of arrival"
	table := func(cell string) string { return "\n| member | subscribes to |\n| m | " + cell + " |" }
	file := func(step string) string { return steps(step + "\n" + assigns + answersAll) }

	for _, cell := range []string{
		"a,b", "a b", "a , b", "a,  b", "a, b,", "a\tb", "a\u00a0b", `"a", "b"`, "'a'", "“a”",
	} {
		checkRefused(t, file(given+" <<"+table(cell)), "a comma, a space or a quotation mark")
	}

	for step, want := range map[string][]string{
		given + table(""):           nil,
		given + table("a, b"):       {"a", "b"},
		given + table("a.b-c_d, é"): {"a.b-c_d", "é"},

		`Given member "m" subscribes to "a, b", "it's"`: {"a, b", "it's"},
	} {
		if got := mustAccept(t, file(step)).Request.Members[0].Topics; !slices.Equal(got, want) {
			t.Errorf("%s: got %q, want %q", step, got, want)
		}
	}
}

func TestCellWithoutPartitions(t *testing.T) {
	const advice = "for no partitions, leave the cell empty"
	const members = oneMember + "And member \"n\" subscribes to nothing\n"
	table := func(cell string) string { return "\n| member | t |\n| m | 0-2 |\n| n | " + cell + " |\n" }
	expected := func(cell string) string { return steps(members + assigns + "Then the assignment is" + table(cell)) }
	before := func(cell string) string {
		return steps(members + "And the members had these partitions before" + table(cell) + assigns + answersAll)
	}

	for _, file := range []func(string) string{expected, before} {
		for _, cell := range []string{"-", "--", "–", "—", "−", "- -", "none", "/"} {
			if got := diagnosticsOf(file(cell)); len(got) != 1 || !strings.HasPrefix(got[0].Advice, advice) {
				t.Errorf("%s: got %v", cell, got)
			}
		}
		mustAccept(t, file(""))
	}

	// An empty cell would repair neither of these.
	inSentence := steps(members + assigns + `Then member "n" owns partitions - of "t"`)
	for _, text := range []string{expected("0-"), inSentence} {
		if got := diagnosticsOf(text); len(got) != 1 || strings.Contains(got[0].Advice, "empty") {
			t.Errorf("%s\ngot %v", text, got)
		}
	}
}

func TestSecondTableOfWhatMembersHad(t *testing.T) {
	const (
		members = oneMember + "And member \"n\" subscribes to \"t\"\n"
		had     = "And the members had these partitions before"
		first   = members + had + "\n| member | t |\n| m | 0 |\n"
		second  = had + " <<\n| member | t |\n| n | 1 |\n" + assigns + answersAll
		merged  = first + "| n | 1 |\n" + assigns + answersAll
	)
	checkRefused(t, steps(first+second), "already a table")
	checkRefused(t, "Feature: f\nBackground:\n"+first+"Scenario: a\n"+second, "already a table")

	got := mustAccept(t, steps(merged+"Scenario: with a table of its own\n"+merged)).Request.Members
	if owned := fmt.Sprint(got[0].Owned, got[1].Owned); owned != "map[t:[0]] map[t:[1]]" {
		t.Errorf("the members had %s", owned)
	}
}

func TestBytesThatAreNotDecoded(t *testing.T) {
	for _, given := range []string{"Given the bytes \"00\"\n", "Given the bytes \"\"\n"} {
		for _, when := range []string{assigns, leads} {
			checkRefused(t, steps(given+strings.TrimSpace(when)+" <<\n"+answersAll), "the bytes in line 3")
		}
		mustAccept(t, steps(given+decodes+"Then the bytes are refused"))
	}
}

func TestFirstStepAsDescription(t *testing.T) {
	const problem = "would be read as a description"
	const rest = "\n" + assigns + answersAll

	for _, line := range []string{
		"Given\ttopic \"t\" has 2 partitions",
		"Given\u00a0topic \"t\" has 2 partitions",
		"Given\t topic \"t\" has 2 partitons",
		"given\ttopic \"t\" has 2 partitions",
		"*\tmember \"m\" subscribes to <topics>",
		"1.\tGiven topic \"t\" has 2 partitions",
		`topic "t" has 2 partitions`,
		`topic "t" has <n> partitions`,
		`member "m" subscribes to <topics>`,
	} {
		checkRefused(t, steps(line+" <<"+rest), problem)
		checkRefused(t, "Feature: f\nBackground:\n"+line+" <<\n...", problem)
	}
	checkRefused(t, "Feature: f\nGiven\tthe group has no members <<\n...", problem)
	checkRefused(t, "# language: de\nFunktion: f\nSzenario: a\nGegeben seien\tthese topics <<\n* the bytes", problem)

	for _, line := range []string{
		"the group has no members",
		"Here the version is <n>",
		"1.  the leader refuses",
		`topic "t" has 2 partitions, which nobody wants`,
		"Whenever\ta group is empty, so is the answer.",
	} {
		if got := mustAccept(t, steps(line+rest)).Description; got != line {
			t.Errorf("got the description %q, want %q", got, line)
		}
	}
	mustAccept(t, "Feature: f\nWhen\u00a0a member is alone:\n*\tit gets everything\n"+sound)
}

func TestFailedStepSaysWhatWasRead(t *testing.T) {
	const wantsU = "00 00 00 00 00 01 00 01 75 ff ff ff ff"
	const empty = "Then the assignment is empty"

	for _, c := range []struct{ text, want string }{
		{oneMember + assigns + empty, ""},
		{validBytes + "And member \"m\" subscribes to \"u\"\n" + decodes + "Then the version is 1", ""},
		{
			"Given the bytes \"00 00 00\"\n" + decodes + "Then the version is 0",
			"; the bytes are invalid (topics.count at byte 2: needs 4 bytes, but only 1 byte is left)",
		},
		{
			"Given topic \"u\" has 1 partition\n" + sends("m", wantsU) + sends("n", "ff ff") + leads + empty,
			`; member "n" sends invalid bytes (version at byte 0: version -1 is negative)`,
		},
		{
			oneMember + `And 2 members "n1" to "n2" subscribe to "t, u", "T"` + "\n" + assigns + empty,
			`; members subscribe to topics that no Given step has: "T", "t, u"`,
		},
		{sends("m", wantsU) + leads + empty, `; members subscribe to topics that no Given step has: "u"`},
	} {
		if got := diagnosticsOf(steps(c.text)); len(got) != 1 || got[0].Problem != wrongExpectation+c.want {
			t.Errorf("%s\ngot %v, want %q", c.text, got, c.want)
		}
	}
}
