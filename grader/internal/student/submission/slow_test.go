//go:build slow

package submission

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// The embedded starter is a copy of starter/.
func TestGoStarter(t *testing.T) {
	defer func() {
		if t.Failed() {
			t.Log("The grader's copy of starter/ is out of date. If your change is meant for all students, run:\n" +
				"go generate ./grader/internal/student/submission")
		}
	}()

	s := mustRead(t, filepath.Join(gradertest.Root(), "starter"))
	copies := goldie.New(t, goldie.WithFixtureDir("gostarter"), goldie.WithNameSuffix(".txt"))
	for name, content := range s.handedIn() {
		copies.Assert(t, name, content)
	}
	copies.Assert(t, Go.ReplayFile(), []byte(gradertest.ReadFile(t, s.Dir+"/"+Go.ReplayFile())))
	copies.Assert(t, ExamplesFile, s.Examples)
	checkNames(t, s.Added, "")
}

// The embedded checksums are those of the solutions.
func TestSolutionSums(t *testing.T) {
	var sums strings.Builder
	for l := range Other {
		s := mustRead(t, solutionFolder(l))
		for _, op := range lessonOps {
			_, file := l.Function(op)
			sums.WriteString(l.solutionLine(op, s.Files[file]) + "\n")
		}
	}

	file := goldie.New(t, goldie.WithFixtureDir("checksums"), goldie.WithNameSuffix(".sum"))
	file.Assert(t, "solution", []byte(sums.String()))
	if t.Failed() {
		t.Log("After a change to a solution, run: go generate ./grader/internal/student/submission")
	}
}

func solutionFolder(l Language) string {
	if l == Go {
		return filepath.Join(gradertest.Root(), "solution")
	}
	return filepath.Join(gradertest.Root(), "grader/languages", strings.ToLower(l.String()), "solution")
}

func TestCopyOfTheSolutionIsRecognised(t *testing.T) {
	for l := range Other {
		copied := texts{}
		for _, op := range lessonOps {
			_, file := l.Function(op)
			source := gradertest.ReadFile(t, filepath.Join(solutionFolder(l), file))
			copied[file] = "\n" + strings.ReplaceAll(source, "metadata", "given")
		}
		_, assignor := l.Function(group.Assign)

		check := func(name string, files texts, want bool) {
			if got := mustRead(t, writeFolder(t, files)).IsSolution(); got != want {
				t.Errorf("%v, %s: got %v", l, name, got)
			}
		}
		check("a renamed copy", copied, true)
		check("only the assignor", halfFinished(l, texts{assignor: copied[assignor]}), false)
		check("an unused copy", merged(finished(l), in("lecture", copied)), false)
		if l == Java {
			check("a moved copy", inPackage(merged(finished(l), copied)), true)
		}
		if l == Python {
			imports := texts{"decode.py": "from lib.decode import *", "assign.py": "from lib.assign import *"}
			check("an imported copy", merged(imports, in("lib", copied)), true)
		}
	}
}

// The formatter of VS Code and Eclipse fills each paragraph of a Java comment to 80 columns. It keeps the
// plumbingMark in one line only if that begins a paragraph.
func TestPlumbingMarkBeginsAParagraph(t *testing.T) {
	for _, name := range []string{"Main.java", "Json.java"} {
		if !strings.Contains(string(Java.Starter()[name]), "\n * <p>"+plumbingMark) {
			t.Errorf("no paragraph of %s begins with %q", name, plumbingMark)
		}
	}
}

// Students keep their main file through an update, and any difference from the grader's copy counts as their
// edit. Their code may also rely on what that file imports: Python's traceback brings collections.abc along. So
// a change to these files can change scores, and needs a step in the changelog.
func TestMainFilesAreTheReleasedOnes(t *testing.T) {
	for language, want := range map[Language]string{
		Go:         "228df0da2ef08b93",
		Python:     "33f3eced6e47990d",
		JavaScript: "62fda8e47ac3d79c",
		Java:       "5bc903e357bdaf9e",
	} {
		if got := fmt.Sprintf("%.8x", sha256.Sum256(language.Starter()[language.MainFile()])); got != want {
			t.Errorf("%s has the checksum %s, want %s", language.MainFile(), got, want)
		}
	}
}
