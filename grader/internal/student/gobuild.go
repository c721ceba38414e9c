package student

import (
	"cmp"
	"context"
	"fmt"
	"go/ast"
	"go/build"
	"go/parser"
	"go/token"
	"go/version"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

// buildGo compiles the .go files of a submission in a module of their own. There the go
// command has no other module, no C compiler and no file to embed, so it refuses
// whatever is not Go's standard library or the student's own.
func (p *Program) buildGo(ctx context.Context, files map[string]File, limits Limits) error {
	tools, err := findToolchain()
	if err != nil {
		return err
	}
	mod := files["go.mod"]
	delete(files, "go.mod")
	if err := p.writeFiles(files); err != nil {
		return err
	}
	if err := p.checkMain(files); err != nil {
		return err
	}
	var language string
	p.module, language = moduleOf(cmp.Or(string(mod.Content), outerModule(p.given)), tools)
	if err := os.WriteFile(filepath.Join(p.dir, "go.mod"), fmt.Appendf(nil, "module %s\n\ngo %s\n", p.module, language), 0o644); err != nil {
		return fmt.Errorf("scratch module: %w", err)
	}
	binary := filepath.Join(p.scratch, "program")
	if windows {
		binary += ".exe"
	}
	output, err := p.runBuild(ctx, p.compiler(tools, binary), limits.Build)
	if err != nil {
		return err
	}
	if output != "" {
		// The disk may be full.
		if err := os.WriteFile(filepath.Join(p.scratch, "room"), make([]byte, 8<<20), 0o600); err != nil {
			return fmt.Errorf("building: %w", err)
		}
		return &Broken{Reason: "the program does not compile", Output: firstErrors(p.explain(output) + irregularFiles(files))}
	}
	p.argv, p.static = []string{binary}, true
	if err := os.Chmod(binary, 0o755); err != nil { // whatever the umask
		return fmt.Errorf("building: %w", err)
	}
	return nil
}

// checkMain returns a *Broken if no file at the top of the submission says package main.
// Files that cannot be parsed are left to the compiler, which explains them better.
func (p *Program) checkMain(files map[string]File) error {
	hasGo, elsewhere := false, ""
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !files[name].Mode.IsRegular() {
			continue
		}
		hasGo = true
		platform := build.Default
		platform.CgoEnabled = true // so that files with C code match, too
		if compiled, err := platform.MatchFile(p.dir, name); !compiled && err == nil {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, files[name].Content, parser.ImportsOnly)
		if err == nil && slices.ContainsFunc(file.Imports, func(i *ast.ImportSpec) bool { return i.Path.Value == `"C"` }) {
			return broken("C code cannot be used here, but %s imports it", p.path(name))
		}
		switch isMain := err == nil && file.Name.Name == "main"; {
		case path.Dir(name) == "." && (isMain || err != nil):
			return nil
		case isMain:
			elsewhere = cmp.Or(elsewhere, p.path(name))
		}
	}
	switch {
	case !hasGo:
		return broken("there is no .go file and no executable file called run in %s", p.given)
	case elsewhere != "":
		return broken("no file at the top of the folder says package main, but %s does: grade the folder %s instead", elsewhere, path.Dir(elsewhere))
	}
	return broken("no file at the top of the folder says package main, so there is no program to start")
}

// compiler returns the command that compiles the program. It runs in a sandbox
// because some source files take a compiler any amount of time and memory, but a
// portable one, as it executes nothing of the submission.
func (p *Program) compiler(tools toolchain, binary string) *sandbox.Cmd {
	limits := sandbox.Limits{Memory: 3 << 30, FileSize: 1 << 30, OpenFiles: 4096}  // many times what a program of the exercise needs
	env := append(p.env(), "GOMODCACHE="+filepath.Join(p.home, "mod"), "GOGC=400") // the compiler runs too briefly to collect much
	env = append(env, tools.env()...)
	const noDebugInfo = "-ldflags=-s" // saves a third of the time; traces of a panic do not need it
	argv := []string{tools.command(), "build", "-mod=readonly", "-trimpath", "-buildvcs=false", noDebugInfo, "-o", binary, "."}
	return new(sandbox.Sandbox).Command(sandbox.Program{Argv: argv, Env: env, Dir: p.dir, Home: p.home, Build: true}, limits)
}

var (
	embedded       = regexp.MustCompile(`pattern (\S+): no matching files found`)
	positionInCode = regexp.MustCompile(`(?m)^(?:\./)?([^:\s][^:\n]*\.go:\d+)`)
	otherImport    = regexp.MustCompile(`cannot find module providing package (\S+):.*|package (\S+) is not in std.*`)
)

// explain changes a compiler's output to the paths that the student knows, and says
// why an import cannot be used.
func (p *Program) explain(output string) string {
	output = otherImport.ReplaceAllString(output, "$1$2 cannot be imported: only Go's standard library and your own folders can")
	output = embedded.ReplaceAllString(output, "$1 cannot be embedded: your program can only use its .go files")
	return positionInCode.ReplaceAllStringFunc(output, func(position string) string {
		return p.path(strings.TrimPrefix(position, "./"))
	})
}

// irregularFiles returns a line for each file that was not copied, to be added to the errors
// of the compiler.
func irregularFiles(files map[string]File) string {
	out := ""
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if mode := files[name].Mode; !mode.IsRegular() && !mode.IsDir() {
			out += fmt.Sprintf("\n%s was left out, because it is not a regular file", text.Escape(name))
		}
	}
	return out
}

// outerModule returns the first line of a go.mod that could lie in dir: its path as the
// go command knows it by the module around it. It returns "" if there is none.
func outerModule(dir string) string {
	dir, err := filepath.Abs(dir)
	for outer := dir; err == nil && outer != filepath.Dir(outer); {
		outer = filepath.Dir(outer)
		if mod, err := os.ReadFile(filepath.Join(outer, "go.mod")); err == nil {
			inner, _ := filepath.Rel(outer, dir)
			return "module " + path.Join(modfile.ModulePath(mod), filepath.ToSlash(inner))
		}
	}
	return ""
}

// moduleOf returns the path and the Go version for the scratch module. They are those
// of a go.mod if they can be used, so that the submission's folders can import each
// other.
func moduleOf(text string, tools toolchain) (path, language string) {
	mod := []byte(text)
	path, language = "submission", tools.language()
	if own := modfile.ModulePath(mod); module.CheckImportPath(own) == nil && own != "std" {
		if _, err := os.Stat(filepath.Join(tools.GOROOT, "src", own)); err != nil { // otherwise it is named like a package of the library
			path = own
		}
	}
	file, err := modfile.ParseLax("go.mod", mod, nil)
	if err == nil && file.Go != nil && version.Compare("go"+file.Go.Version, "go"+language) < 0 {
		language = file.Go.Version
	}
	return path, language
}
