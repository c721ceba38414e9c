//go:build slow || nightly

package platforms

import (
	"bufio"
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// A class that is killed by kill -9 leaves no process and no file behind. When it is continued, a student
// gets what the grade command says with the seed of the first run.
func TestKilledAndContinued(t *testing.T) {
	t.Parallel()
	dir := gradertest.Tree{"class/ann/ill.txt": ""}.Write(t, t.TempDir())
	gradertest.ReadTree(t, gradertest.Solution(t, gradertest.Descending)).Write(t, dir+"/class/bob")
	gradertest.ReadTree(t, "testdata/course").Write(t, dir+"/features")

	temporary := gradertest.OpenTempDir(t, nil) // every process of the class has it in its arguments
	grader := func(args string) *exec.Cmd {
		cmd := exec.Command("/proc/self/exe", strings.Fields(args+" --features features")...)
		cmd.Dir = dir
		cmd.Env = append(os.Environ(), "TMPDIR="+temporary)
		return cmd
	}

	killWhileGrading(t, grader("class --unsafe --jobs 2 class"), temporary)
	waitForProcesses(t, temporary)
	if left, _ := filepath.Glob(temporary + "/muster-*"); left != nil {
		t.Errorf("%v is left, with %v", left, gradertest.ReadTree(t, temporary))
	}
	seed := gradertest.ReadFile(t, dir+"/results/seed.txt")

	if printed, err := grader("class --unsafe class").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	grader("grade --quiet --json alone.json class/bob --seed " + seed).Run() // bob fails

	alone := readReport(t, dir+"/alone.json")
	inClass := readReport(t, dir+"/results/submissions/bob.json")
	alone.Submission, alone.Folder, alone.Seed = "bob", "bob", nil
	if diff := cmp.Diff(alone, inClass, cmpopts.IgnoreUnexported(trace.Visit{}, trace.Line{})); diff != "" {
		t.Errorf("(-alone +in the class):\n%s", diff)
	}
}

// killWhileGrading kills a class that has one result, once it builds the program of another upload.
func killWhileGrading(t *testing.T, cmd *exec.Cmd, temporary string) {
	log, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	bufio.NewScanner(log).Scan()
	for began := time.Now(); time.Since(began) < time.Minute; time.Sleep(time.Millisecond) {
		if copies, _ := filepath.Glob(temporary + "/muster-*/*/assign.go"); copies != nil {
			break
		}
	}
	cmd.Process.Kill()
	cmd.Wait()
}

// waitForProcesses waits until no process has dir in its arguments.
func waitForProcesses(t *testing.T, dir string) {
	for began := time.Now(); processWith(dir) != nil; time.Sleep(50 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			t.Fatalf("this still runs: %q", processWith(dir))
		}
	}
}

func processWith(argument string) []byte {
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range files {
		if command, _ := os.ReadFile(file); bytes.Contains(command, []byte(argument)) {
			return command
		}
	}
	return nil
}

func readReport(t *testing.T, file string) (r report.Report) {
	if err := json.Unmarshal([]byte(gradertest.ReadFile(t, file)), &r); err != nil {
		t.Fatal(err)
	}
	return r
}
