package cli

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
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

// Invocation returns what to type to start this program again. mainPackage is its folder,
// in case go run has started it.
func Invocation(mainPackage string) string {
	const separator = string(filepath.Separator)

	name := os.Args[0]
	if strings.Contains(name, separator+"go-build") {
		return "go run " + mainPackage
	}

	// PowerShell passes the whole path, but would not run that in quotes.
	if here, err := os.Getwd(); err == nil {
		if below, ok := strings.CutPrefix(name, here+separator); ok {
			name = "." + separator + below
		}
	}
	return text.QuoteArgument(name)
}
