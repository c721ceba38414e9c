package platforms

import (
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// On a terminal, class asks its question, and the default answer is no.
func TestQuestionOnATerminal(t *testing.T) {
	t.Parallel()
	dir := gradertest.Tree{"class/ann/ill.txt": "", "book.csv": "id,lab\nann,\n"}.Write(t, t.TempDir())
	gradertest.ReadTree(t, "testdata/course").Write(t, dir+"/features")

	class := func(typed string) (printed string, err error) {
		const args = "class --unsafe --features features --gradebook book.csv --id id --grade lab --max 20 class"
		keyboard, terminal := gradertest.OpenTerminal(t)
		keyboard.WriteString(typed)

		cmd := exec.Command("/proc/self/exe", strings.Fields(args)...)
		cmd.Dir, cmd.Stdin, cmd.Stderr = dir, terminal, terminal
		err = cmd.Run()
		terminal.Close()

		screen, _ := io.ReadAll(keyboard) // The error says that the terminal is closed.
		return string(screen), err
	}
	if printed, err := class(""); err != nil {
		t.Fatal(err, printed)
	}

	os.WriteFile(dir+"/results/adjustments.csv", []byte("student,action,amount,reason\nann,set,7,\n"), 0o600)
	for _, typed := range []string{"\n", "no\n", "yes, but\n", "Yes\n"} {
		printed, err := class(typed)
		isYes := typed == "Yes\n"
		isFilled := strings.Contains(gradertest.ReadFile(t, dir+"/results/gradebook.csv"), "ann,7")
		if !strings.Contains(printed, "nothing was imported or entered") || (err == nil) != isYes || isFilled != isYes {
			t.Errorf("after %q, the cell is filled: %v; error %v:\n%s", typed, isFilled, err, printed)
		}
	}
}
