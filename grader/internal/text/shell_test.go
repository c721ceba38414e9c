//go:build unix

package text

import (
	"cmp"
	"os/exec"
	"testing"
)

// Stand-ins for the grader and for make print what the shell gives them.
func TestCommandsCanBePastedForPrintableFolders(t *testing.T) {
	const standIns = `grader() { printf %s "$2"; }; make() { printf %s "${2#SUBMISSION=}" | sed 's/\$\$/$/g'; }; `

	// A name that cannot be printed stays one harmless word, as it is escaped.
	for folder, want := range map[string]string{
		"課題\u30001": "", "it's 100% \\n $HOME": "",
		"two\n'lines": `two\n'lines`, "a\u202eb": `a\u202eb`, "caf\xe9": `caf\xe9`, "##[c": `#\x23[c`,
	} {
		want = cmp.Or(want, folder)
		for _, byMake := range []bool{false, true} {
			command := Invocation{Make: byMake, Folder: folder}.Command("hint")
			shell := exec.Command("sh", "-c", standIns+command)
			shell.Env = append(shell.Environ(), "LC_ALL=C")

			got, err := shell.Output()
			if err != nil || string(got) != want || !CanPaste(command) {
				t.Errorf("%s gives %q, %v; want %q", command, got, err, want)
			}
		}
	}
}

func TestJapaneseSpaceSurvivesWrapping(t *testing.T) {
	const name = "山田\u3000太郎"
	if got := Wrap("", name, Columns); len(got) != 1 || got[0] != name {
		t.Errorf("got %q", got)
	}
}
