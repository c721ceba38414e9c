package submission

import (
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

const counter = `package main

import "encoding/binary"

// Count reads a count.
func Count(data []byte) int {
	number := binary.BigEndian.Uint32(data)
	return int(int32(number))
}
`

func fingerprintOf(t *testing.T, files gradertest.Tree) string {
	s, err := Read(files.Write(t, t.TempDir()))
	if err != nil {
		t.Fatal(err)
	}
	return s.OwnFiles().Fingerprint()
}

func TestFingerprint(t *testing.T) {
	type tree = gradertest.Tree
	edited := func(old, new string) tree { return tree{"a.go": strings.ReplaceAll(counter, old, new)} }
	original := fingerprintOf(t, tree{"a.go": counter})

	for change, test := range map[string]struct {
		files  tree
		isCopy bool
	}{
		"file name":  {files: tree{"b.go": counter}, isCopy: true},
		"folder":     {files: tree{"starter/a.go": counter}, isCopy: true},
		"examples":   {files: tree{"a.go": counter, "examples.feature": "Feature: x"}, isCopy: true},
		"empty file": {files: tree{"a.go": counter, "b.go": "// nothing\n"}, isCopy: true},
		"names":      {files: edited("number", "n"), isCopy: true},
		"comment":    {files: edited("reads a count", "is mine"), isCopy: true},
		"layout":     {files: edited("\n\treturn", "; return"), isCopy: true},
		"byte order": {files: edited("Big", "Little")},
		"type":       {files: edited("(int32", "(uint32")},
		"variable":   {files: edited("(number)", "(data)")},
		"more code":  {files: tree{"a.go": counter, "b.go": "package main\nvar x = 1\n"}},
		"language":   {files: tree{"main.py": "print(1)\n"}},
	} {
		if got := fingerprintOf(t, test.files); (got == original) != test.isCopy {
			t.Errorf("%s: got %s for %s", change, got, original)
		}
	}
}

func TestFingerprintInOtherLanguages(t *testing.T) {
	for file, versions := range map[string][3]string{ // a program, a copy, and another program
		"main.py": {
			"def f(a):\n    return min(a, f'#{a}')\n",
			"def g(b):  # mine\n    \"\"\"Says\n    much.\"\"\"\n    return min( b , f'#{b}' )\n",
			"def f(a):\n    return max(a, f'#{a}')\n",
		},
		"main.js": {
			"const f = (a) => a.sort('//', `no a in ${a}`);",
			"/* mine */ const g=(b)=>\n  b.sort('//', `no a in ${b}`) // too",
			"const f = (a) => a.flat('//', `no a in ${a}`);",
		},
		"Main.java": {
			"class Main { int n = b.getInt(); }",
			"/** Mine. */\nclass Main {\n  int count = buf.getInt();\n}",
			"class Main { int n = b.getShort(); }",
		},
	} {
		of := func(i int) string { return Files{file: []byte(versions[i])}.Fingerprint() }
		if of(0) != of(1) || of(0) == of(2) {
			t.Errorf("%s: the copy is found: %v; the other program is accused: %v",
				file, of(0) == of(1), of(0) == of(2))
		}
	}
}

func TestStartersAreNobodysCopy(t *testing.T) {
	for l := range Other {
		if starter := (Submission{Language: l, Files: l.Starter()}); starter.OwnFiles().Fingerprint() != "" {
			t.Errorf("the starter for %v is taken for a student's own code", l)
		}
	}
}

// If each opening were a token of its own, each would be followed by a search for its end.
func TestUnclosedTextIsOneToken(t *testing.T) {
	for _, test := range []struct{ file, source string }{
		{file: "a.js", source: "/* a /* b\n/* c"},
		{file: "a.go", source: `"a \" b \" c`},
		{file: "a.py", source: `'a \' b \' c`},
	} {
		if got := tokenIn(test.file).FindString(test.source); got != test.source {
			t.Errorf("the first token of %q is %q", test.source, got)
		}
		if got := codeOf(test.file, []byte(test.source)); string(got) != test.source {
			t.Errorf("the code of %q is %q", test.source, got)
		}
	}
}
