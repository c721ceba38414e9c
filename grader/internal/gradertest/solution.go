package gradertest

import (
	"path/filepath"
	"strings"
	"testing"
)

// Edit replaces the first occurrence of some text in the solution.
type Edit struct{ Old, New string }

// After returns an Edit that inserts a line of code after the given text.
func After(text, code string) Edit { return Edit{Old: text, New: text + code + "\n"} }

// These lines of the solution are places after which tests insert code; see After.
const (
	MainBegins   = "func main() {\n"
	DecodeBegins = "func DecodeSubscription(metadata []byte) (Subscription, error) {\n"
	AssignBegins = "func AssignRange(topics []Topic, members []Member) (Assignment, error) {\n"
	InnerLoop    = "for p := start; p < start+count; p++ {\n"
)

// Descending is an Edit that makes the solution sort the members in descending order, which is
// wrong.
var Descending = Edit{Old: "return compareStrings(a.ID, b.ID)", New: "return compareStrings(b.ID, a.ID)"}

// ImportInAssign returns an Edit that adds an import of the named package to assign.go.
func ImportInAssign(name string) Edit { return After("\t\"unicode/utf16\"\n", `"`+name+`"`) }

// WithoutStamp returns a starter's main file without its first line, so that the file runs as it is.
func WithoutStamp(main string) string {
	_, rest, _ := strings.Cut(main, "\n")
	return rest
}

// Solution returns the folder of a copy of the solution, with the edits applied. Like most
// students' programs, the copy omits strategies.go, which holds the optional strategies. That file
// is included only if an edit applies to it. An edited main.go loses its stamp.
func Solution(t testing.TB, edits ...Edit) string {
	t.Helper()
	dir := t.TempDir()
	for _, name := range []string{"main.go", "decode.go", "assign.go", "strategies.go"} {
		source := ReadFile(t, filepath.Join(Root(), "solution", name))

		original := source
		var elsewhere []Edit
		for _, edit := range edits {
			if !strings.Contains(source, edit.Old) {
				elsewhere = append(elsewhere, edit)
			}
			source = strings.Replace(source, edit.Old, edit.New, 1)
		}
		if name == "main.go" && source != original {
			source = WithoutStamp(source)
		}
		if name != "strategies.go" || len(edits) > 0 {
			WriteFile(t, filepath.Join(dir, name), source)
		}
		edits = elsewhere
	}

	if len(edits) > 0 {
		t.Fatalf("the solution has no %q to change", edits[0].Old)
	}
	return dir
}
