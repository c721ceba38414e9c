//go:build slips

package slips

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
	n := fromEnv(t, "N", 300)
	seed := fromEnv(t, "SEED", 1)
	slips := fromEnv(t, "SLIPS", 1)
	only := fromEnv(t, "ONLY", 0)
	if only == 0 {
		fmt.Printf("To see a report and keep the program: make slips SEED=%d SLIPS=%d ONLY=number\n", seed, slips)
	}

	programs := newSlipDrawer(t, uint64(seed), slips)
	var wrong, right []graded
	for len(wrong) < n {
		p, ok := programs.next()
		switch {
		case !ok:
			t.Fatalf("there are only %d different wrong programs", len(wrong))
		case p.number < only:
			continue
		case p.number == only:
			lookAt(t, p)
			return
		}

		g := grade(t, p, t.TempDir())
		g.print()
		if g.right {
			right = append(right, g)
		} else {
			wrong = append(wrong, g)
		}
	}
	summarize(t, wrong, right, slips)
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

	g := grade(t, p, dir)
	g.print()
	fmt.Printf("\nThe program is in %s. This is its report:\n\n", dir)
	if err := report.WriteTerminal(os.Stdout, g.report, report.Style{}); err != nil {
		t.Error(err)
	}
}

// The programs are right before slips are put into them.
func TestStyles(t *testing.T) {
	for _, s := range styles {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			if g := grade(t, slippedProgram{text: s.source(t)}, t.TempDir()); !g.right || !g.isAccepted() {
				t.Error(g.report.Next)
			}
		})
	}
}
