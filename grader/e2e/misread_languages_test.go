//go:build nightly

package e2e

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// Each of these decoders has lost its place, prints, and crashes. That makes the tallest verdict.
func TestMisreadFieldHasItsBytesAndItsCode(t *testing.T) {
	t.Parallel()
	const userData = 4 // At this save, the decoder has all fields and no checks.
	const why = "Now: The version. A crash or an error at a later field"

	for style, bug := range map[string]struct{ file, old, new, crash, value string }{
		"go": {
			file: "decode.go", old: "pos += 2 + n", new: `pos += n; println("a\nb\nc")`,
			crash: "decode.go:16", value: "pos=9",
		},
		"python-struct": {
			file: "decode.py", old: "pos += struct.calcsize(form)",
			new:   `pos += struct.calcsize(form) + 2 * form.endswith("s"); print(pos)`,
			crash: "decode.py:8", value: "24949s", // The letters "au" are 0x6175.
		},
		"javascript": {
			file: "decode.js", old: ".toString());", new: `.toString()), take(2), console.log("a\nb\nc");`,
			crash: "decode.js:10", value: `dit\u0000`,
		},
		"java": {
			file: "Decode.java", old: "int n = ", new: `take(b, 2); System.out.println("a\nb\nc"); int n = `,
			crash: "Decode.java:7", value: "at byte 13 of 17",
		},
	} {
		t.Run(style, func(t *testing.T) {
			t.Parallel()
			dir := atSave(t, style, userData)
			file := filepath.Join(dir, bug.file)
			gradertest.WriteFile(t, file, strings.Replace(gradertest.ReadFile(t, file), bug.old, bug.new, 1))

			how := final()
			how.Tracing = explain.TraceIfNeeded
			r := gradeWith(t, dir, must(shipped()), how)
			checkContains(t, screenOf(t, r), "you take", "It crashes at starter/"+bug.crash, bug.value, why)
			checkCrowdedVerdictFits(t, *r)

			var page strings.Builder
			if err := report.WriteHTML(&page, r); err != nil {
				t.Fatal(err)
			}
			checkContains(t, page.String(), "<mark>", "It crashes at "+bug.crash, bug.value, why)

			if got := namedIn(r); slices.Contains(got, "crash") || r.Problems[0].Symptom {
				t.Errorf("named %q, and Symptom is %v", got, r.Problems[0].Symptom)
			}
		})
	}
}

// This decoder has all checks, but applies them to the wrong bytes.
func TestMisreadFieldIsOneProblem(t *testing.T) {
	t.Parallel()
	dir := gradertest.Solution(t, screens["step-too-long"][0])
	if got := namedIn(gradeWith(t, dir, must(shipped()), final())); !slices.Equal(got, []string{"misread-field"}) {
		t.Errorf("named %q", got)
	}
}

func TestMissingChecksAreASecondProblem(t *testing.T) {
	t.Parallel()
	const severalTopics = 3
	dir := atSave(t, "go", severalTopics)
	file := filepath.Join(dir, "decode.go")
	gradertest.WriteFile(t, file, strings.Replace(gradertest.ReadFile(t, file), "pos += 2 + n", "", 1))

	got := namedIn(gradeWith(t, dir, must(shipped()), final()))
	if !slices.Contains(got, "misread-field") || !slices.Contains(got, "bad-bytes-crash") {
		t.Errorf("named %q", got)
	}
}

func TestAdviceOnAMisreadName(t *testing.T) {
	t.Parallel()
	const userData = 4

	for name, bug := range map[string]struct{ old, new, want string }{
		"length as the end": {old: "b[pos+2:pos+2+n]", new: "b[pos+2:max(pos+2, n)]", want: "or start + length?"},
		"end as the length": {old: "b[pos+2:pos+2+n]", new: "b[pos+2:][:pos+2+n]", want: "Do you need the length"},
		"late start":        {old: "b[pos+2:pos+2+n]", new: "b[pos+3:pos+3+n]", want: "that many bytes. Read:"},
		"no step":           {old: "pos += 2 + n", new: "", want: "Each name takes up 2 bytes plus its length"},
		"hang": {
			old: "pos += 2 + n", new: "pos += 1 + n; defer func() { for failed := recover(); failed != nil; {} }()",
			want: "A timeout at a later field fails its tests too",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := atSave(t, "go", userData)
			file := filepath.Join(dir, "decode.go")
			gradertest.WriteFile(t, file, strings.Replace(gradertest.ReadFile(t, file), bug.old, bug.new, 1))

			screen := screenOf(t, gradeWith(t, dir, must(shipped()), impatient()))
			checkContains(t, strings.Join(strings.Fields(screen), " "), bug.want)
		})
	}
}

// A verdict that would be too tall gives up what the marked bytes say too, and has the printed lines above it.
func TestTightVerdict(t *testing.T) {
	t.Parallel()
	const rule = "The length must come from"
	r := grade(t, gradertest.Solution(t, screens["step-too-long"]...))
	checkContains(t, screenOf(t, r), rule)

	r.Problems[0].Case.Printed = "one\ntwo\nthree"
	r.Problems = slices.Insert(r.Problems, 1, slices.Repeat([]explain.Problem{{Title: "Another"}}, 4)...)
	screen := screenOf(t, r)
	checkContains(t, screen, "you take", "  one\n  two\n  three\n", "2 bytes plus its length", "4. Another.")
	if strings.Contains(screen, rule) {
		t.Errorf("the rule is still there:\n%s", screen)
	}
}
