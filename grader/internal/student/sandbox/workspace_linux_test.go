package sandbox

import (
	"os"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// Each process finds the program's files, can write beside them, and leaves nothing for the next.
func TestWorkspace(t *testing.T) {
	// The closed folder comes last: it cannot be measured, so the script may be stopped for it.
	const script = `ls; cat data; echo changed > data; mkdir logs; echo x > logs/x; mv logs/x x; chmod 600 x &&
		echo x > "$HOME/x" && mktemp > /dev/null && echo wrote > /dev/stderr &&
		mkdir -m 300 closed && echo x > closed/x`
	dir := gradertest.OpenTempDir(t, gradertest.Tree{"data": "original\n"})

	atEachLevel(t, func(t *testing.T, box *Sandbox) {
		scratch := newScratch(t)
		p := Spec{Argv: []string{"/bin/sh", "-c", script}, Env: []string{"PATH=/usr/bin:/bin"},
			Dir: dir, Temp: scratch.Dir, UID: scratch.UID}
		for range 2 {
			if out, err := output(box.Command(p, DefaultLimits())); out != "data\noriginal\nwrote\n" {
				t.Errorf("got %q, %v", out, err)
			}
		}
		if left, _ := os.ReadDir(scratch.Dir); len(left) != 0 {
			t.Errorf("the scratch folder has %v", left)
		}
	})
}

func TestDiskLimit(t *testing.T) {
	const megabyte = "head -c 1000000 /dev/urandom"
	limits := DefaultLimits()
	limits.Disk = 4 << 20

	for name, script := range map[string]string{
		"many files": `for i in 1 2 3 4 5 6; do ` + megabyte + ` > $i || exit; done`,
		"at home":    `for i in 1 2 3 4 5 6; do ` + megabyte + ` > $HOME/$i || exit; done`,
		"deleted files": `exec 3>a 4>b 5>c 6>d 7>e 8>f; rm ?
			for i in 3 4 5 6 7 8; do eval "` + megabyte + ` >&$i" || exit; done`,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			atEachLevel(t, func(t *testing.T, box *Sandbox) {
				if out, err := output(newScript(t, box, script+"; sleep 0.2", DefaultLimits())); err != nil {
					t.Errorf("with enough room: %v, %s", err, out)
				}
				if out, err := output(newScript(t, box, script+"; sleep 60", limits)); err == nil {
					t.Errorf("the script was not stopped: %s", out)
				}
			})
		})
	}
}

// Secrets stay closed even below a folder of PATH, and what lies beside them stays open.
func TestHide(t *testing.T) {
	dir := gradertest.OpenTempDir(t, gradertest.Tree{
		"tools/bin/grader": "SECRET", "tools/bin/runtime": "open", "tools/bin/link@": "grader",
		"tools/lib/word": "open", "tools/share/course/a.feature": "SECRET", "tools/share/manual": "open",
		"tools/current@": "share/course", "alias@": "tools",
	})

	atEachLevel(t, func(t *testing.T, box *Sandbox) {
		box.Hide(dir+"/alias/bin/grader", dir+"/tools/share/course", dir+"/tools/share/course/a.feature", dir+"/none")
		if box.Level() == Portable {
			t.Skip("this level hides nothing")
		}

		scratch := newScratch(t)
		const script = `for top in "$0/tools" "$0/alias"; do cd "$top"
			cat bin/grader bin/runtime bin/link lib/word share/course/a.feature share/manual current/a.feature
			done 2>/dev/null`
		p := Spec{Argv: []string{"/bin/sh", "-c", script, dir}, Temp: scratch.Dir, UID: scratch.UID,
			Env: []string{"PATH=/usr/bin:/bin:" + dir + "/alias/bin"}}
		if out, _ := output(box.Command(p, DefaultLimits())); out != strings.Repeat("open", 6) {
			t.Errorf("the program read %q", out)
		}
	})
}
