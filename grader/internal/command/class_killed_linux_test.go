package command

import (
	"bytes"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// A class that is killed by kill -9 leaves no process behind. When it is
// continued, it has the results of a class that was not disturbed.
func TestClassKilled(t *testing.T) {
	dir, whole, pieces := smallClass(t), t.TempDir(), t.TempDir()
	temporary, err := os.MkdirTemp("", "muster-killed-") // every process of this test has it in its arguments
	if err != nil {
		t.Fatal(err)
	}
	defer os.RemoveAll(temporary)
	if err := os.Chmod(temporary, 0o755); err != nil { // submissions have another user
		t.Fatal(err)
	}
	class := func(out string) *exec.Cmd {
		cmd := exec.Command(os.Args[0], "class", "--out", out, dir)
		cmd.Env = append(os.Environ(), "TMPDIR="+temporary)
		return cmd
	}
	began := time.Now()
	if printed, err := class(whole).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	took := time.Since(began)
	seed := rand.Uint64()
	t.Log("seed ", seed)
	random := rand.New(rand.NewPCG(seed, 0))
	cmd := class(pieces)
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	time.Sleep(time.Duration(random.Int64N(int64(took))))
	cmd.Process.Kill()
	cmd.Wait()
	waitForProcesses(t, temporary)
	if printed, err := class(pieces).CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}
	files, err := filepath.Glob(filepath.Join(whole, "submissions", "*"))
	if err != nil || len(files) != 15 { // three for each submission
		t.Fatal(files, err)
	}
	for _, file := range append(files, filepath.Join(whole, "class.json"), filepath.Join(whole, "class.csv")) {
		name, _ := filepath.Rel(whole, file)
		want, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := os.ReadFile(filepath.Join(pieces, name)); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%s is not the same (%v)", name, err)
		}
	}
}

// waitForProcesses waits until no process has dir in its arguments.
func waitForProcesses(t *testing.T, dir string) {
	t.Helper()
	const patience = 15 * time.Second
	for began := time.Now(); ; time.Sleep(50 * time.Millisecond) {
		var left []byte
		commands, _ := filepath.Glob("/proc/[0-9]*/cmdline")
		for _, file := range commands {
			if command, _ := os.ReadFile(file); bytes.Contains(command, []byte(dir)) {
				left = command
			}
		}
		if left == nil {
			return
		}
		if time.Since(began) > patience {
			t.Fatalf("%v after the kill there still is %q", patience, left)
		}
	}
}
