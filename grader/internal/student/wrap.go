package student

import (
	"context"
	"errors"
	"os"
	"path"
	"path/filepath"
	"slices"

	"muster/grader/internal/student/submission"
)

// A wrapped program adds these folders to the original's: one for the wrapper's source, and one for its classes.
const wrapperFolder, wrapperClasses = ".wrapper", ".wrapper-classes"

// A File is a source file that the grader adds to a program.
type File struct {
	Name   string
	Source []byte
}

func (f File) path() string { return path.Join(wrapperFolder, f.Name) }

// Wrap returns a copy of p that starts the given file, such as a trace recorder, instead of the main file. The
// copy runs in p's folder, with args as its arguments. p must be a Python or JavaScript program. The caller must
// close the copy before it closes p.
func (p *Program) Wrap(main File, args ...string) (*Program, error) {
	w := *p
	w.isWrapped = true
	w.argv = slices.Concat(p.wrapper, []string{main.path()}, args)
	return &w, p.writeFiles(submission.Files{main.path(): main.Source})
}

// WrapJava is like Wrap for a Java program. It first runs compiler, which must run none of p's code. That gets p's
// class folder, a folder for new classes, the path of main, and args. The copy prefers the new classes to p's, and
// starts the one that is named mainClass, with p's main class as its argument.
func (p *Program) WrapJava(
	ctx context.Context, limits Limits, compiler, main File, mainClass string, args ...string,
) (*Program, error) {
	w := *p
	w.isWrapped = true
	classPath := wrapperClasses + string(filepath.ListSeparator) + classFolder
	w.argv = slices.Concat(p.wrapper, []string{"-cp", classPath, mainClass, p.mainClass()})

	err := p.writeFiles(submission.Files{compiler.path(): compiler.Source, main.path(): main.Source})
	if err == nil {
		command := []string{compiler.path(), classFolder, wrapperClasses, main.path()}
		err = p.compile(ctx, limits, slices.Concat(p.wrapper, command, args))
	}
	if err != nil {
		return nil, errors.Join(err, w.unwrap())
	}
	return &w, nil
}

// unwrap removes what Wrap or WrapJava has added to the program's folder.
func (p *Program) unwrap() error {
	return errors.Join(
		os.RemoveAll(filepath.Join(p.dir, wrapperFolder)),
		os.RemoveAll(filepath.Join(p.dir, wrapperClasses)))
}
