package e2e

import (
	"fmt"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// saves is the way of a student who does what the next section of the exercise says, and nothing
// else. Each save has the points that it earns, and the section that needs work after it.
var saves = []struct {
	points int
	next   string
}{
	0:  {0, "The version"},
	1:  {6, "One topic"},
	2:  {12, "Several topics"},
	3:  {24, "User data"},                   // "Later versions" passes too.
	4:  {36, "Bad bytes"},                   // The real clients pass too.
	5:  {45, "Cutting a topic into ranges"}, // The random tests pass too.
	6:  {57, "Order of the members"},        // "Large groups" passes too.
	7:  {63, "Each topic on its own"},
	8:  {69, "Only subscribers share a topic"},
	9:  {75, "Topics without metadata"},
	10: {81, "Members with nothing"},
	11: {100, ""},
}

// optionalSaves continues saves through the optional levels. The score stays the same, so each save
// has the rule that it leads to, and the section to read next. A save that finishes a strategy has no
// such rule: the program is then correct, and the next level is only offered.
var optionalSaves = []struct{ rule, section string }{
	{"Members that are skipped", "members-that-are-skipped"},
	{"", "sticky"},
	{"Partitions stay where they are", "partitions-stay-where-they-are"},
	{"What is not true any more", "what-is-not-true-any-more"},
	{"", "cooperative-sticky"},
	{"", "static-members"},
	{"Static members in round-robin", "static-members-in-round-robin"},
	{"", ""},
}

// firstSaves says in which save the student begins each function.
var firstSaves = map[group.Op]int{group.Decode: 1, group.Assign: 6, group.RoundRobin: 12}

// atSave returns a folder with one save of a program in testdata/steps. In those files, a line that
// begins with "6-8 |" is there from save 6 to save 8, one with "9- |" from save 9 on, and one
// without a number as soon as its function is begun.
func atSave(t testing.TB, style string, save int) string {
	name, _, _ := strings.Cut(style, "-")
	language := must(submission.ParseLanguage(name))
	files := gradertest.Tree{}
	for name, content := range language.Starter() {
		files[name] = string(content)
	}

	for _, file := range must(txtar.ParseFile("testdata/steps/" + style + ".txtar")).Files {
		for op, first := range firstSaves {
			if _, name := language.Function(op); name == file.Name && save >= first {
				files[name] = linesAt(string(file.Data), save)
			}
		}
	}
	return files.Write(t, t.TempDir())
}

func linesAt(source string, save int) string {
	var kept strings.Builder
	for line := range strings.Lines(source) {
		span, code, _ := strings.Cut(line, "|")
		first, last := 0, save
		fmt.Sscanf(span, "%d-%d", &first, &last) // A missing number keeps its value.
		if first <= save && save <= last {
			kept.WriteString(code)
		}
	}
	return kept.String()
}

// checkSteps checks that each save gains points, shows that, and leads to the next section.
func checkSteps(t *testing.T, style string) {
	t.Parallel()
	for i, save := range saves {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			screen := screenOf(t, grade(t, atSave(t, style, i)))

			want := []string{"Folder: starter\n", fmt.Sprintf("Score: %d of 100", save.points)}
			if save.next == "" {
				want = append(want, "65 real subscriptions", "Next: make submit", "starter/beyond.md#round-robin\n")
			} else {
				anchor := strings.ReplaceAll(strings.ToLower(save.next), " ", "-")
				want = append(want, "Now: "+save.next+".", "Read: starter/README.md#"+anchor+"\n")
			}
			checkContains(t, screen, want...)

			passed, _, _ := strings.Cut(strings.TrimPrefix(screen, "Folder: starter\n"), "\n")
			if i+1 == firstSaves[group.Assign] {
				checkContains(t, passed, "Passed: level 1")
			} else if i == 0 {
				checkContains(t, passed, "Welcome. First, ")
			} else if save.next != "" {
				checkContains(t, passed, "Passed: ", saves[i-1].next)
			}
		})
	}
}

// checkOptionalSteps checks that each save of the optional levels passes more rules than the one before
// it, and leads to the next section.
func checkOptionalSteps(t *testing.T, style string) {
	t.Parallel()
	passed := 0
	for i, save := range optionalSaves {
		r := grade(t, atSave(t, style, len(saves)+i))
		screen := screenOf(t, r)
		t.Logf("save %d: %s, %s", len(saves)+i, r.PointsInWords(), r.Lesson)

		want := []string{"Score: 100 of 100", "Now, beyond them: " + save.rule}
		if save.rule == "" {
			want[1] = "Your program is correct."
		}
		if save.section != "" {
			want = append(want, "Read: starter/beyond.md#"+save.section+"\n")
		} else if r.Lesson != "" {
			t.Errorf("the last save leads to %s", r.Lesson)
		}
		checkContains(t, screen, want...)
		if strings.HasPrefix(save.rule, "Static") && r.Problems[0].ID != "" {
			t.Errorf("save %d sorts by id, as it was taught, but is told: %s", len(saves)+i, r.Problems[0].Title)
		}

		before := passed
		if passed = countPassedRules(r); passed <= before {
			t.Errorf("save %d passes %d rules, after %d", len(saves)+i, passed, before)
		}
	}
}

func countPassedRules(r *report.Report) int {
	n := 0
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if rule.IsFull() {
				n++
			}
		}
	}
	return n
}

// screenOf returns what make grade prints for a report, and checks that the verdict fits.
func screenOf(t *testing.T, r *report.Report) string {
	t.Helper()
	var screen strings.Builder
	if err := report.WriteTerminal(&screen, asStarter(r), withMake); err != nil {
		t.Fatal(err)
	}
	checkVerdictFits(t, screen.String())
	return screen.String()
}

func checkContains(t *testing.T, screen string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(screen, part) {
			t.Errorf("%q is not in:\n%s", part, screen)
		}
	}
}
