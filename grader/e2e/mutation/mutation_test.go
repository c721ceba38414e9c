//go:build nightly

package mutation

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"testing"

	"muster/grader/internal/report"
)

// TestMutants puts a mutant into correct programs, grades them, and judges what is said
// about them. Variables of the environment choose the programs: N is how many
// wrong ones there are, SEED draws others, MUTATIONS is how many mutants each of them
// has, and ONLY is the number of the only one to grade.
func TestMutants(t *testing.T) {
	n := fromEnv(t, "N", 300)
	seed := fromEnv(t, "SEED", 1)
	mutants := fromEnv(t, "MUTATIONS", 1)
	only := fromEnv(t, "ONLY", 0)
	if only == 0 {
		fmt.Printf("To see and keep a program: make nightly SUITE=mutation SEED=%d MUTATIONS=%d ONLY=number\n",
			seed, mutants)
	}

	programs := newMutantDrawer(t, uint64(seed), mutants)
	var wrong, correct []graded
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
		if g.correct {
			correct = append(correct, g)
		} else {
			wrong = append(wrong, g)
		}
	}
	summarize(t, wrong, correct, mutants)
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
	dir, err := os.MkdirTemp("", "muster-mutant-")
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

// The programs are right before mutants are put into them.
func TestStyles(t *testing.T) {
	for _, s := range styles {
		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			if g := grade(t, slippedProgram{text: s.source(t)}, t.TempDir()); !g.correct || !g.isAccepted() {
				t.Error(g.report.Next)
			}
		})
	}
}
