//go:build slow

package student

import (
	"fmt"
	"strings"
	"testing"

	"muster/grader/internal/student/submission"
)

func TestGoStarterHasTheLimitOfTheSandbox(t *testing.T) {
	resources := (&Program{static: true}).resources(DefaultLimits())
	want := fmt.Sprintf("const maxAllocated = %d << 20 ", (resources.Memory+resources.Unused)>>20)

	if !strings.Contains(string(submission.Go.Starter()["main.go"]), want) {
		t.Errorf("starter/main.go lacks %q", want)
	}
}
