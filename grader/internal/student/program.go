package student

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"strings"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

const windows = runtime.GOOS == "windows"

// Broken is the error for a submission that cannot be built or started. Its texts are written for
// the student.
type Broken struct {
	// Reason says in one sentence what has failed.
	Reason string

	// Output is what the compiler, the build script or the runtime printed, followed by any advice. It
	// is escaped for display, and may be empty.
	Output string

	// Machine is a sentence about a possible cause on the grading machine, or "". Unlike the other
	// texts, it may contain that machine's paths.
	Machine string

	// Own is set if Output comes from running the submission's own code, and not from a compiler.
	Own bool

	// Limit is the sentence of Output that states a limit which the program has met at its start, or "".
	Limit string

	// Errors lists the messages in Output that refer to a line of the submission, in order.
	Errors []BuildError

	// TimedOut is set if the build or the start ran out of time, as opposed to failing.
	TimedOut bool
}

// A BuildError is an error message from a compiler, or from a runtime that fails to start the
// program.
type BuildError struct {
	Place   text.Place `json:"place"`   // Place.File is relative to the program's folder.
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

	// executable is the path of the interpreter, or of the Java compiler. It is "" for a Go program
	// and for a run script.
	executable string

	// runtime names what builds and runs the program, such as "Python 3.11.7". It is "" for a run
	// script.
	runtime string

	// passedOver says why an earlier runtime on the PATH was not used. It may be nil.
	passedOver error

	// module is the path of the Go module, which appears in stack traces.
	module string

	// argv is the command line that starts the program.
	argv []string

	// wrapper is the command that runs a source file of the language. It is nil for Go and for a run script.
	wrapper []string

	// isWrapped is set for a copy that Wrap or WrapJava has made.
	isWrapped bool

	// static is set for a Go binary, which needs no other file to run.
	static bool

	scratch *sandbox.Scratch

	// dir is the folder in scratch that holds the submission's files. Each process gets a copy,
	// unless the program is static.
	dir string

	// paths replaces the grader's scratch paths in messages by the student's paths.
	paths *strings.Replacer
}

// Build finds the first program in the folder or archive at path, and builds a copy of it. The
// package comment explains the errors. The caller must call Close.
func Build(ctx context.Context, path string, limits Limits) (*Program, error) {
	s, err := submission.Read(path)
	if err != nil {
		return nil, err
	}
	return BuildSubmission(ctx, *s, limits)
}

// BuildFiles builds p's submission again with different files, such as an edited copy of p.Files.
// The caller must close the new program.
func (p *Program) BuildFiles(ctx context.Context, files submission.Files, limits Limits) (*Program, error) {
	changed := p.Submission
	changed.Files = files
	limits.LastBinary = "" // That file is for the program as the student has written it.
	return BuildSubmission(ctx, changed, limits)
}

// BuildSubmission is like Build, for a submission that was already read.
func BuildSubmission(ctx context.Context, s submission.Submission, limits Limits) (*Program, error) {
	return buildChecked(ctx, s, limits, (*Program).checkSyntax)
}

// BuildAndStart is like BuildSubmission, but also returns a *Broken if the program does not start.
func BuildAndStart(ctx context.Context, s submission.Submission, limits Limits) (*Program, error) {
	return buildChecked(ctx, s, limits, (*Program).checkSyntaxAndStart)
}

// buildChecked builds a submission, and returns the program if it passes a check.
func buildChecked(
	ctx context.Context, s submission.Submission, limits Limits, check func(*Program, context.Context, Limits) error,
) (*Program, error) {
	scratch, err := sandbox.NewScratch()
	if err != nil {
		return nil, err
	}

	p := newProgram(s, scratch)
	if err = p.build(ctx, limits); err == nil {
		err = check(p, ctx, limits)
	}
	if err != nil {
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

// Module returns the module path of a Go program, which is the prefix of its packages' import
// paths.
func (p *Program) Module() string { return p.module }

// Close removes what Build made. The program must not be running.
func (p *Program) Close() error {
	if p.isWrapped {
		return p.unwrap()
	}
	return p.scratch.Close()
}

// path returns the path by which the student knows a file of the submission.
func (p *Program) path(name string) string { return path.Join(p.Dir, name) }

// copyMode lets everybody who can enter the scratch folder read and execute the copied files. The
// program may run as another user, and executable bits are often lost when a submission is packed or
// uploaded.
const copyMode fs.FileMode = 0o755

// writeFiles writes files and p.Folders to the program's folder. They get copyMode, whatever the
// umask is.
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

	return filepath.WalkDir(p.dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.Type() == fs.ModeSymlink { // Chmod would follow a link that a build has left.
			return err
		}
		return os.Chmod(name, copyMode)
	})
}

// readable prepares the output of a command for the student. It replaces the paths of the grader's
// copy with the student's own, and escapes the text.
func (p *Program) readable(output string) string {
	return text.Escape(p.paths.Replace(sandbox.WithoutWorkspace(output)))
}
