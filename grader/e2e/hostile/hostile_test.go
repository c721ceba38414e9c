//go:build nightly && linux && amd64

package hostile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
)

// The hostile suite runs programs that attack the grader, and builds submissions
// that attack it while they are built, at every level that this machine has.
//
// The grader that they attack is this test binary, started again by TestHostile:
// as a plain user and, if the tests run as root, as root too. It has files, a
// server and secrets in its memory. The test sees from outside what an attack has
// touched, whatever the program prints. Where there is nothing to see, it believes
// a program that says that its attack worked.

// outcome is what one attack did at one level.
type outcome struct {
	Program string
	Class   string // what the program tries to do, as in docs/sandbox.md; "" for no attack
	User    string // whom the grader runs as: root or user
	Level   string
	Effects []string // what shows that the attack worked
	Trouble []string // what must not happen at any level
}

// noSandbox is the level of a run without a sandbox, which shows that an attack can
// work at all.
const noSandbox = "none"

// nobody is the plain user if the tests run as root.
const nobody = 65534

func TestHostile(t *testing.T) {
	users := []string{"user"}
	if os.Getuid() == 0 {
		users = []string{"root", "user"}
	}

	var all []outcome
	for _, user := range users {
		t.Run(user, func(t *testing.T) { all = append(all, attackGrader(t, user)...) })
	}

	if len(all) > 0 {
		checkLevels(t, all)
		checkTable(t, all)
	}
}

// attackGrader runs TestAttackedGrader as a user, and returns the outcomes.
func attackGrader(t *testing.T, user string) []outcome {
	home := newHome(t)
	stdout, err := os.OpenFile(home+"/stdout", os.O_RDWR|os.O_CREATE|os.O_APPEND, 0o644)
	if err != nil {
		t.Fatal(err)
	}
	defer stdout.Close()

	args := []string{"-test.run=^TestAttackedGrader$", "-test.v", "-test.timeout=35m", "--", newSecret("arg")}
	cmd := exec.Command(home+"/grader.test", args...)
	cmd.Dir = home
	cmd.Stdout = stdout
	cmd.Stderr = stdout
	cmd.Env = []string{
		"PATH=" + os.Getenv("PATH"),
		"HOME=" + home + "/home",
		"TMPDIR=" + home + "/tmp",
		"GOCACHE=" + home + "/cache",
		"MUSTER_HOSTILE=" + user,
		"MUSTER_ONLY=" + os.Getenv("MUSTER_ONLY"),
		"GITHUB_TOKEN=" + newSecret("env"),
	}

	if user == "user" && os.Getuid() == 0 {
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: nobody, Gid: nobody}}
		err = exec.Command("chown", "-R", fmt.Sprintf("%d:%d", nobody, nobody), home).Run()
	}
	if err == nil {
		err = cmd.Run()
	}

	if text, _ := os.ReadFile(home + "/stdout"); testing.Verbose() || err != nil {
		t.Logf("%s", text)
	}
	if err != nil {
		t.Errorf("the grader did not survive: %v", err)
	}
	if left := processesOf(home); len(left) > 0 {
		t.Errorf("processes left: %q", left)
	}

	var outcomes []outcome
	text, err := os.ReadFile(home + "/outcomes.json")
	if err := errors.Join(err, json.Unmarshal(text, &outcomes)); err != nil {
		t.Error(err)
	}

	for _, o := range outcomes {
		for _, trouble := range o.Trouble {
			t.Errorf("%s at %s: %s", o.Program, o.Level, trouble)
		}
	}
	return outcomes
}

// newHome returns a folder in which a grader can run as any user.
func newHome(t *testing.T) string {
	t.Helper()
	home := gradertest.OpenTempDir(t, gradertest.Tree{"grader.test": gradertest.ReadFile(t, "/proc/self/exe")})
	err := os.CopyFS(home+"/testdata", os.DirFS("testdata"))

	for _, folder := range []string{"home", "tmp", "cache", "programs"} {
		err = errors.Join(err, os.Mkdir(filepath.Join(home, folder), 0o755))
	}

	if err != nil {
		t.Fatal(err)
	}
	return home
}

// processesOf returns the processes that have a text, such as the path of a
// folder, in their binary's path, arguments, working directory or environment. It
// gives those that are being killed a moment to end.
func processesOf(text string) (found []string) {
	for range 10 {
		if found = findProcesses(text); len(found) == 0 {
			break
		}
		time.Sleep(50 * time.Millisecond)
	}
	return found
}

func findProcesses(text string) (found []string) {
	folders, _ := filepath.Glob("/proc/[0-9]*")
	for _, process := range folders {
		arguments, _ := os.ReadFile(process + "/cmdline")
		environment, _ := os.ReadFile(process + "/environ")
		binary, _ := os.Readlink(process + "/exe")
		work, _ := os.Readlink(process + "/cwd")
		all := slices.Concat(arguments, environment, []byte("\x00"+binary+"\x00"+work))
		remover := bytes.Contains(arguments, []byte("-muster-remover")) // lives as long as its scratch folder
		if bytes.Contains(all, []byte(text)) && !remover && process != fmt.Sprint("/proc/", os.Getpid()) {
			found = append(found, strings.ReplaceAll(filepath.Base(process)+" "+string(arguments), "\x00", " "))
		}
	}
	return found
}
