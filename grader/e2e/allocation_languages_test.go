//go:build nightly && unix

package e2e

import (
	"flag"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
)

var maxResident = flag.Int64("max-resident", 0, "fail if any child process has used more than this many MiB")

// A decoder that allocates before it checks earns the same on every system. The suite languages runs this
// test in Linux's sandbox, and the suite macos runs it without.
func TestAllocatingBeforeChecking(t *testing.T) {
	// A false length of the user data costs the rule "Bad bytes". A false count costs two more rules.
	const all, falseLength, falseCount = 100, 94, 86
	const goLoop, goCheck = "for i := int32(0)", "if n < 0 {"

	for name, c := range map[string]struct {
		file, before, code string
		points             int
	}{
		"go capacity": {"decode.go", goLoop, "s.Topics = make([]string, 0, max(count, 0)); ", falseCount},
		"go length":   {"decode.go", goLoop, "s.Topics = make([]string, max(count, 0))[:0]; ", falseCount},
		"go bytes":    {"decode.go", goCheck, "b := make([]byte, max(n, 0)); b = b[:copy(b, in.left)]; ", all},

		"javascript buffer": {"decode.js", "if (n", "if (n > 0) Buffer.alloc(n); ", all},
		"javascript array":  {"decode.js", "const topics", "new Array(count); ", all},

		"python list":      {"decode.py", "topics = ", "[None] * count; ", falseCount},
		"python bytearray": {"decode.py", "data = ", "bytearray(max(n, 0)); ", falseLength},
		"python catches": {
			"decode.py", "data = ", "try: bytearray(n)\n        except Exception: raise ValueError()\n        ", all,
		},

		"java list":  {"Decode.java", "var topics", "new ArrayList<String>(count); ", falseCount},
		"java bytes": {"Decode.java", "if (n", "var b = new byte[Math.max(n, 0)]; ", falseLength},
	} {
		t.Run(name, func(t *testing.T) {
			how := final()
			how.Tracing = explain.TraceIfNeeded
			files := solutionIn(t, strings.Fields(name)[0])
			checkContains(t, files[c.file], c.before)
			files[c.file] = strings.Replace(files[c.file], c.before, c.code+c.before, 1)

			r := gradeWith(t, files.Write(t, t.TempDir()), must(shipped()), how)
			if r.Points != c.points {
				t.Fatalf("got %d points, want %d. %s", r.Points, c.points, r.Next)
			}
			if c.points == all {
				return
			}

			if got := namedIn(r); !slices.Equal(got, []string{"bad-bytes-crash"}) {
				t.Errorf("named %q", got)
			}
			checkContains(t, r.Problems[0].Hint, "before you allocate")
			checkContains(t, screenOf(t, r), "Your code, and after")
		})
	}

	if used := mostResident(t); *maxResident > 0 && used > *maxResident {
		t.Errorf("a process has used %d MiB", used)
	}
}

func TestCatchingAFailedAllocation(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("the allocation does not fail on macOS")
	}
	const fills = `try { Buffer.alloc(n).forEach((_, i, b) => b[i] = metadata[i]); } catch { throw new Error("bad"); }`

	files := solutionIn(t, "javascript")
	files["decode.js"] = strings.Replace(files["decode.js"], "if (n", fills+"if (n", 1)
	if r := grade(t, files.Write(t, t.TempDir())); r.Points != 100 {
		t.Errorf("%d points. %s", r.Points, r.Next)
	}
}

// Each of these decoders is just above the limit, and only for a moment.
func TestFillingAFalseLength(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux limits the memory that is filled")
	}
	const concat, fill = "Buffer.concat([metadata], n);", "new Uint8Array(n).fill(0);"

	for code, points := range map[string]int{
		concat: 94, fill: 94,
		"try { " + concat + ` } catch { throw new Error("bad"); }`: 100,
	} {
		files := solutionIn(t, "javascript")
		files["decode.js"] = strings.Replace(files["decode.js"], "if (n", "if (n > 0) { "+code+" } if (n", 1)
		if r := gradeWith(t, files.Write(t, t.TempDir()), must(shipped()), final()); r.Points != points {
			t.Errorf("%s: got %d points, want %d", code, r.Points, points)
		}
	}
}

// This draft has no check yet, so it returns two billion bytes.
func TestReturningAHugeBuffer(t *testing.T) {
	const unchecked = "position + length > metadata.length ? Buffer.alloc(length) : take(length)"

	files := solutionIn(t, "javascript")
	files["decode.js"] = strings.Replace(files["decode.js"], "take(length)", unchecked, 1)
	r := gradeWith(t, files.Write(t, t.TempDir()), must(shipped()), final())
	if got := namedIn(r); !slices.Equal(got, []string{"bad-bytes-accepted"}) {
		t.Errorf("named %q", got)
	}
}

// solutionIn returns the files of the course's solution in a language.
func solutionIn(t *testing.T, language string) gradertest.Tree {
	if language == "go" {
		return gradertest.ReadTree(t, gradertest.Solution(t))
	}
	return gradertest.ReadTree(t, filepath.Join("..", "languages", language, "solution"))
}

// mostResident returns the most memory that any child process has used so far, in MiB.
func mostResident(t *testing.T) int64 {
	var usage syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_CHILDREN, &usage); err != nil {
		t.Fatal(err)
	}
	if runtime.GOOS == "darwin" { // It counts bytes, and Linux counts KiB.
		return usage.Maxrss >> 20
	}
	return usage.Maxrss >> 10
}
