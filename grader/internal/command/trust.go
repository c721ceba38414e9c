package command

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/course"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

const untrustedFlag, scriptsFlag, unsafeFlag = "untrusted", "allow-scripts", "unsafe"

// trust says how far an instructor trusts submissions that nobody has read.
type trust struct {
	allowsScripts bool
	isUnsafe      bool
}

func (t *trust) addFlags(f *pflag.FlagSet) {
	f.BoolVar(&t.allowsScripts, scriptsFlag, false,
		"also grade untrusted work with a build or run script; needs the full sandbox")
	f.BoolVar(&t.isUnsafe, unsafeFlag, false,
		"grade untrusted work even in the portable sandbox, which stops no attack")
}

// args returns the flags that pass these settings on to a grade command.
func (t trust) args() []string {
	return []string{
		"--" + untrustedFlag,
		"--" + scriptsFlag + "=" + strconv.FormatBool(t.allowsScripts),
		"--" + unsafeFlag + "=" + strconv.FormatBool(t.isUnsafe),
	}
}

// trustedRuntimeDir returns the Limits.RuntimeDir for untrusted work: the grader's own folder. Version
// managers also read the folders above that one. So if Muster has been put inside the working
// directory, as a CI job may do in a student's clone, the result is the root of the file system.
func trustedRuntimeDir() string {
	own := course.ProgramFolder()
	isAtHome := filepath.Base(own) == ".bin" && isWithin(".", filepath.Dir(own))
	if own == "" || isWithin(own, ".") && !isAtHome {
		return string(filepath.Separator)
	}
	return own
}

// isWithin reports whether name is the given folder, or is inside it, once symbolic links are followed.
func isWithin(name, folder string) bool {
	outer, _ := os.Stat(folder) // A folder that does not exist is the same as no other.
	name, _ = filepath.Abs(name)
	name, _ = filepath.EvalSymlinks(name)

	for ; name != filepath.Dir(name); name = filepath.Dir(name) {
		if info, err := os.Stat(name); err == nil && os.SameFile(info, outer) {
			return true
		}
	}
	return false
}

// unlinkOutput makes sure that no student's symbolic link decides where an output is written. It
// removes the file if that is a link, and returns an error if a folder on the way to it is one. It
// trusts devices, and the way to the working directory and to the temporary folders, which has links
// on macOS.
func unlinkOutput(name string) error {
	here, _ := os.Getwd()
	trusted := []string{here, os.TempDir(), "/tmp"}

	way := ""
	for element := range strings.SplitAfterSeq(filepath.ToSlash(name), "/") {
		way += element
		file, isFolder := strings.CutSuffix(way, "/")
		leadsTo := func(dir string) bool { return strings.HasPrefix(filepath.ToSlash(dir)+"/", file+"/") }

		switch _, err := os.Readlink(file); {
		case err != nil, path.Dir(file) == "/dev", path.Dir(file) == "/dev/fd", slices.ContainsFunc(trusted, leadsTo):
		case isFolder:
			return fmt.Errorf("%s is a link, which --%s does not follow; write to a real folder", file, untrustedFlag)
		default:
			return os.Remove(file)
		}
	}
	return nil
}

// secure prepares limits.Sandbox for running untrusted work. It returns an error if the sandbox is too
// weak for that.
func (t trust) secure(limits student.Limits) error {
	const readMore = "grader/docs/sandbox.md says what each level needs"

	box := limits.Sandbox

	// Go's build cache holds the compiled solution, and other students' programs.
	cache := student.GoCache(limits)
	box.Hide(cache)

	if t.allowsScripts && box.Level != sandbox.Full {
		return fmt.Errorf("--%s needs the full sandbox, and this machine has only the %v one; %s",
			scriptsFlag, box.Level, readMore)
	}
	if box.Level == sandbox.Portable && !t.isUnsafe {
		return fmt.Errorf("submissions could read the course and reach each other, since this machine has only "+
			"the portable sandbox; %s. Grade on Linux with Landlock or bubblewrap, try the container of "+
			"grader/deploy/Containerfile, or add --%s if you trust every submission", readMore, unsafeFlag)
	}
	return nil
}
