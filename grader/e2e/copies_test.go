//go:build slow

package e2e

import (
	"os"
	"path/filepath"
	"testing"

	"muster/grader/internal/class/summary"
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
