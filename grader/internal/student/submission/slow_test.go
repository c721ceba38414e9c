//go:build slow

package submission

import (
	"path/filepath"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/gradertest"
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
	for name, content := range s.Files {
		copies.Assert(t, name, content)
	}
	copies.Assert(t, Go.ReplayFile(), []byte(gradertest.ReadFile(t, s.Dir+"/"+Go.ReplayFile())))
	copies.Assert(t, ExamplesFile, s.Examples)
	checkNames(t, s.Added, "")
}
