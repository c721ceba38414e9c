package gradertest

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/disk"
)

// These are in the folder that ShareBuilds makes: a link to the real go command, and the results of its builds.
const realGo, sharedBuilds = "real-go", "builds"

// ShareBuilds returns a value for GOROOT with which the grader builds each Go program only once. Transcripts
// grade the same few programs hundreds of times, and a build takes longer than the rest of a grading.
//
// The folder has links to the real installation, but its go command is the test binary; see Main. That runs the
// real command for files that it has not seen, and otherwise repeats the result. The suites do not use it.
func ShareBuilds(t testing.TB) string {
	t.Helper()
	if runtime.GOOS == "windows" { // Links need a privilege there.
		return os.Getenv("GOROOT")
	}

	command, err := exec.LookPath("go")
	check(t, err)
	printed, err := exec.Command(command, "env", "GOROOT").Output()
	check(t, err)
	self, err := os.Executable()
	check(t, err)

	root := t.TempDir()
	for _, name := range []string{"VERSION", "go.env", "lib", "pkg", "src"} {
		check(t, os.Symlink(filepath.Join(strings.TrimSpace(string(printed)), name), filepath.Join(root, name)))
	}
	check(t, errors.Join(
		os.Mkdir(filepath.Join(root, sharedBuilds), 0o700),
		os.Mkdir(filepath.Join(root, "bin"), 0o700),
		os.Symlink(self, filepath.Join(root, "bin", "go")),
		os.Symlink(command, filepath.Join(root, realGo))))
	return root
}

// buildOnce acts as "go build" with the given arguments, which include -o. The error is the compiler's output.
func buildOnce(args []string) error {
	root, output := os.Getenv("GOROOT"), args[slices.Index(args, "-o")+1]
	key, err := buildKey(slices.DeleteFunc(slices.Clone(args), func(arg string) bool { return arg == output }))
	if err != nil {
		return err
	}

	program := filepath.Join(root, sharedBuilds, key)
	if content, err := os.ReadFile(program); err == nil {
		return os.WriteFile(output, content, 0o755)
	}
	if said, err := os.ReadFile(program + ".txt"); err == nil {
		return errors.New(string(said))
	}

	os.Unsetenv("GOROOT")
	if said, err := exec.Command(filepath.Join(root, realGo), args...).CombinedOutput(); err != nil {
		return errors.Join(errors.New(string(said)), disk.Replace(program+".txt", said, 0o600))
	}
	content, err := os.ReadFile(output)
	if err != nil {
		return err
	}
	return disk.Replace(program, content, 0o600)
}

// randomComment matches the line with which a student.Control gets past Go's own cache.
var randomComment = regexp.MustCompile(`\Apackage main // [A-Z2-7]{26}\n`)

// buildKey returns a checksum of all that decides a build in the working directory.
func buildKey(args []string) (string, error) {
	sum := sha256.New()
	fmt.Fprintf(sum, "%q %q\n", args, os.Getenv("GOCACHE"))

	err := filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(name)
		fmt.Fprintf(sum, "%q %q\n", name, randomComment.ReplaceAll(content, nil))
		return err
	})
	return fmt.Sprintf("%x", sum.Sum(nil)), err
}
