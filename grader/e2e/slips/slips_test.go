//go:build slips

package grading

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"testing"

	"muster/grader/internal/report"
)

// TestSlips puts a slip into right programs, grades them, and judges what is said
// about them. Variables of the environment choose the programs: N is how many
// wrong ones there are, SEED draws others, SLIPS is how many slips each of them
// has, and ONLY is the number of the only one to grade.
func TestSlips(t *testing.T) {
	n, seed, slips, only := fromEnv(t, "N", 300), fromEnv(t, "SEED", 1), fromEnv(t, "SLIPS", 1), fromEnv(t, "ONLY", 0)
	if only == 0 {
		fmt.Printf("To see the report on a program, and to keep its folder: make slips SEED=%d SLIPS=%d ONLY=number\n", seed, slips)
		checkStyles(t)
	}
	programs := newSlipDrawer(t, uint64(seed), slips)
	var graded gradedSlips
	for wrong := 0; wrong < n; {
		p, ok := programs.next()
		switch {
		case !ok:
			t.Fatalf("there are only %d different wrong programs", wrong)
		case only == 0:
			g := gradeSlipped(t, p, t.TempDir())
			g.print()
			graded = append(graded, g)
			if !g.right {
				wrong++
			}
		case only == p.number:
			lookAt(t, p)
			return
		}
	}
	graded.summarize(t, slips)
}

// fromEnv returns a number from the environment.
func fromEnv(t *testing.T, name string, otherwise int) int {
	n, err := strconv.Atoi(cmp.Or(os.Getenv(name), strconv.Itoa(otherwise)))
	if err != nil {
		t.Fatalf("%s: %v", name, err)
	}
	return n
}

// lookAt prints everything about a program, and leaves it in its folder.
func lookAt(t *testing.T, p slippedProgram) {
	dir, err := os.MkdirTemp("", "muster-slip-")
	if err != nil {
		t.Fatal(err)
	}
	g := gradeSlipped(t, p, dir)
	g.print()
	fmt.Printf("\nThe program is in %s. This is its report:\n\n", dir)
	if err := report.WriteTerminal(os.Stdout, g.report, report.Style{}); err != nil {
		t.Error(err)
	}
}

// checkStyles checks that the programs are right before slips are put into them.
func checkStyles(t *testing.T) {
	for _, s := range styles {
		if g := gradeSlipped(t, slippedProgram{style: s.name, text: s.source(t)}, t.TempDir()); !g.right || g.report.Verdict != report.Pass {
			t.Errorf("%s: %s", s.name, g.report.Next)
		}
	}
}
