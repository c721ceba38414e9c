package gradertest

import (
	"cmp"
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

// ShareBuilds returns a value for GOROOT with which the grader reuses earlier builds of a Go program. Transcripts
// grade the same few programs hundreds of times, and a build takes longer than the rest of a grading.
//
// The folder has links to the real installation, but its go command is the test binary; see Main. That runs the
// real command unless the same files have been built before. This holds for a student.Control too, so a transcript
// that is about a broken machine, or about the go command itself, must say "env GOROOT=".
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

// sharedBuild acts as "go build -o FILE". The error of a failed build is the compiler's output.
func sharedBuild(args []string) error {
	flag := slices.Index(args, "-o")
	if flag < 0 || args[0] != "build" {
		return fmt.Errorf("the go command of ShareBuilds cannot run %q", args)
	}

	root, output := os.Getenv("GOROOT"), args[flag+1]
	key, err := buildKey(slices.Concat(args[:flag], args[flag+2:]))
	if err != nil {
		return err
	}

	program := filepath.Join(root, sharedBuilds, key)
	if content, err := os.ReadFile(program); err == nil {
		return os.WriteFile(output, content, 0o755)
	}

	os.Unsetenv("GOROOT")
	if said, err := exec.Command(filepath.Join(root, realGo), args...).CombinedOutput(); err != nil {
		return errors.New(cmp.Or(string(said), err.Error()))
	}
	content, err := os.ReadFile(output)
	if err != nil {
		return err
	}
	return disk.Replace(program, content, 0o600)
}

// randomComment matches the line with which a student.Control gets past Go's own cache.
var randomComment = regexp.MustCompile(`\Apackage main // [A-Z2-7]{26}\n`)

// buildKey returns a checksum of the arguments, and of the files in the working directory.
func buildKey(args []string) (string, error) {
	sum := sha256.New()
	fmt.Fprintf(sum, "%q\n", args)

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
