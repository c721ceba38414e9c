package line

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/student"
)

func TestMain(m *testing.M) { gradertest.Main(m, nil) }

// style is a right program: a submission in testdata, and changes that make it
// right.
type style struct {
	dir     string
	changes []string // old, new, old, new and so on
}

const submissions = "../../../e2e/testdata/submissions/"

var styles = map[string]style{
	"solution": {"../../../../solution", nil},
	"cursor":   {submissions + "go-cursor-reader-6", []string{"p <= sp.end", "p < sp.end"}},
	"terse": {submissions + "go-terse-5", []string{
		"(t.Partitions - p) / (len(who) - i)", "(t.Partitions - p + len(who) - i - 1) / (len(who) - i)"}},
	"one main": {submissions + "go-lukas-onebigmain-1", []string{
		"\"os\"\n", "\"os\"; \"sort\"\n", "						if len(wer) > 0 {\n", "						sort.Strings(wer)\n						if len(wer) > 0 {\n"}},
	"functions": {submissions + "go-small-funcs-9", []string{
		"return partitions / members * i", "return partitions/members*i + min(i, partitions%members)"}},
	"workers": {submissions + "go-workers-12", nil},
	"positions": {submissions + "go-priya-7", []string{
		"		sort.Strings(ids)\n\n", "		if len(ids) == 0 {\n			continue\n		}\n		sort.Strings(ids)\n"}},
}

// slip is one small mistake in a program of a style.
type slip struct{ style, old, new string }

// write writes the program with the slip, and returns the folder, the file and the line of
// the slip.
func (s slip) write(t testing.TB) (dir, file string, line int) {
	t.Helper()
	style := styles[s.style]
	dir = t.TempDir()
	names, err := filepath.Glob(filepath.Join(style.dir, "*.go"))
	if err != nil || len(names) == 0 {
		t.Fatal(style.dir, err)
	}
	changed := 0
	for _, name := range names {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		text := string(source)
		for c := range slices.Chunk(style.changes, 2) {
			if strings.Count(text, c[0]) == 1 {
				text = strings.Replace(text, c[0], c[1], 1)
				changed++
			}
		}
		if before, after, found := strings.Cut(text, s.old); found && line == 0 && !strings.HasSuffix(name, "_test.go") {
			file, line = filepath.Base(name), 1+strings.Count(before, "\n")
			text = before + s.new + after
		}
		gradertest.WriteFile(t, filepath.Join(dir, filepath.Base(name)), text)
	}
	if line == 0 || changed != len(style.changes)/2 {
		t.Fatalf("%s has no %q, or cannot be made right", s.style, s.old)
	}
	return dir, file, line
}

// quickLimits are for programs of which some hang.
func quickLimits() student.Limits {
	limits := student.DefaultLimits()
	limits.Request, limits.Run = 500*time.Millisecond, 2*time.Second
	return limits
}

// evidenceOf returns evidence on one op from the program in dir.
func evidenceOf(t testing.TB, dir string) evidence.Cases {
	t.Helper()
	limits := quickLimits()
	p, err := student.Build(context.Background(), dir, limits)
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	leader := p.Leader(limits)
	defer leader.Close()
	questions := slices.Concat(questions.Random(1, 150), questions.SmallSubscriptions()[:400], questions.SmallGroups()[:400])
	answers, _ := leader.Ask(context.Background(), questions)
	all := mistake.NewEvidence(questions, answers, false)
	for _, op := range []group.Op{group.Decode, group.Assign} {
		isOther := func(e *evidence.Case) bool { return e.Question.Op != op }
		some := slices.DeleteFunc(slices.Clone(all), isOther)
		if slices.ContainsFunc(some, (*evidence.Case).Wrong) {
			return some
		}
	}
	return all
}
