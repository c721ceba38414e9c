package scenario

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/sebdah/goldie/v2"
)

// brokenFile is the text of a feature file with a fault. "<<" marks the line of
// the fault; without it, the fault is about the whole file. A line "..." stands
// for the scenario sound.
type brokenFile struct{ name, text string }

const sound = `  Scenario: sound
    Given topic "t" has 2 partitions
    And member "m" subscribes to "t"
    When the leader assigns the partitions
    Then member "m" owns partitions 0-1 of "t"`

// expand returns the text of the file and the line of the mark, or 0.
func (b brokenFile) expand() (text string, line int) {
	text = strings.ReplaceAll(b.text, "...", sound)
	before, after, marked := strings.Cut(text, " <<")
	if !marked {
		return text, 0
	}
	return before + after, strings.Count(before, "\n") + 1
}

func loadText(text string) (Suite, error) {
	return Load(fstest.MapFS{"x.feature": {Data: []byte(text)}})
}

// faultsOf returns the faults of a file.
func faultsOf(t *testing.T, text string) []Fault {
	t.Helper()
	_, err := loadText(text)
	if err == nil {
		return nil
	}
	var b *FaultyFiles
	if !errors.As(err, &b) {
		t.Fatalf("not a *FaultyFiles: %v", err)
	}
	return b.Faults
}

// Each fault is reported in its own line of the file. The golden file has the
// messages.
func TestBrokenFiles(t *testing.T) {
	var messages strings.Builder
	for _, b := range slices.Concat(brokenText, brokenKeywords, brokenOutlines, brokenScenarios, brokenOrder, brokenTables, brokenHex) {
		text, line := b.expand()
		faults := faultsOf(t, text)
		if len(faults) == 0 {
			t.Errorf("%s: loaded without a fault:\n%s", b.name, text)
			continue
		}
		if faults[0].File != "x.feature" || faults[0].Line != line {
			t.Errorf("%s: want a fault in line %d, got %v, in\n%s", b.name, line, faults[0], text)
		}
		fmt.Fprintf(&messages, "# %s\n", b.name)
		if line > 0 {
			fmt.Fprintf(&messages, "%s\n", strings.Split(text, "\n")[line-1])
		}
		for _, f := range faults {
			fmt.Fprintln(&messages, f)
		}
		fmt.Fprintln(&messages)
	}
	goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, "faults", []byte(messages.String()))
}

// A step that expects something else than Kafka's answer is a fault, and the
// message has Kafka's answer.
func TestWrongExpectations(t *testing.T) {
	for _, c := range []struct{ name, text, answer string }{
		{"owns", steps(oneMember + assigns + "Then member \"m\" owns partitions 0-1 of \"t\" <<"), "0-2"},
		{"table", steps(oneMember + assigns + "Then every member is in the answer\nAnd the assignment is <<\n| member | t |\n| m | 0 |"), "0-2"},
		{"version", steps(validBytes + decodes + "Then the version is 1 <<"), "0"},
		{"topics", steps(validBytes + decodes + "Then the topics are \"a\" <<"), "none"},
		{"user data", steps(validBytes + decodes + "Then the user data is empty <<"), "null"},
		{"valid bytes refused", steps(validBytes + decodes + "Then the bytes are refused <<"), "subscription"},
		{"invalid bytes accepted", steps("Given the bytes \"00\"\n" + decodes + "Then there are no topics <<"), "error"},
		{"one row of two", "Feature: f\n  Scenario Outline: <p>\n" + oneMember + assigns + "Then member \"m\" owns partitions <p> of \"t\" <<\nExamples:\n| p |\n| 0-2 |\n| 0-1 |\n", "0-2"},
	} {
		text, line := brokenFile{c.name, c.text}.expand()
		faults := faultsOf(t, text)
		if len(faults) != 1 || faults[0].Line != line {
			t.Errorf("%s: want one fault in line %d, got %v", c.name, line, faults)
			continue
		}
		told, ok := strings.CutPrefix(faults[0].Problem, wrongExpectation)
		if !ok || !strings.Contains(told, c.answer) {
			t.Errorf("%s: want Kafka's answer %s, got %v", c.name, c.answer, faults[0])
		}
	}
}

const wrongExpectation = "a correct program fails this step"

// The scenario that the broken files contain has no fault itself.
func TestSoundFile(t *testing.T) {
	suite, err := loadText("Feature: f\n" + sound)
	if err != nil || len(suite.Scenarios) != 1 {
		t.Fatalf("%d scenarios, %v", len(suite.Scenarios), err)
	}
}

// The faults of all files are reported together, in the order of files and
// lines.
func TestFaultsAreInOrder(t *testing.T) {
	_, err := Load(fstest.MapFS{
		"c.feature":     {Data: []byte("Feature: f\n" + sound)},
		"b/2.feature":   {Data: []byte("Feature: f\n  Scenario: a\n  Scenario: b\n")},
		"a.feature":     {Data: []byte("\xef\xbb\xbfFeature: f\n" + sound)},
		"not-a-feature": {Data: []byte("Scenaro:")},
	})
	var b *FaultyFiles
	if !errors.As(err, &b) {
		t.Fatalf("not a *FaultyFiles: %v", err)
	}
	var places []string
	for _, f := range b.Faults {
		place, _, _ := strings.Cut(f.Error(), ": ")
		places = append(places, place)
	}
	if want := "a.feature:1 b/2.feature:2 b/2.feature:3"; strings.Join(places, " ") != want {
		t.Errorf("want faults at %s, got %v", want, places)
	}
	if !strings.Contains(err.Error(), "b/2.feature:3: scenario \"b\" has no steps\n    -> ") {
		t.Errorf("the error does not show its faults: %v", err)
	}
}

func TestNoFiles(t *testing.T) {
	_, err := Load(fstest.MapFS{"readme.txt": {Data: []byte("x")}})
	if err == nil || !strings.Contains(err.Error(), "no .feature file") {
		t.Errorf("want a fault that there is no file, got %v", err)
	}
}
