package class

import (
	"slices"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/student/submission"
)

const program = `package main

import "encoding/binary"

// Count reads a count.
func Count(b []byte) int {
	n := binary.BigEndian.Uint32(b)
	return int(int32(n))
}
`

// files returns the files of a submission from names and contents in turn.
func files(namesAndContents ...string) submission.Files {
	files := submission.Files{}
	for i := 0; i < len(namesAndContents); i += 2 {
		files[namesAndContents[i]] = []byte(namesAndContents[i+1])
	}
	return files
}

func TestOwnChecksum(t *testing.T) {
	const head = "package main\nimport \"encoding/binary\"\n"
	original := ownChecksum(files("a.go", program))
	for change, other := range map[string]submission.Files{
		"file name": files("b.go", program),
		"names":     files("a.go", head+"func readCount(data []byte) int { x := binary.BigEndian.Uint32(data); return int(int32(x)) }"),
		"comments and formatting": files("a.go", "/* mine */package main\n\n\nimport \"encoding/binary\"\nfunc Count(b []byte) int {\n"+
			"n := binary.BigEndian.Uint32(b) // read\n\n\treturn int(int32(n))\n}"),
		"an empty file": files("a.go", program, "b.go", "// nothing\n"),
	} {
		if ownChecksum(other) != original {
			t.Errorf("a change of %s makes a different program", change)
		}
	}
	for change, other := range map[string]submission.Files{
		"byte order": files("a.go", head+"func Count(b []byte) int { n := binary.LittleEndian.Uint32(b); return int(int32(n)) }"),
		"type":       files("a.go", head+"func Count(b []byte) int { n := binary.BigEndian.Uint32(b); return int(uint32(n)) }"),
		"variable":   files("a.go", head+"func Count(b []byte) int { n := binary.BigEndian.Uint32(b); return int(int32(b)) }"),
		"files":      files("a.go", program, "b.go", "package main\nvar x = 1\n"),
		"language":   files("run", "print(1)\n"),
		"everything": files(),
	} {
		if ownChecksum(other) == original {
			t.Errorf("a change of %s makes no difference", change)
		}
	}
	if ownChecksum(files("run", "a = 1\n\n# mine\nb = 2")) != ownChecksum(files("run", "a=1\nb=2\n")) {
		t.Error("in another language, formatting makes a different program")
	}
}

func TestChecksum(t *testing.T) {
	seen := map[string]string{}
	for name, sum := range map[string]string{
		"files":             checksum(files("a", "x", "b", "y"), "s"),
		"different content": checksum(files("a", "x", "b", "z"), "s"),
		"different name":    checksum(files("a", "x", "c", "y"), "s"),
		"other settings":    checksum(files("a", "x", "b", "y"), "t"),
		"moved content":     checksum(files("a", "xb", "b", "y"), "s"),
		"fewer files":       checksum(files("a", "x"), "s"),
		"no files":          checksum(files(), "s"),
	} {
		if other, ok := seen[sum]; ok {
			t.Errorf("%s and %s have the same checksum", name, other)
		}
		seen[sum] = name
	}
}

// What everybody was given is nobody's copy. With GOLDIE_UPDATE=1, the test writes
// the checksums of starter/ and solution/ again.
func TestHandedOut(t *testing.T) {
	var sums []string
	for _, dir := range []string{"../../../starter", "../../../solution"} {
		work, err := submission.Read(dir)
		if err != nil || len(work.Files) < 3 {
			t.Fatal(work, err)
		}
		given := work.Files
		sums = append(sums, fileChecksums(given)...)
		if sum := ownChecksum(given); sum != "" {
			t.Errorf("%s is taken for a student's own program", dir)
		}
		given["assign.go"] = []byte(program)
		if ownChecksum(given) != ownChecksum(files("assign.go", program)) {
			t.Errorf("what is left of %s makes a different program", dir)
		}
	}
	slices.Sort(sums)
	sums = slices.Compact(sums) // main.go is the same
	goldie.New(t, goldie.WithFixtureDir("."), goldie.WithNameSuffix(".txt")).Assert(t, "handed_out", []byte(strings.Join(sums, "\n")+"\n"))
}
