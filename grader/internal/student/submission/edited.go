package submission

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"muster/grader/internal/kafka/group"
)

// This file checks the starters in Muster's source, which an instructor may have edited.

var errStaleCopy = errors.New("starter/main.go differs from the grader's copy, which would run in its place. " +
	"To refresh that copy, run: go generate ./grader/internal/student/submission")

// CheckStarters returns an error if an instructor has reworded a sentence by which the grader
// recognises a starter's code, or if a starter's folder holds a solved copy. root is Muster's root folder.
func CheckStarters(root string) error {
	const format = "%s/%s must keep the words %q, by which the grader recognises %s. Add your own after them"

	var errs []error
	for l := range Other {
		dir, files := "grader/languages/"+strings.ToLower(l.String())+"/starter", l.Starter()
		if l == Go {
			s, err := Read(filepath.Join(root, starterFolder))
			if err != nil {
				return err
			}
			dir, files = starterFolder, s.handedIn()
			if s.overridden[l.MainFile()] != nil {
				errs = append(errs, errStaleCopy)
			}
		}

		errs = append(errs, l.checkNoSolvedCopy(root, dir))

		for _, words := range []string{stamp, plumbingMark} {
			if name := l.MainFile(); !bytes.Contains(files[name], []byte(words)) {
				errs = append(errs, fmt.Errorf(format, dir, name, words, "its main file"))
			}
		}
		for _, op := range group.Ops {
			_, name := l.Function(op)
			if source, ok := files[name]; ok && !l.hasPlaceholder(source, op) {
				const orRestore = ". If somebody has done the exercise there, put the unfinished file back"
				errs = append(errs, fmt.Errorf(format+orRestore, dir, name, l.placeholder(op), "an unwritten function"))
			}
		}
	}
	return errors.Join(errs...)
}

// CheckBuiltInStarters returns an error if this program was built with a solved file in a starter, which it
// would give to everybody who runs new.
func CheckBuiltInStarters() error {
	for l := range Other {
		files := l.NewFolder()
		for _, name := range files.Names() {
			if l.HasFinishedFunction(files[name]) {
				return fmt.Errorf("%s of the %v starter has a finished function, which the programs would contain. "+
					"Put the unfinished starter back", name, l)
			}
		}
	}
	return nil
}

// checkNoSolvedCopy returns an error if a further source file in or below a starter's folder has a function
// that the starter leaves to the student. Students would get that file, in the handout or in their grader.
func (l Language) checkNoSolvedCopy(root, dir string) error {
	folder := os.DirFS(filepath.Join(root, dir))
	return fs.WalkDir(folder, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || isHidden(name) || IsByproduct(entry.Name()) {
			return nil // A course may lack the source of the starters that are built in.
		}
		isPage := path.Ext(name) == ".md"
		if !isPage && !l.hasExtension(name) {
			return nil
		}
		content, err := fs.ReadFile(folder, name)
		if err != nil {
			return err
		}

		if isPage {
			return checkNoSolutionQuoted(path.Join(dir, name), content)
		}
		for _, op := range group.Ops {
			function, file := l.Function(op)
			if _, err := fs.Stat(folder, file); l.finishes(content, op) && name != file && err == nil {
				return fmt.Errorf("%s has a finished %s, and students would get it: move it out of that folder",
					path.Join(dir, name), function)
			}
		}
		return nil
	})
}

// checkNoSolutionQuoted returns an error if a block of code in a page of Markdown is a file of a solution.
func checkNoSolutionQuoted(name string, page []byte) error {
	for part := range bytes.SplitSeq(page, []byte("```")) {
		_, code, _ := bytes.Cut(part, []byte("\n"))
		for l := range Other {
			if l.isSolutionFile(code) {
				return fmt.Errorf("%s quotes the solution, and students would get it: move it elsewhere", name)
			}
		}
	}
	return nil
}

// finishes reports whether source code has the function for op without its placeholder, or is the solution's
// file with other names.
func (l Language) finishes(content []byte, op group.Op) bool {
	function, _ := l.Function(op)
	return l.defines(content, function) && !l.hasPlaceholder(content, op) ||
		strings.Contains(solutionSums, l.solutionLine(op, content))
}

// HasFinishedFunction reports whether source code has finished one of the exercise's functions.
func (l Language) HasFinishedFunction(content []byte) bool {
	for op := range languages[l].functions {
		if l.finishes(content, op) {
			return true
		}
	}
	return false
}

// DefinesExercise reports whether a text defines one of the exercise's functions, in any of the languages.
func DefinesExercise(content []byte) bool {
	for l := range Other {
		if l.definesExercise(content) {
			return true
		}
	}
	return false
}
