package grading

import (
	"context"
	"os"
	"reflect"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

func TestMain(m *testing.M) {
	gradertest.Main(m, map[string]gradertest.Program{canned: answerFromFile})
}

// testCourse is the course that is built in.
var testCourse = sync.OnceValue(func() Course {
	course, err := LoadCourse(Sources{})
	if err != nil {
		panic(err)
	}
	return course
})

// testSettings give a program all the time that it may need on a busy machine.
func testSettings(t testing.TB) Settings {
	t.Helper()
	s := Settings{Limits: student.DefaultLimits()}
	s.Limits.Run = 10 * time.Minute
	var err error
	if s.Limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		t.Fatal(err)
	}
	return s
}

// gradeDir grades a submission with the questions that are always asked.
func gradeDir(t testing.TB, dir string, seed uint64) *report.Report {
	t.Helper()
	s := testSettings(t)
	s.Seed = seed
	r, err := Grade(context.Background(), dir, testCourse(), s)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// namedIn returns the ids of the mistakes in a report, sorted.
func namedIn(r *report.Report) []string {
	ids := []string{}
	for _, m := range r.Mistakes {
		ids = append(ids, m.ID)
	}
	slices.Sort(ids)
	return ids
}

func TestSolutionPassesAll(t *testing.T) {
	s := testSettings(t)
	s.Budget = 10 * time.Minute // enough for all small groups
	r, err := Grade(context.Background(), "../../../solution", testCourse(), s)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range r.Checks {
		if c.Status != report.Passed {
			t.Errorf("%s %s (%s:%d): %s", c.Status, c.Name, c.File, c.Line, c.Message)
		}
	}
	if r.Verdict != report.Pass || len(r.Mistakes) > 0 || r.Counterexample != nil {
		t.Errorf("verdict %s, mistakes %v, counterexample %v", r.Verdict, namedIn(r), r.Counterexample)
	}
	if !r.Searched.Complete || r.Searched.Groups < 10_000 {
		t.Errorf("searched %+v", r.Searched)
	}
}

func TestStarterFailsAll(t *testing.T) {
	r := gradeDir(t, "../../../starter", 0)
	for _, c := range r.Checks {
		if c.Status == report.Passed {
			t.Errorf("passed %s (%s:%d)", c.Name, c.File, c.Line)
		}
	}
	if got := namedIn(r); !slices.Equal(got, []string{mistake.NotImplemented}) {
		t.Errorf("named %v", got)
	}
	if !strings.HasPrefix(r.Next, "Welcome.") || !strings.Contains(r.Next, "decode.go") {
		t.Errorf("the first line is %q", r.Next)
	}
}

// TestCoverage checks that the scenarios catch every variant of every mistake,
// and each scenario something.
func TestCoverage(t *testing.T) {
	c := Cover(testCourse().Suite)
	if len(c.Scenarios) < 45 {
		t.Errorf("only %d scenarios", len(c.Scenarios))
	}
	for what, list := range map[string][]string{"uncaught": c.Uncaught, "untrue tags": c.Untrue, "catch nothing": c.Idle} {
		if len(list) > 0 {
			t.Errorf("%s: %q", what, list)
		}
	}
}

func TestCatalogue(t *testing.T) {
	exercise, err := os.ReadFile("../../../" + report.Exercise)
	if err != nil {
		t.Fatal(err)
	}
	seen := map[string]bool{}
	for _, m := range mistake.Catalogue() {
		if seen[m.ID] {
			t.Errorf("%s is there twice", m.ID)
		}
		seen[m.ID] = true
		if !strings.Contains(string(exercise), "# "+m.Lesson+"\n") {
			t.Errorf("%s: the exercise has no heading %q", m.ID, m.Lesson)
		}
		if m.Hint == "" || m.What == "" || (m.Part == mistake.Program) != (len(m.Variants) == 0) {
			t.Errorf("%s: the row is incomplete", m.ID)
		}
		for i, k := range m.Variants {
			if _, shows := mistake.Smallest(m.Part, k); !shows && !k.NameLengthUnsigned { // that needs a name of 32,768 bytes
				t.Errorf("%s: variant %d shows on no small question: %+v", m.ID, i+1, k)
			}
		}
	}
}

// TestEveryKnobHasARow finds knobs that no mistake uses.
func TestEveryKnobHasARow(t *testing.T) {
	fields := reflect.TypeFor[reference.Knobs]()
	used := map[string]bool{}
	for _, m := range mistake.Catalogue() {
		for _, k := range m.Variants {
			for i := range fields.NumField() {
				if !reflect.ValueOf(k).Field(i).IsZero() {
					used[fields.Field(i).Name] = true
				}
			}
		}
	}
	for i := range fields.NumField() {
		if name := fields.Field(i).Name; !used[name] {
			t.Errorf("no mistake uses the knob %s", name)
		}
	}
}
