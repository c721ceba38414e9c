package scenario

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/kafka/group"
)

// Each example matches the pattern of its own step, and no other.
func TestStepsDoNotOverlap(t *testing.T) {
	all := Steps()
	for i, s := range all {
		line, _, _ := strings.Cut(s.Example, "\n")
		_, sentence, _ := strings.Cut(line, " ")
		for j, other := range all {
			if other.pattern.MatchString(sentence) == (i != j) {
				t.Errorf("the example %q against the pattern of %q: %v", sentence, all[j].Example, i != j)
			}
		}
	}
}

// Steps that complete a scenario around an example.
const (
	aroundGiven = "When the leader assigns the partitions\nThen every member is in the answer\n"
	aroundBytes = "When the leader reads the bytes and assigns the partitions\nThen every member is in the answer\n"
	withMember  = "Given member \"c1\" subscribes to \"orders\"\n"
	aroundHex   = "When the subscription is decoded\nThen the version is 0\n"
	beforeThen  = "Given topic \"orders\" has 10 partitions\nAnd topic \"payments\" has 1 partition\n" +
		"And member \"c1\" subscribes to \"orders\"\nAnd member \"m-0000\" subscribes to \"orders\"\n" +
		"And member \"m-0999\" subscribes to \"x\"\n"
)

// Each example works in one of the scenarios above. A Then example may expect
// another answer than Kafka's, because the scenario was not written for it.
func TestEveryExampleRuns(t *testing.T) {
	for _, s := range Steps() {
		var tries []string
		switch keyword, _, _ := strings.Cut(s.Example, " "); keyword {
		case "Given":
			tries = []string{
				s.Example + "\n" + aroundGiven,
				s.Example + "\n" + aroundBytes,
				s.Example + "\n" + aroundHex,
				s.Example + "\n" + decodes + everyAnswerCorrect,
				s.Example + "\n" + assigns + everyAnswerCorrect,
				withMember + s.Example + "\n" + aroundGiven,
			}

		case "When":
			tries = []string{
				s.Example + "\nThen the assignment is empty",
				validBytes + s.Example + "\nThen the version is 0",
				withMember + s.Example + "\nThen every member is in the answer",
			}

		case "Then":
			tries = []string{
				beforeThen + assigns + s.Example,
				beforeThen + "When the leader assigns the partitions with strategy \"sticky\"\n" + s.Example,
				validBytes + decodes + s.Example,
				"Given 1 random request\n" + decodes + s.Example,
				"When the leader reads the bytes and assigns the partitions\n" + s.Example,
			}
		default:
			t.Errorf("%q starts without a keyword", s.Example)
		}

		works := false
		var all [][]Diagnostic
		for _, text := range tries {
			diagnostics := diagnosticsOf(steps(text))
			works = works || onlyWrongExpectations(diagnostics)
			all = append(all, diagnostics)
		}

		if !works {
			t.Errorf("the example does not work:\n%s\n%v", s.Example, all)
		}
	}
}

func onlyWrongExpectations(diagnostics []Diagnostic) bool {
	for _, f := range diagnostics {
		if !strings.HasPrefix(f.Problem, wrongExpectation) {
			return false
		}
	}
	return true
}

// In a table cell, \| is a bar, \\ is a backslash and \n is a line feed. A comma
// and a space separate the topics of a member.
func TestCells(t *testing.T) {
	feature, diagnostics := parseText(steps("Given these topics\n" +
		`| topic | partitions |` + "\n" +
		`| a\|b  | 2          |` + "\n" +
		`| c\\d  | 1          |` + "\n" +
		`| e\nf  | 0          |` + "\n" +
		"And these members, in order of arrival\n" +
		`| member | subscribes to |` + "\n" +
		`| x\|y   | a\|b, c\\d    |` + "\n" +
		`| z      |               |` + "\n" +
		assigns +
		"Then the assignment is\n" +
		`| member | a\|b | c\\d |` + "\n" +
		`| x\|y   | 0 1  | 0    |` + "\n" +
		`| z      |      |      |` + "\n"))

	if diagnostics != nil {
		t.Fatal(diagnostics)
	}

	req := feature.Scenarios[0].Request
	wantTopics := []group.Topic{{Name: "a|b", Partitions: 2}, {Name: `c\d`, Partitions: 1}, {Name: "e\nf"}}
	if diff := cmp.Diff(wantTopics, req.Topics); diff != "" {
		t.Error(diff)
	}

	wantMembers := []group.Member{{ID: "x|y", Topics: []string{"a|b", `c\d`}}, {ID: "z"}}
	if diff := cmp.Diff(wantMembers, req.Members); diff != "" {
		t.Error(diff)
	}
}

func TestHex(t *testing.T) {
	for text, want := range map[string][]byte{
		"":                               {},
		"00 ff  a comment with 00 in it": {0, 0xff},
		"  00\n\n  FF\r\n":               {0, 0xff},
		"00ff 0102 *2":                   {0, 0xff, 1, 2, 2},
		"78 *3 79":                       {'x', 'x', 'x', 'y'},
		"  ":                             {},
	} {
		if got, err := readHex(text, new(quota(1<<20))); err != nil || !cmp.Equal(want, got) {
			t.Errorf("%q: want % x, got % x, %v", text, want, got, err)
		}
	}

	for _, text := range []string{
		"0",
		"0x00",
		"000",
		"g0",
		"*3",
		"78 *0",
		"78 *-1",
		"78 *1048577",
		"00,01",
		"é",
	} {
		if got, err := readHex(text, new(quota(1<<20))); err == nil {
			t.Errorf("%q: want an error, got % x", text, got)
		}
	}
}

// A student's examples are read outside the sandbox, so they cannot ask for requests without end.
func TestExamplesHaveNoSources(t *testing.T) {
	const text = "Feature: F\nScenario: S\nGiven 100000 random requests\nWhen the subscription is decoded\n"

	_, diagnostics := ParseExamples("mine", []byte(text+everyAnswerCorrect))
	if len(diagnostics) == 0 || diagnostics[0].Problem != "this step is for the course, not for examples" {
		t.Errorf("got %v", diagnostics)
	}
}
