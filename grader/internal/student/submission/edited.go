package submission

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// This file checks the starters, which an instructor may have edited in Muster's source.

// starterSource returns the folder of a starter in Muster's source.
func (l Language) starterSource() string {
	if l == Go {
		return starterFolder
	}
	return "grader/languages/" + strings.ToLower(l.String()) + "/starter"
}

// CheckStarters returns an error if an instructor has reworded a sentence by which the grader recognises a
// starter's code, or if a starter's folder holds a solved copy. root is the folder of a course, which need
// not have the source of any starter. Where it has, that must be what this program contains.
func CheckStarters(root string) error {
	var errs []error
	for l := range Other {
		files, err := l.readStarterSource(root)
		if err != nil {
			return err
		}

		problem := cmp.Or(l.checkNoSolvedCopy(root, l.starterSource()), l.checkWords(files), l.checkBuiltIn(files))
		errs = append(errs, problem)
	}
	return errors.Join(errs...)
}

// readStarterSource returns the code of a starter in root. If there is none, it returns the built-in code.
func (l Language) readStarterSource(root string) (Files, error) {
	dir := filepath.Join(root, l.starterSource())
	entries, _ := os.ReadDir(dir) // The folder may be missing.

	files := Files{}
	for _, entry := range entries {
		if name := entry.Name(); l.isStarterCode(name) {
			content, err := os.ReadFile(filepath.Join(dir, name))
			if err != nil {
				return nil, err
			}
			files[name] = normalize(content)
		}
	}
	if len(files) == 0 {
		return l.builtInCode(), nil
	}
	return files, nil
}

func (l Language) isStarterCode(name string) bool {
	isTest := strings.HasSuffix(name, "_test.go") // The programs have none that an instructor has added.
	return path.Ext(name) == path.Ext(l.MainFile()) && !isTest && !isHidden(name) && !IsByproduct(name)
}

func (l Language) builtInCode() Files {
	files := l.NewFolder()
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return !l.isStarterCode(name) })
	return files
}

// checkWords returns an error if a starter's files lack some words by which the grader recognises them.
func (l Language) checkWords(files Files) error {
	const format = "%s/%s must keep the words %q, by which the grader recognises %s. Add your own after them"

	var errs []error
	for _, words := range []string{stamp, plumbingMark} {
		if name := l.MainFile(); !bytes.Contains(files[name], []byte(words)) {
			errs = append(errs, fmt.Errorf(format, l.starterSource(), name, words, "its main file"))
		}
	}
	for _, op := range group.Ops {
		_, name := l.Function(op)
		if source, ok := files[name]; ok && !l.hasPlaceholder(source, op) {
			const orRestore = ". If somebody has done the exercise there, put the unfinished file back"
			errs = append(errs,
				fmt.Errorf(format+orRestore, l.starterSource(), name, l.placeholder(op), "an unwritten function"))
		}
	}
	return errors.Join(errs...)
}

// checkBuiltIn returns an error if a starter's code differs from the copy in this program. Students would get
// that copy, and the grader would take the other one for a student's work.
func (l Language) checkBuiltIn(files Files) error {
	builtIn := l.builtInCode()
	for _, name := range slices.Concat(files.Names(), builtIn.Names()) {
		if bytes.Equal(files[name], builtIn[name]) {
			continue
		}

		problem := fmt.Sprintf("%s/%s differs from the starter in the programs, which students would get. Put that "+
			"back, or build new programs, as make does in Muster's source", l.starterSource(), name)
		if l == Go {
			problem += ". Before make, run:\n  go generate ./grader/internal/student/submission"
		}
		return errors.New(problem)
	}
	return nil
}

// StartersSum returns a checksum of all starters that this program contains.
func StartersSum() string {
	sum := sha256.New()
	for l := range Other {
		files := l.NewFolder()
		for _, name := range files.Names() {
			fmt.Fprintf(sum, "%v %q %q\n", l, name, files[name])
		}
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil))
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
