package report

import (
	"strings"
	"testing"

	"muster/grader/internal/text"
)

func TestClassGolden(t *testing.T) {
	for name, c := range map[string]*Class{"class": smallClass(), "class-empty": NewClass(), "class-big": bigClass(300)} {
		var out, table strings.Builder
		if err := WriteClassTerminal(&out, c, "path/to/results"); err != nil {
			t.Fatal(err)
		}
		checkWidth(t, out.String())
		golden(t, name+".terminal", out.String())
		if err := WriteClassCSV(&table, c); err != nil {
			t.Fatal(err)
		}
		if name != "class-big" {
			golden(t, name+".csv", table.String())
		}
	}
}

// A message about a submission stays on one line and is no command for a CI
// system.
func TestClassLine(t *testing.T) {
	for _, evil := range []string{"x\n::error::owned", "x\r\n5/5 ann: pass", "::error::x", "##[error]x", " ::stop-commands::x"} {
		var out strings.Builder
		if err := text.WriteLine(&out, "1/5 eve: broken. "+evil); err != nil {
			t.Fatal(err)
		}
		line := strings.TrimSuffix(out.String(), "\n")
		if strings.ContainsAny(line, "\n\r") || strings.Contains(line, " ::") || strings.Contains(line, "##[") {
			t.Errorf("%q became %q", evil, out.String())
		}
	}
}

func TestSpreadsheetFormulas(t *testing.T) {
	for _, name := range []string{"=1+1", "+1", "-1", "@SUM(A1)", "\tx", "\rx"} {
		var out strings.Builder
		c := &Class{Submissions: []ClassEntry{{Name: name}}}
		if err := WriteClassCSV(&out, c); err != nil {
			t.Fatal(err)
		}
		if row := strings.Split(out.String(), "\n")[1]; !strings.HasPrefix(strings.TrimPrefix(row, `"`), "'") {
			t.Errorf("%q: %q", name, row)
		}
	}
}
