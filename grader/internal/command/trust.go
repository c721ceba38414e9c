package command

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/course"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

const untrustedFlag, scriptsFlag, unsafeFlag = "untrusted", class.ScriptsFlag, "unsafe"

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
	isAtHome := course.IsInBin() && isWithin(".", filepath.Dir(own))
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

func isSameFolder(a, b string) bool { return isWithin(a, b) && isWithin(b, a) }

func isLink(name string) bool {
	_, err := os.Readlink(name)
	return err == nil
}

// secure prepares limits.Sandbox for running untrusted work. It returns a *refusal if the sandbox is too
// weak for that.
func (t trust) secure(limits student.Limits) error {
	box := limits.Sandbox
	switch {
	case t.allowsScripts && box.Level() != sandbox.Full:
		return &refusal{
			problem: fmt.Sprintf("--%s needs the full sandbox, and this machine has only the %v one",
				scriptsFlag, box.Level()),
			needed:  sandbox.Full,
			reasons: box.Unavailable(),
		}
	case box.Level() == sandbox.Portable && !t.isUnsafe:
		return &refusal{
			problem: "submissions could read the course and reach each other, since this machine has only " +
				"the portable sandbox",
			needed:       sandbox.Restricted,
			reasons:      box.Unavailable(),
			offersUnsafe: true,
		}
	}

	// Go's build cache holds the compiled solution, and other students' programs.
	box.Hide(student.GoCache(limits))
	return nil
}
