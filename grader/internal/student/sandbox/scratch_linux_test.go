package sandbox

import (
	"encoding/binary"
	"io/fs"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
)

func TestProgramsRunBelowAPrivateTemporaryFolder(t *testing.T) {
	private := filepath.Join(t.TempDir(), "private")
	if err := os.Mkdir(private, 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", private)

	if out, err := output(newScript(t, new(Sandbox), `ls -d "$(pwd)"`, DefaultLimits())); err != nil {
		t.Errorf("the program cannot reach its folder: %v\n%s", err, out)
	}
}

// hastyArgument makes the test binary call exitWhileMakingScratch.
const hastyArgument = "exit-hastily"

// exitWhileMakingScratch exits as soon as a scratch folder exists, like a command that refuses its arguments while
// Find is trying the levels.
func exitWhileMakingScratch() {
	go func() {
		if _, err := NewScratch(); err != nil {
			log.Fatal(err)
		}
	}()
	for {
		if entries, _ := os.ReadDir(os.TempDir()); len(entries) > 0 {
			os.Exit(0)
		}
	}
}

func TestEarlyExitLeavesNoScratch(t *testing.T) {
	for range 20 {
		temporary := gradertest.OpenTempDir(t, nil)
		hasty := exec.Command("/proc/self/exe", hastyArgument)
		hasty.Env = append(os.Environ(), "TMPDIR="+temporary)
		if output, err := hasty.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, output)
		}

		for began := time.Now(); ; time.Sleep(time.Millisecond) {
			left, err := os.ReadDir(temporary)
			if err == nil && len(left) == 0 {
				break
			}
			if time.Since(began) > 10*time.Second {
				t.Fatalf("%v is left (%v)", left, err)
			}
		}
	}
}

// A setgid bit would give the program's files a foreign group, which tar may be unable to restore.
func TestScratchInheritsNoSetgidBit(t *testing.T) {
	shareTemporaryFolder(t)

	info, err := os.Stat(newScratch(t).Dir)
	if err != nil {
		t.Fatal(err)
	}
	if info.Mode()&fs.ModeSetgid != 0 {
		t.Errorf("the scratch folder has mode %v", info.Mode())
	}
}

// The default ACL of the temporary folder neither keeps the program out, nor lets another account in.
func TestScratchInheritsNoACL(t *testing.T) {
	const neighbour = 65534
	setDefaultACL(t, shareTemporaryFolder(t), neighbour)

	scratch := newScratch(t)
	if out, err := output(new(Sandbox).script(scratch, `ls -d "$(pwd)"`, DefaultLimits())); err != nil {
		t.Errorf("the program cannot reach its folder: %v\n%s", err, out)
	}
	if scratch.UID == 0 {
		return // Only root can act as the neighbour.
	}

	enter := exec.Command("/bin/sh", "-c", `cd "$0" || echo refused`, scratch.Dir)
	enter.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: neighbour, Gid: neighbour}}
	if out, err := enter.Output(); err != nil || string(out) != "refused\n" {
		t.Errorf("the neighbour is not refused: %v, %q", err, out)
	}
}

// shareTemporaryFolder sets TMPDIR to a new setgid folder that everybody can enter, and returns it.
func shareTemporaryFolder(t *testing.T) string {
	dir := gradertest.OpenTempDir(t, nil)
	if err := os.Chmod(dir, 0o755|fs.ModeSetgid); err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", dir)
	return dir
}

// setDefaultACL does what "setfacl -d -m u:UID:rwx,g::---,o::r-x" does. The format and the numbers are
// those of Linux's posix_acl_xattr.h and posix_acl.h.
func setDefaultACL(t *testing.T, dir string, uid uint32) {
	const version, owner, user, group, mask, others = 2, 0x01, 0x02, 0x04, 0x10, 0x20
	entries := []struct {
		Tag, Permissions uint16
		ID               uint32
	}{
		{Tag: owner, Permissions: 0o7},
		{Tag: user, Permissions: 0o7, ID: uid},
		{Tag: group},
		{Tag: mask, Permissions: 0o7},
		{Tag: others, Permissions: 0o5},
	}

	acl, err := binary.Append(binary.LittleEndian.AppendUint32(nil, version), binary.LittleEndian, entries)
	if err != nil {
		t.Fatal(err)
	}
	if err := syscall.Setxattr(dir, "system.posix_acl_default", acl, 0); err != nil {
		t.Skip("this folder takes no ACL: ", err)
	}
}
