package student

import (
	"bytes"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/submission"
)

// Whatever a submission imports, the control works on a healthy machine.
func TestControlWithOddImports(t *testing.T) {
	t.Parallel()
	const source = `package main; import ("log"; "container"; "syscall/js"
		"internal/abi"; "cmd/go"; "C"; "../x"; "log/")`
	s := &submission.Submission{Files: submission.Files{"main.go": []byte(source)}, MainPackage: "."}

	if more := controlFiles(s, DefaultLimits())["more.go"]; !bytes.HasSuffix(more, []byte("\nimport _ \"log\"\n")) {
		t.Errorf("the control has %s", more)
	}

	c, err := NewControl(t.Context(), s, DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	if err := c.Run(t.Context(), group.Request{Op: group.Decode}); err != nil {
		t.Error(err)
	}
}

// A machine that kills the control is broken.
func TestControlNoticesItsOwnFailure(t *testing.T) {
	t.Parallel()
	const crashes = "package main\n\nimport \"os\"\n\nfunc main() { os.Stdin.Read(make([]byte, 1)); os.Exit(3) }\n"
	source := submission.Submission{Files: submission.Files{"main.go": []byte(crashes)}, Dir: ".", MainPackage: "."}
	program, err := BuildSubmission(t.Context(), source, DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	c := &Control{program: program, limits: DefaultLimits(), canary: program.Leader(DefaultLimits())}
	defer c.Close()

	err = c.Run(t.Context(), group.Request{Op: group.Decode})
	if err == nil || !strings.Contains(err.Error(), "even the untouched starter for Go fails") {
		t.Errorf("got %v", err)
	}
}
