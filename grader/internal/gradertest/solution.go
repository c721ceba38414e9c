package gradertest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// Places in the solution that tests change.
const (
	MainBegins   = "func main() {\n"
	DecodeBegins = "func DecodeSubscription(metadata []byte) (Subscription, error) {\n"
	AssignBegins = "func AssignRange(topics []Topic, members []Member) (Assignment, error) {\n"
	InnerLoop    = "for p := start; p < start+count; p++ {\n"
	ByID         = "return compareStrings(a.ID, b.ID)"
	Descending   = "return compareStrings(b.ID, a.ID)"
)

// Solution returns the folder of a copy of the solution in which some text is
// replaced, once each: old, new, old, new and so on. Like most students' programs, it
// has nothing beyond the lesson, unless that is what is replaced.
func Solution(t testing.TB, changes ...string) string {
	t.Helper()
	names, texts := []string{"main.go", "decode.go", "assign.go", "strategies.go"}, []string{}
	for _, name := range names {
		source, err := os.ReadFile(filepath.Join(root(), "solution", name))
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(source))
	}
	beyond := texts[3]
	for i := 0; i < len(changes); i += 2 {
		at := slices.IndexFunc(texts, func(text string) bool { return strings.Contains(text, changes[i]) })
		if at < 0 {
			t.Fatalf("the solution has no %q to change", changes[i])
		}
		texts[at] = strings.Replace(texts[at], changes[i], changes[i+1], 1)
	}
	dir := t.TempDir()
	for i, name := range names {
		if texts[i] != beyond {
			WriteFile(t, filepath.Join(dir, name), texts[i])
		}
	}
	return dir
}

// root returns the root folder of the repository.
func root() string {
	dir := packageDir
	for dir != filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			break
		}
		dir = filepath.Dir(dir)
	}
	return dir
}

// packageDir is the folder in which the tests were started; some leave it.
var packageDir, _ = os.Getwd()
