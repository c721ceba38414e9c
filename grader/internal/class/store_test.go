package class

import (
	"errors"
	"strings"
	"testing"

	"muster/grader/internal/report"
)

// verdicts returns a class on one line.
func verdicts(c *report.Class) string {
	var all []string
	for _, entry := range c.Submissions {
		all = append(all, entry.Name+"="+entry.Verdict)
	}
	return strings.Join(all, " ")
}

// verdictsIn returns the verdicts of the class in a store.
func verdictsIn(t *testing.T, dir string) string {
	t.Helper()
	c, err := Store{dir}.Summary()
	if err != nil {
		t.Fatal(err)
	}
	return verdicts(c)
}

func TestMergeDifferentResults(t *testing.T) {
	one, other, into := t.TempDir(), t.TempDir(), t.TempDir()
	if err := errors.Join(
		gradeFakes(folder(t, map[string]string{"bob/do.go": "pass"}), one),
		gradeFakes(folder(t, map[string]string{"bob/do.go": "fail x"}), other)); err != nil {
		t.Fatal(err)
	}
	if _, err := (Store{into}).Merge([]string{one, other}); err == nil || !strings.Contains(err.Error(), "bob has different results in") {
		t.Errorf("got %v", err)
	}
	if len(readTree(t, into)) > 0 {
		t.Error("something was copied")
	}
}

// A submission that only one part could grade has that result. One that no part
// could grade is in the class as such, not with the result of an earlier run.
func TestMergeTrouble(t *testing.T) {
	class := folder(t, map[string]string{"a/do.go": "pass", "b/do.go": "pass"})
	before, after, into := t.TempDir(), t.TempDir(), t.TempDir()
	if err := errors.Join(gradeFakes(class, before), gradeFakes(class, after)); err != nil {
		t.Fatal(err)
	}
	writeFile(t, class+"/a/do.go", "trouble")
	if err := gradeFakes(class, after); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		parts []string
		want  string
	}{
		{[]string{after}, "a=trouble b=pass"}, {[]string{after, before}, "a=pass b=pass"}, {[]string{before, after}, "a=pass b=pass"},
	} {
		if merged, err := (Store{into}).Merge(c.parts); err != nil || verdicts(merged) != c.want {
			t.Errorf("got %v, error %v; want %s", verdicts(merged), err, c.want)
		}
	}
}

func TestMergeDamage(t *testing.T) {
	for content, want := range map[string]string{
		"null":                           "was not written by this version",
		`{"schema":1,"verdict":"pass"}`:  "was not written by this version",
		`{"schema":99,"submissions":[]}`: "was not written by this version",
		"{":                              "unexpected end",
	} {
		dir := folder(t, map[string]string{"class.json": content})
		if _, err := (Store{t.TempDir()}).Merge([]string{dir}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", content, err, want)
		}
	}
	if _, err := (Store{t.TempDir()}).Merge([]string{t.TempDir()}); err == nil || !strings.Contains(err.Error(), "class.json") {
		t.Errorf("an empty folder: got %v", err)
	}
	whole := t.TempDir()
	if err := gradeFakes(folder(t, map[string]string{"a/do.go": "pass", "b/do.go": "pass"}), whole); err != nil {
		t.Fatal(err)
	}
	writeFile(t, whole+"/submissions/a.json", `{"half`)
	if _, err := (Store{t.TempDir()}).Merge([]string{whole}); err == nil || !strings.Contains(err.Error(), "the result of a in "+whole+" cannot be read, so grade it again") {
		t.Errorf("half a result: %v", err)
	}
}
