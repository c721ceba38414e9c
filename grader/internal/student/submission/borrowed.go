package submission

import (
	"bytes"
	"path"
	"slices"
)

// ownFolders returns the folders in f that may hold the student's work, sorted by name.
func (f *folder) ownFolders() []*folder {
	var own []*folder
	for _, name := range f.folderNames() {
		if inner := f.folders[name]; !inner.isBorrowed() {
			own = append(own, inner)
		}
	}
	return own
}

// isBorrowed reports whether f holds other people's programs: libraries, or the grader and the
// solution in a clone of the course's own repository.
func (f *folder) isBorrowed() bool {
	if f.hasSolutions() {
		return true
	}

	if name := path.Base(f.path); name == "vendor" || name == "grader" {
		// A student may give the handout such a name. Unlike the grader's source, it has no folder internal.
		isHandout := slices.ContainsFunc(f.folderNames(), isStarterFolder) && f.folders["internal"] == nil
		return !isHandout
	}
	return !f.isStarter() && isPythonEnvironment(f.names())
}

// hasSolutions reports whether f holds solutions from the course's repository. They are no program, and only
// a program with a run script, which gets all files below it, can use them.
func (f *folder) hasSolutions() bool {
	return f.isGraderSource() || path.Base(f.path) == "solution" && f.isCourseSolution()
}

// isGraderSource reports whether f is the grader's source, under whatever name it is copied or packed. It
// has solutions and sample programs.
func (f *folder) isGraderSource() bool {
	return f.isLanguagesPackage() || f.folders["e2e"] != nil && f.folders["languages"].isLanguagesPackage()
}

// isLanguagesPackage reports whether f, which may be nil, is the grader's package with the other starters.
func (f *folder) isLanguagesPackage() bool {
	return f != nil && f.hasFile("languages.go") && f.folders["python"] != nil
}

// isCourseSolution reports whether f, a folder named solution, comes from the course's repository. A
// student may write a solution_test.go too. But the course's lies beside the grader's source, and has
// a helper of a known name. One sign is enough, since the clone may be incomplete or edited.
func (f *folder) isCourseSolution() bool {
	tests, ok := f.files["solution_test.go"]
	if !ok || tests.size > maxSource {
		return false
	}
	if grader := f.parent.folders["grader"]; grader != nil && grader.hasFile(Go.MainFile()) {
		return true
	}

	content, _ := tests.read() // A file that cannot be read is no sign.
	return bytes.Contains(content, []byte("func clientSubscriptions("))
}

// isPythonEnvironment reports whether a folder with entries of these names is an environment of venv or
// conda, without the student's own work in it.
func isPythonEnvironment(names []string) bool {
	isWork := func(name string) bool {
		return slices.Contains([]string{"main.py", "decode.py", "assign.py"}, name) || isStarterFolder(name)
	}
	isEnvironment := slices.Contains(names, "pyvenv.cfg") || slices.Contains(names, "conda-meta")
	return isEnvironment && !slices.ContainsFunc(names, isWork)
}
