//go:build unix

package text

import (
	"os/exec"
	"testing"
)

// Stand-ins for the grader and for make print what the shell gives them.
func TestCommandsCanBePastedForAnyFolder(t *testing.T) {
	const standIns = `grader() { printf %s "$2"; }; make() { printf %s "${2#SUBMISSION=}" | sed 's/\$\$/$/g'; }; `

	for _, folder := range []string{
		"課題\u30001", "a\u00a0b", "it's\t100% \\n $HOME", "two\nlines", "a\u202eb", "caf\xe9", "a ::b", "##[c",
	} {
		for _, byMake := range []bool{false, true} {
			command := Invocation{Make: byMake, Folder: folder}.Command("hint")
			shell := exec.Command("sh", "-c", standIns+command)
			shell.Env = append(shell.Environ(), "LC_ALL=C")

			got, err := shell.Output()
			if err != nil || string(got) != folder || !CanPaste(command) {
				t.Errorf("%s gives %q, %v; want %q", command, got, err, folder)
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
