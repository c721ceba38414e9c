package student

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

const windows = runtime.GOOS == "windows"

// NoProgram is the error of a submission that is not graded until the student acts.
type NoProgram = submission.NoProgram

// ExamplesFile is the file of a submission that has the student's own examples.
const ExamplesFile = submission.ExamplesFile

// Broken is the error of a submission that cannot be built or started, in words for the
// student.
type Broken struct {
	Reason string // one sentence
	Output string // what the compiler or the build printed, escaped; may be empty
	Own    bool   // whether Output comes from the submission's own code

	// Errors has those parts of Output that are about a line of the submission, in order.
	Errors []BuildError

	TimedOut bool // the build or the start did not fail, but ran out of time
}

// A BuildError is a message of a compiler, or of a runtime that does not start the program.
type BuildError struct {
	Place   text.Place `json:"place"`   // Its file is relative to the program's folder.
	Message string     `json:"message"` // Message may have several lines, and is safe to print.
}

func (b *Broken) Error() string {
	if b.Output == "" {
		return b.Reason
	}
	return b.Reason + "\n" + b.Output
}

// Program is a submission that was built, and can be started any number of times.
type Program struct {
	submission.Submission

	// executable is the path of the interpreter, or of the Java compiler. Other programs have "".
	executable string

	runtime string // what builds and runs it, such as "Python 3.11.7"; "" for a run script
	module  string // the path of the Go module, which stack traces contain
	argv    []string
	wrapper []string // the command that runs a source file of the language; nil for Go
	wrapped string   // the source file that Wrap has added, or ""
	static  bool     // whether it is a Go binary, which needs no other file
	scratch *sandbox.Scratch
	dir     string            // in scratch: the submission's files, of which each process gets a copy
	paths   *strings.Replacer // replaces the grader's own paths in messages
}

// Build finds the program in the folder or archive at path, and builds a copy of it. The
// package comment explains the errors. The caller must call Close.
func Build(ctx context.Context, path string, limits Limits) (*Program, error) {
	s, err := submission.Read(path)
	if err != nil {
		return nil, err
	}
	return BuildSubmission(ctx, *s, limits)
}

// BuildFiles builds a program like p from other files, such as a changed copy of p.Files.
// The caller must close the new program.
func (p *Program) BuildFiles(ctx context.Context, files submission.Files, limits Limits) (*Program, error) {
	changed := p.Submission
	changed.Files = files
	return BuildSubmission(ctx, changed, limits)
}

// Wrap returns a program that runs a source file, such as a trace recorder, in place of p and in
// p's folder. The file gets args as its arguments; for Java, p's main class and the folder of its
// classes come first. p must be in Python, JavaScript or Java. The caller must close the new
// program before it closes p.
func (p *Program) Wrap(name string, source []byte, args ...string) (*Program, error) {
	w := *p
	w.wrapped = path.Join(".wrapper", name)
	if p.Language == submission.Java {
		args = append([]string{p.mainClass(), classFolder}, args...)
	}
	w.argv = slices.Concat(p.wrapper, []string{w.wrapped}, args)
	return &w, p.writeFiles(submission.Files{w.wrapped: source})
}

// BuildSubmission is like Build, for a submission that was already read.
func BuildSubmission(ctx context.Context, s submission.Submission, limits Limits) (*Program, error) {
	scratch, err := sandbox.NewScratch()
	if err != nil {
		return nil, err
	}

	p := newProgram(s, scratch)
	if err := p.build(ctx, limits); err != nil {
		p.Close()
		return nil, err
	}
	return p, nil
}

func newProgram(s submission.Submission, scratch *sandbox.Scratch) *Program {
	p := &Program{
		Submission: s,
		scratch:    scratch,
		dir:        filepath.Join(scratch.Dir, sandbox.WorkFolder),
	}

	prefix := strings.TrimPrefix(s.Dir+"/", "./")
	p.paths = strings.NewReplacer(
		p.dir+string(filepath.Separator), prefix,
		p.dir+"/", prefix,
		p.dir, s.Dir,
		sandbox.WorkDir+"/", prefix,
		scratch.Dir, "(scratch)",
	)
	return p
}

// Runtime returns what builds and runs the program, such as "Python 3.11.7", or "" for a run script.
func (p *Program) Runtime() string { return p.runtime }

// Module returns the path below which the folders of a Go program are imported.
func (p *Program) Module() string { return p.module }

// clean returns output with the student's folder in place of the grader's own.
func (p *Program) clean(output string) string {
	return p.paths.Replace(sandbox.WithoutWorkspace(output))
}

// Close removes what Build made. The program must not be running.
func (p *Program) Close() error {
	if p.wrapped != "" {
		return os.RemoveAll(filepath.Join(p.dir, path.Dir(p.wrapped)))
	}
	return p.scratch.Close()
}

// path returns the path by which the student knows a file of the submission.
func (p *Program) path(name string) string { return path.Join(p.Dir, name) }

// copyMode lets everybody read and execute the copies: the program may run as another user,
// and executable bits get lost on the way from the student.
const copyMode fs.FileMode = 0o755

// writeFiles writes files and p.Folders to the program's folder, whatever the umask.
func (p *Program) writeFiles(files submission.Files) error {
	root, err := os.OpenRoot(p.dir)
	if err != nil {
		return err
	}
	defer root.Close()

	for _, name := range p.Folders {
		if err := root.MkdirAll(name, copyMode); err != nil {
			return fmt.Errorf("copying the submission: %w", err)
		}
	}
	for _, name := range files.Names() {
		err := cmp.Or(root.MkdirAll(path.Dir(name), copyMode), root.WriteFile(name, files[name], copyMode))
		if err != nil {
			return fmt.Errorf("copying the submission: %w", err)
		}
	}

	return filepath.WalkDir(p.dir, func(name string, _ fs.DirEntry, err error) error {
		return errors.Join(err, os.Chmod(name, copyMode))
	})
}
