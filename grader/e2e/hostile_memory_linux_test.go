//go:build nightly

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
)

// No sandbox limits the grader's own process, which holds the files of all programs in an upload.
func TestPaddedUploadKeepsTheGraderSmall(t *testing.T) {
	const programs, paddingBytes, maxBytes = 3, 60_000_000, 400_000_000
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip(err)
	}

	upload := gradertest.Tree{}
	padding := strings.Repeat("\x80", paddingBytes) // In Windows-1252 this is €, which has 3 bytes in UTF-8.
	for i := range programs {
		upload[fmt.Sprintf("p%d/decode.py", i)] = fmt.Sprintln("def decode_subscription(data): return", i)
		upload[fmt.Sprintf("p%d/padding.py", i)] = padding
	}
	zip := filepath.Join(t.TempDir(), "upload.zip")
	gradertest.WriteFile(t, zip, upload.Zip(t))

	var output strings.Builder
	grader := gradertest.Install(t, gradertest.Course())
	command := exec.CommandContext(t.Context(), grader, "grade", "--best", "--quiet", zip)
	command.Stdout, command.Stderr = &output, &output
	if err := command.Start(); err != nil {
		t.Fatal(err)
	}
	peak := peakMemory(command.Process.Pid)
	_ = command.Wait() // The programs are wrong, so the exit code is 1.

	checkContains(t, output.String(), ": fail, ")
	if peak == 0 || peak > maxBytes {
		t.Errorf("the grader took %d bytes, want at most %d", peak, maxBytes)
	}
}

// peakMemory watches a process until it ends, and returns its largest resident size in bytes. Unlike
// Rusage.Maxrss, that leaves out its children.
func peakMemory(pid int) int {
	kib := 0
	for {
		status, _ := os.ReadFile(fmt.Sprintf("/proc/%d/status", pid))
		_, value, isRunning := strings.Cut(string(status), "VmHWM:")
		if !isRunning {
			return kib << 10
		}
		fmt.Sscan(value, &kib)
		time.Sleep(10 * time.Millisecond)
	}
}
