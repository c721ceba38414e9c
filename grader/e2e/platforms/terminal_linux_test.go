package platforms

import (
	"bufio"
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

// The instructor corrects an amount while the question about it waits, and then says yes.
func TestAmountIsCorrectedAtItsQuestion(t *testing.T) {
	t.Parallel()
	const headings = "student,action,amount,reason\n"
	dir := gradertest.Tree{
		"class/ann/ill.txt": "", "book.csv": "id,lab\nann,\n", "results/adjustments.csv": headings + "ann,set,10,\n",
	}.Write(t, t.TempDir())
	gradertest.ReadTree(t, "testdata/course").Write(t, dir+"/features")

	class := func(flags string) *exec.Cmd {
		cmd := exec.Command("/proc/self/exe", strings.Fields("class --unsafe --features features class "+flags)...)
		cmd.Dir = dir
		return cmd
	}
	if printed, err := class("").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, printed)
	}

	keyboard, terminal := gradertest.OpenTerminal(t)
	cmd := class("--gradebook book.csv --id id --grade lab --max 20")
	cmd.Stdin, cmd.Stderr = terminal, terminal
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	terminal.Close()

	question, _ := bufio.NewReader(keyboard).ReadString('?')
	os.WriteFile(dir+"/results/adjustments.csv", []byte(headings+"ann,set,5,\n"), 0o600)
	keyboard.WriteString("yes\n")
	io.Copy(io.Discard, keyboard)

	if err := cmd.Wait(); err != nil || !strings.Contains(question, "on the new scale too?") {
		t.Fatal(err, question)
	}
	if got := gradertest.ReadFile(t, dir+"/results/gradebook.csv"); got != "id,lab\nann,5\n" {
		t.Errorf("got %q", got)
	}
}
