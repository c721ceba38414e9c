// Package gradertest has helpers for the grader's tests. Most of them make programs to grade: plain
// functions, edited copies of the solution, and processes that make a known mistake.
package gradertest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// Main runs the tests, and must be called from TestMain in packages that use Mutant or ShareBuilds. It also
// lets the test binary play other roles. Under the name go, the binary is the go command of ShareBuilds.
// When started with mutantFlag, it acts as a Mutant's program. When its first argument is anything else
// that is not a test flag, Main calls the function program, unless that is nil.
func Main(m *testing.M, program func()) {
	switch {
	case filepath.Base(os.Args[0]) == "go":
		exitOn(sharedBuild(os.Args[1:]))
	case len(os.Args) == 3 && os.Args[1] == mutantFlag:
		exitOn(lead(os.Args[2], os.Stdin, os.Stdout))
	case program != nil && len(os.Args) > 1 && !strings.HasPrefix(os.Args[1], "-test."):
		program()
	default:
		// The tests must behave the same in GitHub Actions, and in an instructor's shell, as elsewhere.
		os.Unsetenv("GITHUB_ACTIONS")
		os.Unsetenv("MUSTER_SEED")
		os.Exit(m.Run())
	}
}

func exitOn(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
