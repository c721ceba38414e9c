//go:build nightly

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"muster/grader/internal/gradertest"
)

// diskOwner is the user who grades. exFAT has one owner for all files, so root could not give a program's
// files to another user there.
const diskOwner = 60_998

// TestCapitals grades JavaScript programs on Linux's own disk, and on one that ignores case as a Mac's
// does. The student must see the same on both.
func TestCapitals(t *testing.T) {
	if os.Getuid() != 0 {
		t.Skip("mounting a disk needs root")
	}
	home := homeWithNode(t)
	exact, lenient := os.TempDir(), mountExFAT(t, home)

	solution := gradertest.ReadTree(t, "../languages/javascript/solution")
	correct := solution["assign.js"]
	wrong := strings.Replace(correct, "next++", "next++ % 2", 1)

	// grade returns the screen for a program whose assign.js only passes on a required module.
	grade := func(t *testing.T, disk, required string, files gradertest.Tree) string {
		work := filepath.Join(home, "work")
		defer os.RemoveAll(work)
		gradertest.Tree{
			"decode.js": solution["decode.js"],
			"assign.js": "module.exports = require(" + required + ");\n",
		}.Write(t, files.Write(t, work))

		cmd := exec.Command(filepath.Join(home, ".bin", "grader"), "grade", "--seed", "7", "work")
		cmd.Dir = home
		cmd.Env = []string{"PATH=" + filepath.Join(home, "bin"), "TMPDIR=" + disk}
		cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: diskOwner, Gid: diskOwner}}
		cmd.Stderr = t.Output()
		screen, err := cmd.Output()
		if len(screen) == 0 { // The exit code does not matter, since some of these programs must fail.
			t.Fatalf("the grader has printed no report: %v", err)
		}
		return string(screen)
	}

	const passes, fails = "100 of 100 points", "Cannot find module"
	const needsLenientDisk = `require("fs").existsSync("MAIN.JS") ? "./a" : "./none"`
	checkContains(t, grade(t, lenient, needsLenientDisk, gradertest.Tree{"a.js": correct}), passes)
	checkContains(t, grade(t, exact, needsLenientDisk, gradertest.Tree{"a.js": correct}), fails)

	// On Linux's disk, a file that the program writes is another file, whatever its capitals are.
	const copies = `(require("fs").copyFileSync("A.js", "a.js"), "./a")`
	checkContains(t, grade(t, exact, copies, gradertest.Tree{"A.js": correct}), passes)

	type tree = gradertest.Tree
	for name, c := range map[string]struct {
		required string
		files    tree
		want     string
	}{
		"file":          {`"./helper"`, tree{"Helper.js": correct}, "You have a file work/Helper.js"},
		"extension":     {`"./helper.JS"`, tree{"helper.js": correct}, fails},
		"folder":        {`"./lib/helper"`, tree{"Lib/helper.js": correct}, fails},
		"index":         {`"./lib"`, tree{"lib/Index.js": correct}, fails},
		"absolute path": {`__dirname + "/Helper"`, tree{"helper.js": correct}, "Check how the import spells it"},
		"not ASCII":     {`"./übung"`, tree{"Übung.js": correct}, fails},

		"exact":                {`"./Lib/Übung"`, tree{"Lib/Übung.js": correct}, passes},
		"folder beside a file": {`"./range"`, tree{"Range.js": "", "range/index.js": correct}, passes},
		"two folders":          {`"./lib/b"`, tree{"Lib/a.js": "", "lib/b.js": correct}, passes},
		"listing":              {`"./Lib/Helper"`, tree{"Lib/Helper.js": wrong}, "next++ % 2"},
	} {
		t.Run(name, func(t *testing.T) {
			want := grade(t, exact, c.required, c.files)
			checkContains(t, want, c.want)
			if got := grade(t, lenient, c.required, c.files); got != want {
				t.Errorf("on exFAT:\n%s\non Linux's disk:\n%s", got, want)
			}
		})
	}
}

// homeWithNode returns a folder that diskOwner can read, with the grader and the shipped course. Its folder
// bin has Node, but not bubblewrap, which would give each program a disk of its own.
func homeWithNode(t *testing.T) string {
	installed := filepath.Dir(filepath.Dir(gradertest.Install(t, gradertest.Shipped())))
	files := gradertest.ReadTree(t, installed)
	files["bin/node@"] = must(exec.LookPath("node"))
	return gradertest.OpenTempDir(t, files)
}

// mountExFAT mounts an empty exFAT disk in a new folder of parent, and returns that folder.
func mountExFAT(t *testing.T, parent string) string {
	image, dir := filepath.Join(parent, "disk.img"), filepath.Join(parent, "disk")
	mustSucceed(t, "truncate", "--size=64M", image)
	mustSucceed(t, "mkfs.exfat", image)
	mustSucceed(t, "mkdir", dir)
	mustSucceed(t, "mount", "-t", "exfat-fuse", "-o", fmt.Sprintf("loop,uid=%d,gid=%[1]d", diskOwner), image, dir)
	t.Cleanup(func() { mustSucceed(t, "umount", "--lazy", dir) })
	return dir
}

func mustSucceed(t *testing.T, program string, args ...string) {
	t.Helper()
	if output, err := exec.Command(program, args...).CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", program, err, output)
	}
}
