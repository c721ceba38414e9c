//go:build slow

package e2e

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

// A refusedCall makes a system call fail, as an old kernel or a container runtime does.
type refusedCall struct {
	call     uint32
	min, max uint32 // The call fails only if its first argument is in this range.
}

// runWith runs a command below a seccomp filter that refuses the call. The filter belongs to one
// thread, which ends with its goroutine.
func (r refusedCall) runWith(cmd *exec.Cmd) (output []byte, err error) {
	const load, number, firstArgument = unix.BPF_LD | unix.BPF_W | unix.BPF_ABS, 0, 16
	filter := []unix.SockFilter{
		{Code: load, K: number},
		{Code: unix.BPF_JMP | unix.BPF_JEQ, K: r.call, Jf: 4},
		{Code: load, K: firstArgument},
		{Code: unix.BPF_JMP | unix.BPF_JGE, K: r.min, Jf: 2},
		{Code: unix.BPF_JMP | unix.BPF_JGT, K: r.max, Jt: 1},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ERRNO | uint32(unix.EINVAL)},
		{Code: unix.BPF_RET, K: unix.SECCOMP_RET_ALLOW},
	}
	program := &unix.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}

	done := make(chan bool)
	go func() {
		defer close(done)
		runtime.LockOSThread()
		err = errors.Join(
			unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0),
			unix.Prctl(unix.PR_SET_SECCOMP, unix.SECCOMP_MODE_FILTER, uintptr(unsafe.Pointer(program)), 0, 0))
		if err == nil {
			output, err = cmd.CombinedOutput()
		}
	}()
	<-done
	return output, err
}

func TestKernelRefusesACall(t *testing.T) {
	t.Parallel()
	prctl := func(option uint32) refusedCall { return refusedCall{call: unix.SYS_PRCTL, min: option, max: option} }
	closeRange := refusedCall{call: unix.SYS_CLOSE_RANGE, max: 1 << 30}

	for name, test := range map[string]struct {
		refusal refusedCall
		code    int
		says    string
	}{
		"before Linux 5.11": {refusal: closeRange, says: "100 of 100 points"},
		"no subreaper":      {refusal: prctl(unix.PR_SET_CHILD_SUBREAPER), says: "100 of 100 points"},
		"no sandbox at all": {
			refusal: prctl(unix.PR_SET_PDEATHSIG), code: cli.ExitError, says: "the sandbox cannot be set up",
		},
	} {
		grader := gradertest.Install(t, gradertest.Shipped())
		cmd := exec.Command(grader, "grade", "--quiet", filepath.Join(gradertest.Root(), "solution"))
		output, err := test.refusal.runWith(cmd)
		if cmd.ProcessState.ExitCode() != test.code || !strings.Contains(string(output), test.says) {
			t.Errorf("%s: %v\n%s", name, err, output)
		}
	}
}

func TestRootWithoutCapabilities(t *testing.T) {
	t.Parallel()
	if _, err := exec.LookPath("setpriv"); err != nil || os.Getuid() != 0 {
		t.Skip("only root can drop its capabilities, with setpriv")
	}
	grader := gradertest.Install(t, gradertest.Shipped())
	solution := filepath.Join(gradertest.Root(), "solution")

	for _, dropped := range []string{"-all", "-setuid", "-kill", "-dac_override", "-fowner"} {
		for _, flags := range []string{"", "--untrusted", "--untrusted --unsafe", "--sandbox restricted"} {
			args := []string{"--bounding-set", dropped, "--inh-caps", dropped, grader, "grade", "--quiet", solution}
			cmd := exec.Command("setpriv", append(args, strings.Fields(flags)...)...)
			output, err := cmd.CombinedOutput()

			words := strings.Join(strings.Fields(string(output)), " ")
			helps := strings.Contains(words, "as an ordinary user") &&
				strings.Contains(words, "CHOWN, DAC_OVERRIDE, FOWNER, KILL, SETGID and SETUID")
			misleads := strings.Contains(words, "Landlock") || strings.Contains(words, "--unsafe")
			if cmd.ProcessState.ExitCode() != cli.ExitError || !helps || misleads {
				t.Errorf("with %s and %q: %v\n%s", dropped, flags, err, output)
			}
		}
	}
}

// This bubblewrap passes the grader's trial, and then cannot mount what the compiler needs.
func TestBubblewrapFailsLater(t *testing.T) {
	t.Parallel()
	if _, err := sandbox.At(sandbox.Full); err != nil {
		t.Skip(err)
	}

	script := "#!/bin/sh\ncase $* in */true) ;; *) set -- --bind /nowhere /x \"$@\" ;; esac\n" +
		"exec " + text.QuoteShell(must(exec.LookPath("bwrap"))) + " \"$@\"\n"
	bin := gradertest.OpenTempDir(t, gradertest.Tree{"bwrap": script})

	grader := gradertest.Install(t, gradertest.Shipped())
	cmd := exec.Command(grader, "grade", "--quiet", filepath.Join(gradertest.Root(), "solution"))
	cmd.Env = append(os.Environ(), "PATH="+bin+":"+os.Getenv("PATH"))
	output, err := cmd.CombinedOutput()
	if cmd.ProcessState.ExitCode() != cli.ExitError || !strings.Contains(string(output), "cannot be set up") {
		t.Errorf("%v\n%s", err, output)
	}
}
