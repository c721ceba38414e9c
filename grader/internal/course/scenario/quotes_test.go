package scenario

import (
	"strings"
	"testing"
)

// adviceFor returns the advice for a step that does not exist.
func adviceFor(t *testing.T, step string) string {
	t.Helper()
	diagnostics := diagnosticsOf(steps(step))
	if len(diagnostics) != 1 || !strings.HasPrefix(diagnostics[0].Problem, "there is no such step") {
		t.Fatalf("%s: got %v", step, diagnostics)
	}
	return diagnostics[0].Advice
}

// withoutQuotes returns a line without those of its quotes whose bit is set in mask.
func withoutQuotes(line string, mask int) string {
	parts := strings.Split(line, `"`)
	for i := 1; i < len(parts); i++ {
		if mask&(1<<(i-1)) == 0 {
			parts[i] = `"` + parts[i]
		}
	}
	return strings.Join(parts, "")
}

func TestEachStepWithAnyQuotesMissing(t *testing.T) {
	examples := []string{wrongAnswerExample}
	for _, s := range Steps() {
		examples = append(examples, s.Example)
	}

	for _, example := range examples {
		want, argument, _ := strings.Cut(example, "\n")
		for mask := 1; mask < 1<<strings.Count(want, `"`); mask++ {
			line := withoutQuotes(want, mask)
			if strings.Contains(line, `"orders, payments"`) || strings.Contains(line, `"a, b"`) ||
				strings.Contains(line, `"b, a"`) {
				continue // That is one name, with both its quotes.
			}
			if got := adviceFor(t, line+"\n"+argument); got != "did you mean:\n"+want {
				t.Errorf("%s: got %s", line, got)
			}
		}
	}
}

func TestQuotesAreAddedToTheAuthorsValues(t *testing.T) {
	for line, want := range map[string]string{
		`And member "web-2" subscribes to clicks`:    `Given member "web-2" subscribes to "clicks"`,
		`* member 7 subscribes to a.b, "c, d", e_1`:  `Given member "7" subscribes to "a.b", "c, d", "e_1"`,
		`* member 'null' subscribes to 'a', "'b'"`:   `Given member "null" subscribes to "a", "'b'"`,
		`* member "Ann Lee" subscribes to clothing`:  `Given member "Ann Lee" subscribes to "clothing"`,
		`* each subscription in golden/sub-j*.bin`:   `Given each subscription in "golden/sub-j*.bin"`,
		`* member m subscribes to a, b and "c"`:      `Given member "m" subscribes to "a", "b", "c"`,
		`* member m subscribes to a,b`:               `Given member "m" subscribes to "a", "b"`,
		`* member "" subscribes to "$1", "%s", a`:    `Given member "" subscribes to "$1", "%s", "a"`,
		`* member to subscribes to "nothing"`:        `Given member "to" subscribes to "nothing"`,
		`* member m owns partitions 0, 2-3 of of`:    `Then member "m" owns partitions 0, 2-3 of "of"`,
		`* with the mistake the user data is 78 *24`: `But with the mistake the user data is "78 *24"`,

		"* member \"\x1b[2J\" subscribes to a": `Given member "\x1b[2J" subscribes to "a"`,
	} {
		if got := adviceFor(t, line); got != "did you mean:\n"+want {
			t.Errorf("%s: got %s", line, got)
		}
	}
}

// Words that are no names are not put into quotes. The advice is then the example of a step.
func TestStepThatLacksMoreThanQuotes(t *testing.T) {
	const idle = `Given member "consumer-1" subscribes to nothing`
	for line, want := range map[string]string{
		`Given member "m" subscribes to nothng`:    idle,
		`Given member "m" subscribes to none`:      idle,
		`Given member "m" subscribes to Nothing`:   idle,
		`Given member "m" subscribes to no topics`: idle,
		`Then the user data is nul`:                `Then the user data is null`,
		`Then the bytes are rejected`:              `Then the bytes are refused`,
		`Given topic "t" has four partitions`:      `Given topic "orders" has 7 partitions`,
	} {
		if got := adviceFor(t, line); got != "did you mean:\n"+want {
			t.Errorf("%s: got %s", line, got)
		}
	}
}

// With quotes, each of these would mean something else. The advice is the example of the step that is meant.
func TestSuggestionKeepsTheMeaning(t *testing.T) {
	const (
		subscribes = `Given member "consumer-1" subscribes to "orders", "payments"`
		idle       = `Given member "consumer-1" subscribes to nothing`
		noTopics   = `Then there are no topics`
	)
	for line, want := range map[string]string{
		`Given member "m" subscribes to [orders, payments]`: subscribes,
		`Given member "m" subscribes to (orders)`:           subscribes,
		`Given member "m" subscribes to orders;payments`:    subscribes,
		`Given member "m" subscribes to orders.`:            subscribes,
		"Given member `m` subscribes to `orders`":           subscribes,
		"Given member `m` subscribes to nothing":            idle,
		`Given member "m" subscribes to []`:                 idle,
		`Given member "m" subscribes to null`:               idle,
		`Then the topics are [a, b]`:                        `Then the topics are "a", "b"`,
		`Then the topics are []`:                            noTopics,
		`Then the topics are empty`:                         noTopics,
		`Then the topics are NULL`:                          noTopics,

		`Given static member "m" with instance id null subscribes to "a"`: `Given static member "c3" ` +
			`with instance id "i0" subscribes to "orders"`,
	} {
		if got := adviceFor(t, line); got != "did you mean:\n"+want {
			t.Errorf("%s: got %s", line, got)
		}
	}
}

func TestQuotesInAnOutline(t *testing.T) {
	const outline = "Feature: f\nScenario Outline: a\nGiven member <id> subscribes to nothing\n" +
		"Examples:\n| id |\n| m |\n"
	const want = "correct the step or its values, so that it reads:\n" +
		`Given member "m" subscribes to nothing`

	if got := diagnosticsOf(outline); len(got) != 1 || got[0].Advice != want {
		t.Errorf("got %v", got)
	}
}
