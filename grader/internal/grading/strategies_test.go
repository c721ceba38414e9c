package grading

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/features"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// A program that does not know a strategy has not begun that level, and loses nothing.
func TestUnknownStrategiesCostNothing(t *testing.T) {
	for name, dir := range map[string]string{
		"ignores them": gradertest.Mutant(t, reference.Knobs{}),
		"refuses them": gradertest.Solution(t, `strategies["roundrobin"] =`, `_ =`, `strategies["sticky"] =`, `_ =`, `strategies["cooperative-sticky"] =`, `_ =`),
	} {
		r := gradeDir(t, dir, 1)
		if r.Verdict != report.Pass || len(r.Mistakes) > 0 || !strings.Contains(r.Next, "beyond the lesson") {
			t.Errorf("%s: verdict %s, mistakes %v, next: %s", name, r.Verdict, namedIn(r), r.Next)
		}
		for _, c := range r.Checks {
			if c.Level == "round-robin" || c.Level == "sticky" || c.Level == "cooperative" {
				t.Errorf("%s: the report has the check %s", name, c.Name)
			}
		}
	}
}

// An instructor can make a level beyond the lesson count.
func TestStrategyWithPoints(t *testing.T) {
	dir := t.TempDir()
	if err := os.CopyFS(dir, features.Files); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "5-round-robin/1-in-turn.feature")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, append([]byte("@points:20\n"), text...), 0o666); err != nil {
		t.Fatal(err)
	}
	course, err := LoadCourse(Sources{Features: dir})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		program, verdict string
		points           float64
	}{
		{gradertest.Mutant(t, reference.Knobs{}), report.Fail, 0},
		{gradertest.Mutant(t, reference.Knobs{}, group.RoundRobin), report.Pass, 20},
		{gradertest.Mutant(t, reference.Knobs{PartitionsAsText: true}, group.RoundRobin), report.Fail, 18.3},
	} {
		r, err := Grade(t.Context(), c.program, course, testSettings(t))
		if err != nil {
			t.Fatal(err)
		}
		if l := r.Levels[4]; r.Verdict != c.verdict || l.Points != c.points || l.Of != 20 {
			t.Errorf("verdict %s with %v of %d points, want %s with %v: %s", r.Verdict, l.Points, l.Of, c.verdict, c.points, r.Next)
		}
	}
}
