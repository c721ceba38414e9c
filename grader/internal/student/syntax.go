package student

import (
	"cmp"
	"context"
	"slices"
	"sync"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/panics"
	"muster/grader/internal/student/submission"
)

// checkSyntax returns a *Broken if a Python or JavaScript program does not compile. A program in any other
// language has already been compiled by its build.
func (p *Program) checkSyntax(ctx context.Context, limits Limits) error {
	switch p.Language {
	case submission.Python:
		return p.compile(ctx, limits, append([]string{p.executable, "-I", "-S", "-c", pythonCheck}, p.loadedFiles()...))
	case submission.JavaScript:
		return p.checkJavaScript(ctx, limits)
	}
	return nil
}

// checkSyntaxAndStart does the work of checkSyntax and checkStart at once. An error in the syntax goes first.
func (p *Program) checkSyntaxAndStart(ctx context.Context, limits Limits) error {
	starting, stop := context.WithCancel(ctx)
	defer stop()

	started := make(chan error, 1)
	go func() { started <- panics.Try(func() error { return p.checkStart(starting, limits) }) }()

	err := p.checkSyntax(ctx, limits)
	if err != nil {
		stop()
	}
	return cmp.Or(err, <-started)
}

// pythonCheck is a script that reports the first error as "python -m py_compile FILE..." does. That command
// takes twice as long, since it imports a dozen modules and writes files.
const pythonCheck = `
import sys
for name in sys.argv[1:]:
    try:
        compile(open(name, "rb").read(), name, "exec")
    except Exception as error:
        import py_compile
        sys.exit(py_compile.PyCompileError(type(error), error, name).msg)
`

func (p *Program) checkJavaScript(ctx context.Context, limits Limits) error {
	// For an import or export statement, Node would print the advice to set "type": "module". That
	// setting breaks the starter, so warnings are turned off.
	const noModuleAdvice = "--no-warnings"
	files := p.loadedFiles()
	errs := make([]error, len(files))

	var checks sync.WaitGroup // Node checks only one file at a time.
	for i, name := range files {
		checks.Go(func() {
			errs[i] = panics.Try(func() error {
				return p.compile(ctx, limits, []string{p.executable, noModuleAdvice, "--check", name})
			})
		})
	}
	checks.Wait()
	return cmp.Or(errs...)
}

// loadedFiles returns the files that a Python or JavaScript program is known to load: its main file
// and, if that is the starter's main file, the files with the exercise's functions. Any other file
// may be an unused draft.
func (p *Program) loadedFiles() []string {
	names := []string{p.Language.MainFile()}
	if !p.UsesStarter() {
		return names
	}

	for _, op := range group.Ops {
		if _, name := p.Language.Function(op); p.Files[name] != nil && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}
