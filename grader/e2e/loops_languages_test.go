//go:build nightly

package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
)

// Each loop stands on one line before the assignor's return, so the recording can stop nowhere else.
func TestEndlessLoopIsPointedOut(t *testing.T) {
	t.Parallel()
	const finished = 11

	for style, code := range map[string]struct{ file, loop, spins, keeps, prints string }{
		"go": {
			file: "assign.go", loop: "for k := [][]int{}; k != nil; { %s }; ",
			spins: "_ = k", keeps: "k = append(k, slices.Repeat([]int{1}, 999))", prints: `fmt.Println("again")`,
		},
		"python-slices": {
			file: "assign.py", loop: "while topics: %s\n    ",
			spins: "k = 1", keeps: "topics.append([1] * 999)", prints: "print('again')",
		},
		"javascript": {
			file: "assign.js", loop: "for (const k = []; k; ) { %s; } ",
			spins: "k[0] = 1", keeps: "k.push(Array(999).fill(1))", prints: "console.log('again')",
		},
		"java": {
			file: "Assign.java", loop: "for (var k = new ArrayList<>(); k != null; ) { %s; } ",
			spins: "k.clear()", keeps: "k.add(new int[999])", prints: `System.out.println("again")`,
		},
	} {
		for name, body := range map[string]string{"spins": code.spins, "keeps": code.keeps, "prints": code.prints} {
			t.Run(style+"/"+name, func(t *testing.T) {
				t.Parallel()
				dir := atSave(t, style, finished)
				file := filepath.Join(dir, code.file)
				before, after, _ := strings.Cut(gradertest.ReadFile(t, file), "return result")
				if strings.HasPrefix(body, "fmt.") {
					before = strings.Replace(before, "package main", `package main; import "fmt"`, 1)
				}
				gradertest.WriteFile(t, file, before+fmt.Sprintf(code.loop, body)+"return result"+after)

				how := settings()
				how.Tracing = explain.TraceIfNeeded
				r := gradeWith(t, dir, must(shipped()), how)
				screen := strings.Join(strings.Fields(screenOf(t, r)), " ")
				checkCrowdedVerdictFits(t, *r)

				const want = "The usual cause is a loop that never ends. The recording stops at starter/%s:%d."
				checkContains(t, screen, fmt.Sprintf(want, code.file, strings.Count(before, "\n")+1))
				if style == "java" && name == "keeps" { // The others may run out of time first.
					checkContains(t, screen, "Not run after a memory limit")
				}
				if strings.Contains(screen, "too much") {
					t.Errorf("the print is blamed in: %s", screen)
				}
			})
		}
	}
}
