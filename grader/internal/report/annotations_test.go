package report

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
)

var workflowCommand = regexp.MustCompile(`^::(error|warning) ([^:]*)::(.*)$`)

// unescape decodes a value as GitHub documents it, with the percent sign last.
var unescape = strings.NewReplacer("%0D", "\r", "%0A", "\n", "%3A", ":", "%2C", ",", "%25", "%")

// annotationsOf reads the workflow commands for a report as a runner does.
func annotationsOf(t *testing.T, r *Report) []annotation {
	t.Helper()
	var out []annotation
	for line := range strings.Lines(written(t, WriteGitHub, r)) {
		parts := workflowCommand.FindStringSubmatch(strings.TrimSuffix(line, "\n"))
		if parts == nil {
			t.Fatalf("not a command: %q", line)
		}
		a := annotation{level: parts[1], message: unescape.Replace(parts[3])}
		fields := map[string]*string{"file": &a.file, "line": &a.line, "col": &a.column, "title": &a.title}
		for _, property := range strings.Split(parts[2], ",") {
			name, value, _ := strings.Cut(property, "=")
			if fields[name] == nil {
				t.Fatalf("unknown property: %q", property)
			}
			*fields[name] = unescape.Replace(value)
		}
		out = append(out, a)
	}
	return out
}

// failedBuild returns the report on a build with this output.
func failedBuild(dir, output string) *Report {
	r := New(dir)
	r.Verdict, r.Next, r.Build.Output = Broken, "Your program does not compile.", output
	return r
}

func TestAnnotations(t *testing.T) {
	unflushed, failing, unfinished := right(), oneMistake(), right()
	unflushed.Mistakes = []Mistake{numericOrder}
	failing.Mistakes = nil // as with --scenario, which does not look for mistakes
	unfinished.Verdict, unfinished.Next = Fail, "Every check passed, but not every extra question could be asked."
	const compile = "Your program does not compile"
	for name, c := range map[string]struct {
		r    *Report
		want []annotation
	}{
		"right":      {right(), nil},
		"mistake":    {oneMistake(), []annotation{{"error", "", "", "", numericOrder.Title, numericOrder.What + "\nHint: " + numericOrder.Hint + "\nRead: " + numericOrder.Lesson}}},
		"unflushed":  {unflushed, []annotation{{"warning", "", "", "", numericOrder.Title, numericOrder.What + "\nHint: " + numericOrder.Hint + "\nRead: " + numericOrder.Lesson}}},
		"checks":     {failing, []annotation{{"error", "features/06-order.feature", "6", "", failing.Checks[1].Name, failing.Checks[1].Message}}},
		"unfinished": {unfinished, []annotation{{"error", "", "", "", wholeProgram, unfinished.Next}}},
		"counts":     {oneMistake().Disclosed(Counts), []annotation{{"error", "", "", "", wholeProgram, "One thing to fix."}}},
		"compiler": {failedBuild("./a,b", "a,b/x.go:2:3: 50% of a:b\n    more\na,b/y.go:7: no column\n... and more"), []annotation{
			{"error", "a,b/x.go", "2", "3", compile, "50% of a:b\n    more"}, {"error", "a,b/y.go", "7", "", compile, "no column"}}},
		"whole file":    {failedBuild("a", "a/x.c: only Go can be compiled here"), []annotation{{"error", "a/x.c", "", "", compile, "only Go can be compiled here"}}},
		"here":          {failedBuild(".", "x.go:2:3: no"), []annotation{{"error", "x.go", "2", "3", compile, "no"}}},
		"Windows":       {failedBuild("C:/a", "C:/a/x.go:2:3: no"), []annotation{{"error", "C:/a/x.go", "2", "3", compile, "no"}}},
		"foreign files": {failedBuild("a", "features/01.feature:2:3: no"), []annotation{{"error", "", "", "", wholeProgram, compile + ".\nfeatures/01.feature:2:3: no"}}},
		"no place":      {failedBuild("a", "make: no rule"), []annotation{{"error", "", "", "", wholeProgram, compile + ".\nmake: no rule"}}},
	} {
		if got := annotationsOf(t, c.r); fmt.Sprint(got) != fmt.Sprint(c.want) {
			t.Errorf("%s:\ngot  %q\nwant %q", name, got, c.want)
		}
	}
}

// GitHub shows at most 10 annotations of a step.
func TestMaxAnnotations(t *testing.T) {
	r := hostile()
	r.Mistakes, r.Conditions = nil, nil
	if got := annotationsOf(t, r); len(got) != 10 {
		t.Errorf("%d annotations, want 10", len(got))
	}
}
