package student

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// buildPython checks the syntax of a Python program.
func (p *Program) buildPython(ctx context.Context, limits Limits) error {
	// Python 2 has no -I, which also keeps the student's files from being imported.
	python, err := p.findRuntime(ctx, limits, []string{"python3", "python", "py"}, "-I", "-c", "pass")
	if err != nil {
		return err
	}

	const unbuffered, noCacheFiles = "-u", "-B"
	p.argv = []string{python, "-X", "utf8", unbuffered, noCacheFiles, p.Language.MainFile()}
	return p.compile(ctx, limits, append([]string{python, "-I", "-m", "py_compile"}, p.loadedFiles()...))
}

// buildJavaScript checks the syntax of a JavaScript program.
func (p *Program) buildJavaScript(ctx context.Context, limits Limits) error {
	node, err := p.findRuntime(ctx, limits, []string{"node", "nodejs"}, "--version")
	if err != nil {
		return err
	}

	p.argv = []string{node, p.Language.MainFile()}
	for _, name := range p.loadedFiles() {
		if err := p.compile(ctx, limits, []string{node, "--check", name}); err != nil {
			return err
		}
	}
	return nil
}

// loadedFiles returns the files that a script is known to load: its main file, and the files
// of the exercise if the main file is the starter's. Others may be drafts that nothing uses.
func (p *Program) loadedFiles() []string {
	main := p.Language.MainFile()
	names := []string{main}
	if !p.Language.IsPlumbing(main, p.Files[main]) {
		return names
	}

	for _, op := range group.Ops {
		if _, name := p.Language.Function(op); p.Files[name] != nil && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// javaOptions make Java start quickly, and behave the same on every machine.
var javaOptions = []string{
	"-Xms32m", "-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
	"-Dfile.encoding=UTF-8", "-Dstdout.encoding=UTF-8",
}

// classFolder is where the compiled classes of a Java program go.
const classFolder = ".classes"

var javaPackage = regexp.MustCompile(`(?m)^\s*package\s+([\w.]+)\s*;`)

// buildJava compiles a Java program.
func (p *Program) buildJava(ctx context.Context, limits Limits) error {
	var options []string
	for _, option := range javaOptions {
		options = append(options, "-J"+option)
	}

	javac, err := p.findRuntime(ctx, limits, []string{"javac"}, append(options, "-version")...)
	if err != nil {
		return err
	}
	sameVersion := filepath.Join(filepath.Dir(javac), "java")
	java, err := exec.LookPath(sameVersion)
	if err != nil {
		return fmt.Errorf("java is not installed beside %s", javac)
	}
	p.argv = slices.Concat([]string{java}, javaOptions, []string{"-cp", classFolder, p.mainClass()})

	compiler := slices.Concat([]string{javac}, options, []string{"-encoding", "UTF-8", "-d", classFolder})
	for _, name := range p.javaSources() {
		compiler = append(compiler, "./"+name) // so that no name is taken for an option
	}
	return p.compile(ctx, limits, compiler)
}

// javaSources returns the files to compile. Tests are left out, since they need libraries.
func (p *Program) javaSources() []string {
	var names []string
	for _, name := range p.Files.Names() {
		if !bytes.Contains(p.Files[name], []byte("org.junit.")) {
			names = append(names, name)
		}
	}
	return names
}

func (p *Program) mainClass() string {
	if match := javaPackage.FindSubmatch(p.Files[p.Language.MainFile()]); match != nil {
		return string(match[1]) + ".Main"
	}
	return "Main"
}

// findRuntime returns the path of the first of the named programs that succeeds with these
// arguments in the sandbox. Windows and macOS have placeholders that only print advice.
func (p *Program) findRuntime(ctx context.Context, limits Limits, names []string, args ...string) (string, error) {
	problem := notInstalled(names[0])
	for _, file := range lookPathAll(names) {
		cmd := p.command(limits, append([]string{file}, args...), true)
		output, err := p.runBuild(ctx, cmd, limits.Build)
		if err != nil {
			return "", fmt.Errorf("trying %s: %v", file, err) // not wrapped, as it is never the student's
		}
		if output == "" {
			return file, nil
		}
		problem = fmt.Errorf("%s does not work for submissions; install it for all users: %s",
			file, firstErrors(output))
	}
	return "", problem
}

// lookPathAll returns every program on the PATH that has one of the names. The first one may
// be in a home that submissions cannot enter.
func lookPathAll(names []string) []string {
	var files []string
	for _, name := range names {
		for _, dir := range filepath.SplitList(os.Getenv("PATH")) {
			if file, err := exec.LookPath(filepath.Join(dir, name)); err == nil && filepath.IsAbs(file) {
				files = append(files, file)
			}
		}
	}
	return files
}

var javaPosition = regexp.MustCompile(`(?m)^\.[/\\]`)

// compile runs a compiler in the sandbox. The error is a *Broken if it refuses the program.
func (p *Program) compile(ctx context.Context, limits Limits, argv []string) error {
	output, err := p.buildInSandbox(ctx, limits, argv)
	if err != nil || output == "" {
		return err
	}

	output, _, _ = strings.Cut(output, "\n    at ") // node adds a trace of its own code
	return p.compileError(javaPosition.ReplaceAllLiteralString(output, text.EscapeLine(p.Dir)+"/"))
}

// buildInSandbox is like runBuild, for a program that may write to the submission's folder.
func (p *Program) buildInSandbox(ctx context.Context, limits Limits, argv []string) (string, error) {
	for _, name := range append([]string{"."}, p.Folders...) {
		if err := p.scratch.GiveAway(filepath.Join(p.dir, name)); err != nil {
			return "", err
		}
	}
	return p.runBuild(ctx, p.command(limits, argv, true), limits.Build)
}

// buildOther runs the file build of a submission with a run file, if it has one.
func (p *Program) buildOther(ctx context.Context, limits Limits) error {
	if windows {
		return errors.New("a submission with a file called run can be graded on Linux and macOS only; " +
			"main.py, main.js and Main.java work without that file")
	}

	p.argv = []string{filepath.Join(p.dir, "run")}
	if _, err := exec.LookPath(p.argv[0]); err != nil { // the copy has its executable bit
		return errCannotExecute
	}
	if _, ok := p.Files["build"]; !ok {
		return nil
	}

	// A shell also runs a script that does not begin with #!.
	output, err := p.buildInSandbox(ctx, limits, []string{"/bin/sh", "-c", "exec ./build"})
	if err != nil || output == "" {
		return err
	}
	if err := p.missingRuntime(output); err != nil {
		return err
	}

	const reason = "your build script failed; begin with its first error"
	return &Broken{Reason: reason, Output: firstErrors(output), Own: true}
}
