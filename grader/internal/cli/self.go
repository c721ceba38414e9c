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

// Version is Muster's version number.
const Version = "7.4.0"

// commit is the Git commit of the source, which the Makefile sets through the linker. It is empty in
// other builds.
var commit string

// Build returns the SHA-256 of the running executable, in hexadecimal.
func Build() (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	binary, err := os.ReadFile(self)
	return fmt.Sprintf("%x", sha256.Sum256(binary)), err
}

// printVersion prints the version, the commit if it is known, and the checksums of the executable and
// of the course.
func (p App) printVersion(w io.Writer) error {
	build, err := Build()
	if err != nil {
		return err
	}
	version := Version
	if commit != "" {
		version += fmt.Sprintf(", commit %.12s", commit)
	}
	fmt.Fprintf(w, "%s %s, build %.12s (%s %s/%s)\n",
		p.title(), version, build, runtime.Version(), runtime.GOOS, runtime.GOARCH)

	sum, err := p.CourseSum()
	if err != nil {
		return err
	}
	_, err = fmt.Fprintln(w, "course", sum)
	return err
}

// mainPackages are the folders of Muster's two programs.
var mainPackages = map[string]string{"grader": "./grader", "lab": "./grader/lab"}

// InstalledNames maps each of the two programs to its name once it is installed.
var InstalledNames = map[string]string{"grader": "muster", "lab": "muster-lab"}

// calledName returns the name by which the user has called this program, without its folder.
func calledName() string { return strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe") }

// title returns the program's name for its help and its errors.
func (p App) title() string {
	if installed := InstalledNames[p.Name]; calledName() == installed {
		return installed
	}
	return p.Name
}

// self returns what to type to start this program again.
func (p App) self() string { return p.programCommand(p.Name) }

// programCommand returns what to type to start the named program, which is "grader" or "lab". It
// returns "" if that program is not installed beside the running executable.
func (p App) programCommand(name string) string {
	const separator = string(filepath.Separator)

	file := os.Args[0]
	if strings.Contains(file, separator+"go-build") {
		return "go run " + mainPackages[name]
	}

	if name != p.Name {
		if p.title() != p.Name {
			name = InstalledNames[name]
		}
		dir, _ := filepath.Split(file)
		file = dir + name

		// Elsewhere on the PATH, a program called lab may be somebody else's.
		own, _ := exec.LookPath(os.Args[0])
		if found, err := exec.LookPath(file); err != nil || filepath.Dir(found) != filepath.Dir(own) {
			return ""
		}
	}

	// PowerShell passes the absolute path in os.Args[0]. That path may need quotes, and PowerShell
	// does not run a quoted path, so prefer a path relative to the working directory.
	if here, err := os.Getwd(); err == nil {
		if below, ok := strings.CutPrefix(file, here+separator); ok {
			file = "." + separator + below
		}
	}
	return text.ShellPath(file)
}
