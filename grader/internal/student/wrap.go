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

// WrapJava is like Wrap for a Java program, whose classes a rewriter has to replace first. The rewriter must run
// none of p's code. These are the two commands, of which the copy runs only the second:
//
//	java REWRITER CLASSES NEW_CLASSES RECORDER ARG...
//	java -cp NEW_CLASSES:CLASSES RECORDER_CLASS MAIN_CLASS
func (p *Program) WrapJava(
	ctx context.Context, limits Limits, rewriter, recorder File, recorderClass string, args ...string,
) (*Program, error) {
	w := *p
	w.isWrapped = true
	classPath := wrapperClasses + string(filepath.ListSeparator) + classFolder
	w.argv = slices.Concat(p.wrapper, []string{"-cp", classPath, recorderClass, p.mainClass()})

	if err := p.rewriteJava(ctx, limits, rewriter, recorder, args); err != nil {
		return nil, errors.Join(err, p.unwrap())
	}
	return &w, nil
}

// rewriteJava runs the rewriter, which may write to the program's folder. Java lets the files beside a source file
// take the place of its own classes, and an upload may have a folder of that name. So that is emptied first.
func (p *Program) rewriteJava(ctx context.Context, limits Limits, rewriter, recorder File, args []string) error {
	if err := p.unwrap(); err != nil {
		return err
	}
	files := submission.Files{rewriter.path(): rewriter.Source, recorder.path(): recorder.Source}
	if err := p.writeFiles(files); err != nil {
		return err
	}

	command := []string{"-cp", wrapperFolder, rewriter.path(), classFolder, wrapperClasses, recorder.path()}
	return p.compile(ctx, limits, slices.Concat(p.wrapper, command, args))
}

// unwrap removes what Wrap or WrapJava has added to the program's folder.
func (p *Program) unwrap() error {
	return errors.Join(
		os.RemoveAll(filepath.Join(p.dir, wrapperFolder)),
		os.RemoveAll(filepath.Join(p.dir, wrapperClasses)))
}
