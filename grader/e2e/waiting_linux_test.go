package e2e

import (
	"bufio"
	"os"
	"os/exec"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
)

// The timeout is so long that the notice must come before the report.
func TestStudentIsToldOfAWait(t *testing.T) {
	t.Parallel()
	screen, terminal := gradertest.OpenTerminal(t)
	dir := gradertest.Solution(t, gradertest.ImportInAssign("time"),
		gradertest.After(gradertest.AssignBegins, "time.Sleep(time.Hour)"))

	grade := exec.Command(gradertest.Install(t, gradertest.Course()), "grade", "--test-timeout", "20s", dir)
	grade.Env = append(os.Environ(), "TERM=xterm")
	grade.Stderr = terminal
	if err := grade.Start(); err != nil {
		t.Fatal(err)
	}
	terminal.Close()
	defer grade.Wait()
	defer grade.Process.Signal(os.Interrupt)

	const notice = "waiting for your program, which has not answered"
	shown := ""
	for lines := bufio.NewReader(screen); !strings.Contains(shown, notice); {
		line, err := lines.ReadString('\r')
		if shown += line; err != nil {
			t.Fatalf("the terminal shows %q", shown)
		}
	}
}

// Muster's main file flushes every answer, but the student's code can still read the real input.
func TestCodeThatWaitsForInputIsNamed(t *testing.T) {
	t.Parallel()
	dir := gradertest.Solution(t, gradertest.ImportInAssign("syscall"),
		gradertest.After(gradertest.AssignBegins, "for n := 1; n > 0; { n, _ = syscall.Read(0, make([]byte, 9)) }"))

	c := must(grading.LoadCourse(course.Sources{Features: gradertest.Features(gradertest.Course())}))
	r := gradeWith(t, dir, c, settings())
	checkContains(t, strings.Join(strings.Fields(screenOf(t, r)), " "), "answers only after its input has ended")
}
