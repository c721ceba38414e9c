package quiz

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// input is the group for which the programs of these tests state their facts.
var input = group.Request{
	Op:     group.Assign,
	Topics: []group.Topic{{Name: "logs", Partitions: 7}, {Name: "jobs", Partitions: 3}},
	Members: []group.Member{
		{ID: "c5", Topics: []string{"logs", "jobs"}},
		{ID: "c2", Topics: []string{"logs"}},
		{ID: "c9", Topics: []string{"logs", "jobs"}},
	},
}

var statedFacts = regexp.MustCompile(`(?:#|//) FACTS (.*)`)

// checkFacts checks that a program gives exactly the facts that its comments state, such as "# FACTS n 7 3" for a
// line that sets n to 7 and then to 3.
func checkFacts(t *testing.T, file, code string) {
	t.Helper()
	want := map[int]string{}
	for i, line := range strings.Split(code, "\n") {
		if m := statedFacts.FindStringSubmatch(line); m != nil {
			want[i+1] = m[1]
		}
	}

	limits := student.DefaultLimits()
	program, err := student.Build(t.Context(), gradertest.Tree{file: code}.Write(t, t.TempDir()), limits)
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()
	recorder, err := trace.NewRecorder(t.Context(), program, limits)
	if err != nil {
		t.Fatal(err)
	}
	defer recorder.Close()

	x := &examiner{program: program, recorder: recorder, limits: limits}
	_, facts, err := x.study(t.Context(), input, nil)
	if err != nil {
		t.Fatal(err)
	}
	got := map[int]string{}
	for _, f := range facts {
		stated := f.variable + " " + strings.Trim(fmt.Sprint(f.values), "[]")
		got[f.Place.Line] = strings.TrimPrefix(got[f.Place.Line]+"; "+stated, "; ")
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the facts, by line (-want +got):\n%s", diff)
	}
}

// findingFor examines an assignor.
func findingFor(t *testing.T, file, code string) Finding {
	t.Helper()
	return findingIn(t, gradertest.Tree{file: code})
}

func findingIn(t *testing.T, files gradertest.Tree) Finding {
	t.Helper()
	s, err := submission.Read(files.Write(t, t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	task := Task{Syllabus: Syllabus{Ops: []group.Op{group.Assign}}, Seeds: [][]uint64{{1}}}
	findings, err := Examine(t.Context(), s, student.DefaultLimits(), task)
	if err != nil {
		t.Fatal(err)
	}
	return findings[0]
}

// checkShownLines checks that a sheet has each line with the word NEEDED, and none with UNUSED.
func checkShownLines(t *testing.T, files gradertest.Tree) {
	t.Helper()
	f := findingIn(t, files)
	if f.Excerpt == nil {
		t.Fatalf("%s\n%s", f.Reason, files)
	}

	for file, code := range files {
		for i, line := range strings.Split(code, "\n") {
			isLine := func(l Line) bool { return l.File == file && l.Line == i+1 }
			isShown := slices.ContainsFunc(f.Excerpt.Lines, isLine)
			if strings.Contains(line, "NEEDED") && !isShown || strings.Contains(line, "UNUSED") && isShown {
				t.Errorf("line %d is shown: %v\n%s", i+1, isShown, code)
			}
		}
	}
}

const goTypes = `
type Topic struct { Name string; Partitions int32 }
type Member struct { ID string; InstanceID *string; Topics []string }
type Assignment map[string]map[string][]int32
`

func TestFactsInGo(t *testing.T) {
	t.Parallel()
	checkFacts(t, "assign.go", `package main

import ("slices"; "strings")
`+goTypes+`
var calls int

func byID(a, b Member) int {
	order := strings.Compare(a.ID, b.ID)
	return order
}

func sum(n int32) int32 {
	if n == 0 { return 0 }
	half := n / 2 // FACTS half 1 0
	rest := sum(half)
	return rest + n
}

func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	calls++
	slices.SortFunc(members, byID)
	first := members[0].ID
	sizes := map[string]int32{}
	for _, t := range topics {
		sizes[t.Name] = t.Partitions
		q, r := t.Partitions/3, t.Partitions%3 // FACTS q 2 1; r 1 0
		q++; r++
		if r > 1 { q-- }
	}
	total := sum(3) // FACTS total 4
	for _, n := range sizes {
		total += n
	}
	last := total + 1 // FACTS last 15
	return Assignment{first: {"a": {last}}}, nil
}
`)
}

func TestSheetHasAnImportUnderAnotherName(t *testing.T) {
	t.Parallel()
	checkShownLines(t, gradertest.Tree{"assign.go": `package main

import m "math" // NEEDED
import "fmt"    // UNUSED
` + goTypes + `
func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	n := int32(m.Ceil(float64(topics[0].Partitions) / 2))
	k := n * 7
	return Assignment{fmt.Sprint(n): {"b": {k}}}, nil
}
`})
}

func TestNoQuestionsIfAMapDecidesWhatRuns(t *testing.T) {
	t.Parallel()
	got := findingFor(t, "assign.go", `package main
`+goTypes+`
func swap(names []string) { names[0], names[1] = names[1], names[0] }

func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	var names []string
	for name := range map[string]bool{"a": true, "b": true} {
		names = append(names, name)
	}
	if names[0] > names[1] {
		swap(names)
	}
	n := topics[0].Partitions * 3
	m := n + 40
	return Assignment{names[0]: {"b": {m}}}, nil
}
`).Reason
	if !strings.Contains(got, "a sheet cannot show") {
		t.Errorf("the reason is %q", got)
	}
}

func TestNoQuestionsOnChance(t *testing.T) {
	t.Parallel()
	got := findingFor(t, "assign.go", `package main

import "math/rand"
`+goTypes+`
func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	n := rand.New(rand.NewSource(1)).Int31n(90)
	m := n + topics[0].Partitions
	return Assignment{"a": {"b": {m}}}, nil
}
`).Reason
	if !strings.Contains(got, "such as chance") {
		t.Errorf("the reason is %q", got)
	}
}
