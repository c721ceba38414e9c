package student

import (
	"bytes"
	"cmp"
	"context"
	"debug/buildinfo"
	"fmt"
	"go/build"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"muster/grader/internal/disk"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// buildGo compiles the .go files of a submission in a scratch module. There the go command has no
// other module, no C compiler and no file to embed, so a program can use only Go's standard library
// and the student's own packages.
func (p *Program) buildGo(ctx context.Context, limits Limits) error {
	tools, err := findToolchain(limits.RuntimeDir)
	if err != nil {
		return err
	}

	p.runtime = tools.name()
	p.module = p.modulePath(tools)
	added := p.addedGoFiles()
	added["go.mod"] = fmt.Appendf(nil, "module %s\n\ngo %s\n", p.module, tools.language())
	if err := p.writeFiles(added); err != nil {
		return err
	}

	binary := filepath.Join(p.scratch.Dir, "program")
	if windows {
		binary += ".exe"
	}
	offered := offerBinary(limits.LastBinary, binary)
	output, err := p.runBuild(ctx, p.compiler(tools, binary), limits.Build)
	if err != nil {
		return err
	}
	if output != "" {
		return p.goError(output)
	}

	keepBinary(limits.LastBinary, binary, offered)

	p.argv = []string{binary}
	p.static = true
	if err := os.Chmod(binary, copyMode); err != nil {
		return err
	}
	return checkExecutable(binary)
}

// offerBinary copies the result of an earlier build to where the go command is about to write, and returns
// its content. That command keeps it only if its build id shows the same sources, flags and toolchain.
func offerBinary(last, binary string) []byte {
	content, _ := os.ReadFile(last)
	if _, err := buildinfo.Read(bytes.NewReader(content)); err != nil {
		return nil // The go command would refuse to replace a file that is no program.
	}
	if os.WriteFile(binary, content, copyMode) != nil {
		os.Remove(binary)
	}
	return content
}

// keepBinary saves a binary in the file last, unless last is "" or has that content. It only saves time, so
// errors are ignored.
func keepBinary(last, binary string, offered []byte) {
	if last == "" {
		return
	}
	if content, err := os.ReadFile(binary); err == nil && !bytes.Equal(content, offered) {
		_ = disk.Replace(last, content, 0o600)
	}
}

// compiler returns the command that compiles the program. The command runs in a sandbox, because a
// crafted source file can make the compiler use unlimited time and memory. The portable level is
// enough, since the compiler runs none of the submission's code.
func (p *Program) compiler(tools toolchain, binary string) *sandbox.Cmd {
	const (
		// Leaving out debug information saves a third of the time. Stack traces do not need it.
		noDebugInfo = "-ldflags=-s"

		// The compiler runs too briefly for frequent garbage collection to pay off.
		lazyGC = "GOGC=400"
	)

	// HOME is empty, because in a new home directory the go command would set up its telemetry and
	// start an extra process to do so.
	env := slices.Concat(environment(), tools.env(), []string{"HOME="})

	compiler := sandbox.Spec{
		Argv: []string{
			tools.command(), "build", "-mod=readonly", "-trimpath", "-buildvcs=false", noDebugInfo,
			"-o", binary, "./" + p.MainPackage,
		},
		Env:     append(env, lazyGC, "GOMODCACHE="+filepath.Join(p.scratch.Dir, "mod")),
		Dir:     p.dir,
		Temp:    p.scratch.Dir,
		Build:   true,
		InPlace: true,
	}

	// These limits are many times what a program of the exercise needs. The go command keeps all
	// that it compiles in its temporary folder, so the disk limit also bounds how much a submission
	// can add to the build cache.
	limits := sandbox.Limits{Memory: 3 << 30, Disk: 256 << 20, OpenFiles: 4096}
	return new(sandbox.Sandbox).Command(compiler, limits)
}

// These patterns match parts of the go command's error messages.
var (
	missingEmbed  = regexp.MustCompile(`pattern (\S+): no matching files found`)
	missingImport = regexp.MustCompile(`cannot find module providing package (\S+):.*|package (\S+) is not in std.*`)

	// goPosition captures the indentation, the file and the line with which a message or a note begins.
	goPosition = regexp.MustCompile(`(?m)^( *)([^:\s][^:\n]*\.go)(:\d+)`)
)

// goError returns the *Broken for a failed Go build. It rewrites the compiler's output to use the
// student's paths, and to explain why an import cannot be used.
func (p *Program) goError(output string) error {
	for _, name := range p.Files.Names() {
		if p.importsC(name) {
			reason := "C code cannot be used here, but " + text.EscapeLine(p.path(name)) + " imports it"
			return &Broken{Reason: reason}
		}
	}

	output = missingImport.ReplaceAllStringFunc(output, func(message string) string {
		return p.aboutGoImport(missingImport.ReplaceAllString(message, "$1$2"))
	})
	output = missingEmbed.ReplaceAllString(output, "$1 cannot be embedded: your program can only use its .go files")
	output = goPosition.ReplaceAllStringFunc(output, func(position string) string {
		m := goPosition.FindStringSubmatch(position)
		indent, name, line := m[1], path.Clean(filepath.ToSlash(m[2])), m[3]
		if _, isOwn := p.Files[name]; indent != "" && !isOwn {
			return position // A note can also point into Go's library.
		}
		return indent + text.EscapeLine(p.path(name)) + line
	})
	return p.compileError(output)
}

// aboutGoImport says what to do about an import that the go command does not find.
func (p *Program) aboutGoImport(imported string) string {
	for name := range p.Files {
		if path.Dir(name) == imported && path.Ext(name) == ".go" {
			return fmt.Sprintf("%s is a folder of yours. To import it, write %q", imported, p.module+"/"+imported)
		}
	}
	return imported + " is not found. Check how the import spells it. " +
		"Only Go's standard library and folders inside your own can be imported"
}

// importsC reports whether the named file is in the main package and uses cgo. With cgo disabled,
// the go command silently skips such a file.
func (p *Program) importsC(name string) bool {
	platform := build.Default
	platform.CgoEnabled = true
	if matches, _ := platform.MatchFile(p.dir, name); !matches || path.Dir(name) != p.MainPackage {
		return false
	}
	return slices.Contains(submission.GoImportsOf(p.Files[name]), "C")
}

// modulePath returns the module path for the scratch module, chosen so that the submission's
// packages can import each other. Only the submission's own files are consulted: a go.mod in a
// parent folder would exist on the student's machine, but not on the instructor's.
func (p *Program) modulePath(tools toolchain) string {
	const fallback = "submission"

	name := cmp.Or(modfile.ModulePath(p.Files["go.mod"]), p.importedAs(tools))
	if module.CheckImportPath(name) != nil || name == "std" || tools.isStandard(name) {
		return fallback
	}
	return name
}

// importedAs infers the module path from the program's imports, or returns "". For example, if the
// program has a folder wire and imports "exercise/starter/wire", the path is "exercise/starter".
func (p *Program) importedAs(tools toolchain) string {
	const maxImport = 1 << 10 // No real path is longer, and looking up each suffix takes quadratic time.

	folders := map[string]bool{}
	for name := range p.Files {
		folders[path.Dir(name)] = true
	}

	for _, imported := range p.GoImports() {
		if len(imported) > maxImport {
			continue
		}
		for i, c := range imported {
			if c == '/' && folders[imported[i+1:]] && !tools.isStandard(imported) {
				return imported[:i]
			}
		}
	}
	return ""
}

// ExerciseModule is the name of a handout's Go module.
const ExerciseModule = "exercise"

// GoModule returns a go.mod with which Go's own tools accept the same programs as the grader.
func GoModule(name string) []byte { return fmt.Appendf(nil, "module %s\n\ngo %s\n", name, GoLanguage) }
