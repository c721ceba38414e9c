// The race detector makes package regexp allocate at random, which would hide what is measured here.

//go:build !race

package student

import (
	"runtime"
	"strings"
	"testing"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// The grader reads a crash outside the sandbox. A source file can be huge, and a program can print
// any number of frames, so no frame may cost memory in proportion to its file.
func TestFramesDoNotCopyTheirFile(t *testing.T) {
	const size = 1 << 20
	blankLines, longLine := strings.Repeat("\n", size), strings.Repeat("x", size)+"\n"

	for name, c := range map[string]struct {
		language    submission.Language
		file, frame string
		padding     string // padding goes before the starter's code.
	}{
		"Python's main file": {submission.Python, "main.py", "main.py:1", blankLines},
		"a long line":        {submission.Python, "decode.py", `  File "decode.py", line 1`, "import " + longLine},
		"Go":                 {submission.Go, "main.go", "\tmain.go:1", blankLines},
		"a long comment":     {submission.Go, "main.go", "\tmain.go:1", "\n// " + longLine},
		"JavaScript":         {submission.JavaScript, "main.js", "  at f (main.js:1:1)", blankLines},
		"Java":               {submission.Java, "Main.java", "  at Main.f(Main.java:1)", blankLines},
	} {
		s := submission.New(c.language, c.language.Starter(), ".")
		usual := allocatedPerFrame(t, s, c.frame)

		s.Files[c.file] = append([]byte(c.padding), s.Files[c.file]...)
		if extra := allocatedPerFrame(t, s, c.frame) - usual; extra > size/2 {
			t.Errorf("%s: %d KiB of padding cost %d KiB for each frame", name, size>>10, extra>>10)
		}
	}
}

// allocatedPerFrame returns how many bytes are allocated for each repetition of a frame.
func allocatedPerFrame(t *testing.T, s submission.Submission, frame string) int64 {
	const repetitions = 10

	p := newProgram(s, &sandbox.Scratch{Dir: t.TempDir()})
	one := allocatedForCrash(p, frame+"\n")
	many := allocatedForCrash(p, strings.Repeat(frame+"\n", 1+repetitions))
	return (many - one) / repetitions
}

// allocatedForCrash returns how many bytes are allocated to explain a crash at the start.
func allocatedForCrash(p *Program, stderr string) int64 {
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	p.startAdvice(p.readCrash(stderr))
	runtime.ReadMemStats(&after)
	return int64(after.TotalAlloc - before.TotalAlloc)
}
