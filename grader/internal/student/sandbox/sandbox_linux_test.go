package sandbox

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/text"
)

// atEachLevel runs a test at every level that this machine has.
func atEachLevel(t *testing.T, test func(t *testing.T, c *Sandbox)) {
	for _, level := range []Level{Portable, Restricted, Full} {
		t.Run(level.String(), func(t *testing.T) {
			c, err := At(level)
			if err != nil {
				t.Skip(err)
			}
			test(t, c)
		})
	}
}

// newScript returns a command that runs a shell script in a scratch folder.
func newScript(t *testing.T, c *Sandbox, script string, limits Limits) *Cmd {
	return c.script(newScratch(t), script, limits)
}

func newScratch(t *testing.T) *Scratch {
	t.Helper()
	scratch, err := NewScratch()
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() {
		if err := scratch.Close(); err != nil {
			t.Error(err)
		}
	})
	return scratch
}

// uniqueSeconds returns a time for sleep by which a test knows its process from all others.
func uniqueSeconds() string { return fmt.Sprint(100_000_000 + rand.IntN(900_000_000)) }

// running reports whether there is a process with this command line.
func running(command string) bool {
	files, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range files {
		line, _ := os.ReadFile(file)
		if strings.Contains(strings.ReplaceAll(string(line), "\x00", " "), command) {
			return true
		}
	}
	return false
}

// waitUntil fails the test if a condition does not become true in time.
func waitUntil(t *testing.T, what string, condition func() bool) {
	t.Helper()
	for began := time.Now(); !condition(); time.Sleep(20 * time.Millisecond) {
		if time.Since(began) > 30*time.Second {
			t.Fatalf("after 30 s, still not true: %s", what)
		}
	}
}

func TestLevels(t *testing.T) {
	secret := t.TempDir() + "/secret"
	outside := t.TempDir()
	if err := os.WriteFile(secret, []byte("the answers"), 0o644); err != nil {
		t.Fatal(err)
	}

	atEachLevel(t, func(t *testing.T, c *Sandbox) {
		script := fmt.Sprintf("echo works; cat %s; (echo mine > %s/x) && echo wrote; true",
			text.QuoteShell(secret), text.QuoteShell(outside))
		out, err := output(newScript(t, c, script, DefaultLimits()))
		if err != nil || !strings.HasPrefix(out, "works\n") {
			t.Errorf("the script does not work: %v\n%s", err, out)
		}
		if c.Level() > Portable && (strings.Contains(out, "the answers") || strings.Contains(out, "wrote")) {
			t.Errorf("the script reached files outside: %s", out)
		}
	})
}

// At the portable level, only its own user keeps a program from root's files, such as the seed.
func TestProgramOfRootHasAnotherUser(t *testing.T) {
	if !canChangeUser() {
		t.Skip("the tests cannot start a process as another user")
	}

	out, err := output(newScript(t, new(Sandbox), "id -u", DefaultLimits()))
	if err != nil || out == "0\n" {
		t.Errorf("the program runs as user %q (%v)", out, err)
	}
}

func output(cmd *Cmd) (string, error) {
	var out strings.Builder
	cmd.Stdout = &out
	cmd.Stderr = &out
	err := cmd.Run()
	return out.String(), err
}
