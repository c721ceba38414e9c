package command

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
)

func TestMistakesLists(t *testing.T) {
	code, out, _ := call("mistakes")
	var listed []string
	for line := range strings.Lines(out) {
		listed = append(listed, strings.Fields(line)[0])
	}
	var all []string
	for _, m := range mistake.Catalogue() {
		all = append(all, m.ID)
	}
	if code != 0 || !slices.Equal(listed, all) {
		t.Errorf("exit %d, listed %v", code, listed)
	}
}

// oneLine undoes the breaking into lines.
func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func TestMistakesExplains(t *testing.T) {
	for _, m := range mistake.Catalogue() {
		code, out, _ := call("mistakes", m.ID)
		for _, part := range []string{m.Title, "(" + m.ID + ")", m.What, "Hint: " + m.Hint, "Read: " + grading.DescribeMistake(m).Lesson} {
			if !strings.Contains(oneLine(out), oneLine(part)) {
				t.Errorf("%s lacks %q", m.ID, part)
			}
		}
		pictured := (strings.Contains(out, "Kafka: ") || strings.Contains(out, "right: ")) && strings.Contains(out, "wrong: ") && strings.Contains(out, "\necho ")
		hasSmallCase := m.Part != mistake.Program && m.ID != "unsigned-name-length" // which needs a name of 32,768 bytes
		if code != 0 || pictured != hasSmallCase {
			t.Errorf("%s: exit %d, pictured %v\n%s", m.ID, code, pictured, out)
		}
	}
}
