package student

import (
	"context"
	_ "embed"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// preparePython sets the command lines of a Python program.
func (p *Program) preparePython() {
	script := pythonMain
	if pythonLimitsItself {
		script = fmt.Sprintf(pythonMemoryLimit, sandbox.DefaultLimits().Memory) + script
	}

	const unbuffered, noCacheFiles, noPackages = "-u", "-B", "-S"
	p.wrapper = []string{p.executable, "-X", "utf8", unbuffered, noCacheFiles, noPackages, "-c", script}
	p.argv = slices.Concat(p.wrapper, []string{p.Language.MainFile()})
}

// pythonMain is a script that does what "python FILE ARG..." does, and also defines the built-ins exit
// and quit. Python runs with the flag -S to hide the installed packages, but that flag also removes
// those two built-ins.
const pythonMain = `import os, site, sys; site.setquit(); del sys.argv[0]; ` +
	`__file__ = sys.argv[0] = os.path.abspath(sys.argv[0]); sys.path[0] = os.path.dirname(__file__); ` +
	`del os, site, sys; exec(compile(open(__file__, "rb").read(), __file__, "exec"))`

// pythonLimitsItself is true where the sandbox cannot limit memory, so that Python runs pythonMemoryLimit.
const pythonLimitsItself = runtime.GOOS != "linux" && !windows

// noMediumZone is an environment variable that turns off macOS's allocator for blocks of 32 KiB to 8 MiB.
// That allocator reserves 128 MiB for each processor on which it is used (magazine_medium.c in libmalloc),
// so on 16 processors it could use up all that pythonMemoryLimit allows.
const noMediumZone = "MallocMediumZone=0"

// pythonMemoryLimit is a script for macOS that lets Python allocate about %d more bytes, so that
// [None] * count raises MemoryError for a false count, as it does in class.
//
// The sandbox cannot set this limit beforehand. Since version 12, macOS counts the whole address space
// against RLIMIT_DATA, which can be hundreds of GiB in a new process, and it refuses a limit below that
// size (dosetrlimit in XNU). So the script finds the size by the lowest limit that is accepted. If anything
// fails, the program runs without a limit. The current folder is left out of sys.path, since a student may
// have a resource.py.
const pythonMemoryLimit = `
def limit_memory(allowed, step=256 << 20, largest=1 << 40):
    import sys
    sys.path[0] = sys.path[1]
    import resource
    del sys.modules["resource"]

    _, hard = resource.getrlimit(resource.RLIMIT_DATA)
    for size in range(0, largest, step):
        try:
            resource.setrlimit(resource.RLIMIT_DATA, (size + step, hard))
        except (OSError, ValueError):
            continue
        limit = size + allowed if hard == resource.RLIM_INFINITY else min(size + allowed, hard)
        resource.setrlimit(resource.RLIMIT_DATA, (limit, hard))
        return

try:
    limit_memory(%d)
except Exception:
    pass
del limit_memory
`

// nodePreload is the name under which nodePreloadSource is written to the program's folder.
const nodePreload = ".preload.cjs"

// nodePreloadSource is a script that Node loads before the program. It hides the installed packages, and
// makes require case-sensitive on every disk.
//
//go:embed preload.cjs
var nodePreloadSource string

const nodeNoPackages = "--no-global-search-paths"

// prepareJavaScript sets the command lines of a JavaScript program.
func (p *Program) prepareJavaScript() error {
	names, _ := json.Marshal(p.Files.Names()) // Encoding strings cannot fail.
	preload := fmt.Appendf(nil, "%s\nrequireExactNames(%s);\n", nodePreloadSource, names)
	if err := p.writeFiles(submission.Files{nodePreload: preload}); err != nil {
		return err
	}
	command := []string{p.executable, nodeNoPackages, "--require", "./" + nodePreload}
	p.argv = slices.Concat(command, []string{p.Language.MainFile()})
	// --expose-internals lets a wrapper, such as the trace recorder, use Node's internal parser.
	p.wrapper = slices.Concat(command, []string{"--expose-internals"})
	return nil
}

// javaOptions make Java start quickly, and behave the same on every machine.
var javaOptions = []string{
	"-Xms32m", fmt.Sprint("-Xmx", javaHeap), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData",
	"-Dfile.encoding=UTF-8", "-Dstdin.encoding=UTF-8", "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8",
	// Java does not take its temporary folder and its home from the environment.
	"-Djava.io.tmpdir=.", "-Duser.home=.",
}

// javaRelease is the Java version that programs are compiled for, whichever JDK is installed.
// Otherwise a student's newer JDK would accept a program that the instructor's JDK refuses.
const javaRelease = "25"

// javacOptions returns the options that are passed to every javac command.
func javacOptions() []string {
	var options []string
	for _, option := range javaOptions {
		options = append(options, "-J"+option)
	}
	return options
}

// classFolder is where the compiled classes of a Java program go.
const classFolder = ".classes"

// buildJava compiles a Java program.
func (p *Program) buildJava(ctx context.Context, limits Limits) error {
	javac := p.executable
	java, err := findJava(javac)
	if err != nil {
		return err
	}
	p.wrapper = slices.Concat([]string{java}, javaOptions)
	p.argv = slices.Concat(p.wrapper, []string{"-cp", classFolder, p.mainClass()})

	sources, folders := p.javaSources()
	for i, name := range sources {
		sources[i] = "./" + name // The prefix stops javac from parsing a file name as an option.
	}
	return p.compile(ctx, limits, slices.Concat([]string{javac}, javacOptions(), []string{
		"--release", javaRelease, "-encoding", "UTF-8", "-d", classFolder,
		"-sourcepath", strings.Join(folders, string(filepath.ListSeparator)),
	}, sources))
}

// findJava returns the java of the JDK that javac belongs to. It follows symbolic links, since Debian
// links the two commands separately, and they can lead to different versions. A link to a program of
// another name leads to a version manager, and not into a JDK. The java beside the link is used then,
// and also if there is none beside the link's target.
func findJava(javac string) (string, error) {
	dirs := []string{filepath.Dir(javac)}
	if target, err := filepath.EvalSymlinks(javac); err == nil && filepath.Base(target) == filepath.Base(javac) {
		dirs = slices.Insert(dirs, 0, filepath.Dir(target))
	}

	for _, dir := range dirs {
		if java, err := exec.LookPath(filepath.Join(dir, "java")); err == nil {
			return java, nil
		}
	}
	return "", fmt.Errorf("java is not installed beside %s", javac)
}

func (p *Program) javaMain() []byte { return p.Files[path.Join(p.MainPackage, p.Language.MainFile())] }

func (p *Program) mainClass() string {
	return strings.TrimPrefix(submission.JavaPackage(p.javaMain())+".Main", ".")
}

var javaPosition = regexp.MustCompile(`(?m)^\.[/\\]`)

// compile runs a compiler in the sandbox. The error is a *Broken if the program does not compile.
func (p *Program) compile(ctx context.Context, limits Limits, argv []string) error {
	if err := p.scratch.Chown(p.dir); err != nil {
		return err
	}
	output, err := p.runBuild(ctx, p.command(limits, compiling, argv...), limits.Build)
	if err != nil || output == "" {
		return err
	}

	output, _, _ = strings.Cut(output, "\n    at ") // Node appends a stack trace of its own code.
	return p.compileError(javaPosition.ReplaceAllLiteralString(output, text.EscapeLine(p.Dir)+"/"))
}

// buildOther prepares a submission that is started by a file named "run". If the submission also
// has a script named "build", buildOther runs that script.
func (p *Program) buildOther(ctx context.Context, limits Limits) error {
	if windows {
		return errors.New("a submission with a file called run can be graded on Linux and macOS only; " +
			"main.py, main.js and Main.java work without that file")
	}

	p.argv = []string{"./run"}
	if err := checkExecutable(filepath.Join(p.dir, "run")); err != nil {
		return err
	}
	if _, ok := p.Files["build"]; !ok {
		return nil
	}

	output, err := p.runBuildScript(ctx, limits)
	if err != nil || output == "" {
		return err
	}
	if err := p.missingRuntime(output); err != nil {
		return err
	}

	const reason = "your build script failed; begin with its first error"
	output = firstErrors(output)
	return &Broken{Reason: reason, Output: output, Errors: p.buildErrors(output), Own: true}
}

// runBuildScript is like runBuild, for the submission's own build script. The script runs in a
// size-limited copy of the files, which is deleted when the script ends. To keep the results,
// runBuildScript packs that copy into a tar file, and unpacks it in p.dir.
func (p *Program) runBuildScript(ctx context.Context, limits Limits) (string, error) {
	const (
		tar = "PATH=$PATH:/usr/bin:/bin tar"
		// The script is started by a shell, so it works even without a #! line.
		build  = "./build >&2 && " + tar + " -cf - ."
		unpack = tar + " -xf -"
	)

	built, err := os.Create(filepath.Join(p.scratch.Dir, "built.tar"))
	if err != nil {
		return "", err
	}
	defer os.Remove(built.Name())
	defer built.Close()

	cmd := p.command(limits, scripting, "/bin/sh", "-c", build)
	cmd.Stdout = built
	if output, err := p.runBuild(ctx, cmd, limits.Build); err != nil || output != "" {
		return output, err
	}

	for _, name := range append([]string{"."}, p.Folders...) {
		if err := p.scratch.Chown(filepath.Join(p.dir, name)); err != nil {
			return "", err
		}
	}
	if _, err := built.Seek(0, io.SeekStart); err != nil {
		return "", err
	}
	cmd = p.command(limits, compiling, "/bin/sh", "-c", unpack)
	cmd.Stdin = built
	return p.runBuild(ctx, cmd, limits.Build)
}
