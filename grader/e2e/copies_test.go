//go:build slow

package e2e

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/class/summary"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// areCopies reports whether two students who hand in the same folder are listed as possible copies.
func areCopies(dir string) bool {
	s := must(submission.Read(dir))
	r := report.New(dir)
	r.Work = &report.Work{IsShort: s.Language.IsShort(s.OwnFiles())}

	class := summary.New()
	for range 2 {
		class.Add(summary.Entry{Program: s.OwnFiles().Fingerprint()}, r)
	}
	class.Finish(nil)
	return len(class.Same) > 0
}

func TestOnlyLargerProgramsAreCopies(t *testing.T) {
	const oneTopic, allFields, firstAssignor = 2, 4, 6

	// The Java student begins with helpers that no text dictates.
	for _, style := range []string{"go", "python-slices", "python-struct", "javascript"} {
		if areCopies(atSave(t, style, oneTopic)) {
			t.Errorf("%s: the first steps are listed", style)
		}
	}

	for _, style := range []string{"go", "python-slices", "python-struct", "javascript", "java"} {
		if !areCopies(atSave(t, style, allFields)) {
			t.Errorf("%s: a decoder is not listed", style)
		}

		dir := atSave(t, style, firstAssignor)
		_, decoder := must(submission.Read(dir)).Language.Function(group.Decode)
		if err := os.Remove(filepath.Join(dir, decoder)); err != nil {
			t.Fatal(err)
		}
		if !areCopies(dir) {
			t.Errorf("%s: an assignor is not listed", style)
		}
	}
}

func TestOnlyOwnCodeInAMainFileMakesACopy(t *testing.T) {
	const version, allFields = 1, 4

	for style, statement := range map[string]string{
		"go":            `func init() { println("here") }`,
		"python-slices": `print("here")`,
		"javascript":    `console.log("here");`,
		"java":          `class Debug { static { System.out.println("here"); } }`,
	} {
		s := must(submission.Read(atSave(t, style, allFields)))
		main := s.Language.MainFile()
		_, decoder := s.Language.Function(group.Decode)

		if !areCopies(gradertest.Tree{main: string(s.Files[decoder])}.Write(t, t.TempDir())) {
			t.Errorf("%s: a decoder in the main file is not listed", style)
		}

		printing := gradertest.WithoutStamp(string(s.Files[main])) + statement
		reformatted := strings.NewReplacer("You do not need", "", " = ", "=", "(r", "(\nr").Replace(printing)
		for _, source := range []string{printing, reformatted} {
			dir := atSave(t, style, version)
			if style == "java" { // This student's first step already has helpers.
				dir = atSave(t, style, 0)
			}
			gradertest.WriteFile(t, filepath.Join(dir, main), source)
			if areCopies(dir) {
				t.Errorf("%s: a beginner with a print in the main file is listed", style)
			}
		}
	}
}
