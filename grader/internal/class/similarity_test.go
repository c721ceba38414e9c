package class

import (
	"strings"
	"testing"

	"muster/grader/internal/class/export"
	"muster/grader/internal/student/submission"
)

const program = `package main

import "encoding/binary"

// Count reads a count.
func Count(data []byte) int {
	number := binary.BigEndian.Uint32(data)
	return int(int32(number))
}
`

func sumsOf(t *testing.T, files tree) checksums {
	return checksumsOf(export.Upload{Path: files.Write(t, t.TempDir()+"/ann")})
}

// Every change needs a new result, but only some make another program.
func TestChecksums(t *testing.T) {
	edited := func(old, new string) tree { return tree{"a.go": strings.ReplaceAll(program, old, new)} }
	original := sumsOf(t, tree{"a.go": program})

	for change, test := range map[string]struct {
		files  tree
		isCopy bool
	}{
		"file name":  {files: tree{"b.go": program}, isCopy: true},
		"folder":     {files: tree{"starter/a.go": program}, isCopy: true},
		"examples":   {files: tree{"a.go": program, "examples.feature": "Feature: x"}, isCopy: true},
		"empty file": {files: tree{"a.go": program, "b.go": "// nothing\n"}, isCopy: true},
		"names":      {files: edited("number", "n"), isCopy: true},
		"comment":    {files: edited("reads a count", "is mine"), isCopy: true},
		"layout":     {files: edited("\n\treturn", "; return"), isCopy: true},
		"byte order": {files: edited("Big", "Little")},
		"type":       {files: edited("(int32", "(uint32")},
		"variable":   {files: edited("(number)", "(data)")},
		"more code":  {files: tree{"a.go": program, "b.go": "package main\nvar x = 1\n"}},
		"language":   {files: tree{"main.py": "print(1)\n"}},
	} {
		got := sumsOf(t, test.files)
		if got.files == original.files || (got.program == original.program) != test.isCopy {
			t.Errorf("%s: got %+v for %+v", change, got, original)
		}
	}

	if sumsOf(t, tree{"run": "a = 1\n\n# mine\nb = 2"}).program != sumsOf(t, tree{"run": "a=1\nb=2\n"}).program {
		t.Error("in another language, formatting makes another program")
	}
}

func TestStartersAreNobodysCopy(t *testing.T) {
	for _, l := range []submission.Language{submission.Go, submission.Python, submission.JavaScript, submission.Java} {
		if ownChecksum(l, l.Starter()) != "" {
			t.Errorf("the starter for %v is taken for a student's own code", l)
		}
	}
}
