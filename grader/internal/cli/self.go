package cli

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"muster/grader/internal/text"
)

// Version is that of Muster.
const Version = "3.0.0"

// Build returns the SHA-256 of this program's file, in hexadecimal.
func Build() (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	binary, err := os.ReadFile(self)
	return fmt.Sprintf("%x", sha256.Sum256(binary)), err
}

// printVersion prints the version, the first digits of the build, and the course.
func (p App) printVersion(w io.Writer) error {
	build, err := Build()
	if err != nil {
		return err
	}
	fmt.Fprintf(w, "%s %s, build %.12s (%s %s/%s)\n",
		p.Name, Version, build, runtime.Version(), runtime.GOOS, runtime.GOARCH)

	sum, err := p.CourseSum()
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(w, "course", sum)
	return err
}

// mainPackages are the folders of Muster's two programs.
var mainPackages = map[string]string{"grader": "./grader", "lab": "./grader/lab"}

// self returns what to type to start this program again.
func (p App) self() string { return p.programCommand(p.Name) }

// programCommand returns what to type to start one of Muster's two programs, or "" if that is not
// installed beside this one.
func (p App) programCommand(name string) string {
	const separator = string(filepath.Separator)

	file := os.Args[0]
	if strings.Contains(file, separator+"go-build") {
		return "go run " + mainPackages[name]
	}

	if name != p.Name {
		dir, _ := filepath.Split(file)
		file = dir + name
		if _, err := exec.LookPath(file); err != nil {
			return ""
		}
	}

	// PowerShell passes the whole path, but would not run that in quotes.
	if here, err := os.Getwd(); err == nil {
		if below, ok := strings.CutPrefix(file, here+separator); ok {
			file = "." + separator + below
		}
	}
	return text.ShellPath(file)
}
