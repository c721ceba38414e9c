package gradertest

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"syscall"
	"testing"
)

// WriteFile writes an executable file.
func WriteFile(t testing.TB, name, text string) {
	t.Helper()
	check(t, os.WriteFile(name, []byte(text), 0o755))
}

// ReadFile returns the text of a file.
func ReadFile(t testing.TB, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	check(t, err)
	return string(text)
}

// Root returns the root folder of the repository.
func Root() string {
	dir := packageDir
	for dir != filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			break
		}
		dir = filepath.Dir(dir)
	}
	return dir
}

// Course returns the folder with the features, the fixtures and the exercise of the small course
// that make test uses.
func Course() string { return filepath.Join(Root(), "grader", "testdata", "course") }

// Shipped returns the same folder for the course that instructors receive. They are free to change
// that course, so only tests that make test does not run may read it.
func Shipped() string { return Root() }

// Features returns the features folder of a course, which is Course() or Shipped().
func Features(course string) string { return filepath.Join(course, "features") }

// Install copies the test binary to .bin/grader in a new folder, with a course beside it as in a
// handout, and returns the path of the copy. The copy acts as the grader if TestMain passes the
// grader's main function to Main.
func Install(t testing.TB, course string) string {
	t.Helper()
	dir := t.TempDir()
	program := filepath.Join(dir, ".bin", "grader")
	if runtime.GOOS == "windows" {
		program += ".exe"
	}

	self, err := os.Executable()
	err = errors.Join(err,
		os.Mkdir(filepath.Dir(program), 0o755),
		os.CopyFS(filepath.Join(dir, "features"), os.DirFS(Features(course))),
		os.CopyFS(filepath.Join(dir, "golden"), os.DirFS(filepath.Join(course, "golden"))))
	check(t, err)

	// Block forks during the write. A process forked meanwhile would inherit the file while it is
	// open for writing, and such a file cannot be executed ("text file busy").
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	WriteFile(t, program, ReadFile(t, self))
	return program
}

// packageDir is the working directory at the start of the tests. It is saved because some tests
// change the directory.
var packageDir, _ = os.Getwd()

// check ends the test if err is not nil.
func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
