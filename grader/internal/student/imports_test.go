package student

import (
	"path/filepath"
	"strings"
	"testing"
)

// The go command refuses what is not the student's own or the standard library's.
func TestNotAllowed(t *testing.T) {
	program := func(lines string) map[string]string {
		return map[string]string{"main.go": "package main\n\n" + lines + "\n\nfunc main() {}\n"}
	}
	with := func(files map[string]string, name, text string) map[string]string {
		files[name] = text
		return files
	}
	const other = " cannot be imported: only Go's standard library and your own folders can"
	runBuilds(t, []buildCase{
		{"third party", program(`import _ "github.com/twmb/franz-go/pkg/kgo"`), noCompile, "$/main.go:3:8: github.com/twmb/franz-go/pkg/kgo" + other},
		{"the reference", program("import (\n\t\"fmt\"\n\t_ \"muster/grader/internal/kafka/reference\"\n)"), noCompile, "$/main.go:5:2: muster/grader/internal/kafka/reference" + other},
		{"a module named like the grader", with(program(`import _ "muster/solution"`), "go.mod", "module muster\n"), noCompile, "$/main.go:3:8: muster/solution" + other},
		{"a folder that is not there", program(`import _ "submission/sub"`), noCompile, "$/main.go:3:8: submission/sub" + other},
		{"a folder of a module that is not there", with(program(`import _ "example.org/me/sub"`), "go.mod", "module example.org/me\n"), noCompile, "$/main.go:3:8: example.org/me/sub" + other},
		{"vendor", map[string]string{"main.go": program(`import _ "example.org/a"`)["main.go"], "vendor/example.org/a/a.go": "package a\n",
			"vendor/modules.txt": "# example.org/a v1.0.0\n## explicit\nexample.org/a\n"}, noCompile, "$/main.go:3:8: example.org/a" + other},
		{"out of the folder", program(`import _ "submission/../../x"`), noCompile, ""},
		{"relative", program(`import _ "./sub"`), noCompile, ""},
		{"C", program(`import "C"`), "C code cannot be used here, but $/main.go imports it", ""},
		{"embed a file", with(program("import _ \"embed\"\n\n//go:embed data.json\nvar s string"), "data.json", "{}"), noCompile, "$/main.go:5:12: data.json cannot be embedded: your program can only use its .go files"},
		{"embed from outside", program("import _ \"embed\"\n\n//go:embed ../home\nvar s string"), noCompile, ""},
		{"assembly", with(program("func x()"), "a.s", "TEXT x(SB),0,$0\n"), noCompile, ""},
	})
}

// Code that uses only the submission and the standard library can be built, and
// files that are not compiled do not matter.
func TestAllowed(t *testing.T) {
	main := func(imports string) string { return "package main\n\n" + imports + "\n\nfunc main() {}\n" }
	runBuilds(t, []buildCase{
		{"own folders", map[string]string{
			"go.mod":       "module example.org/me/kafka\n\ngo 1.21\n",
			"main.go":      "package main\n\nimport \"example.org/me/kafka/a\"\n\nfunc main() { a.F() }\n",
			"a/a.go":       "package a\n\nimport \"example.org/me/kafka/internal/b\"\n\nfunc F() { b.G() }\n",
			"internal/b/b": "", "internal/b/b.go": "package b\n\nfunc G() {}\n"}, "", ""},
		{"unsafe, syscall and os/exec", map[string]string{"main.go": main("import (\n\t_ \"os/exec\"\n\t_ \"syscall\"\n\t_ \"unsafe\"\n)")}, "", ""},
		{"broken tests", map[string]string{"main_test.go": "package other; }", "x_test.go": "package main\n\nimport \"github.com/a/b\"\n"}, "", ""},
		{"files beside", map[string]string{".git/config": "[core]\n\tfsmonitor = touch /tmp/x\n", ".git/hooks/a.go": "}", "README.md": "# Mine", "data.json": "{", "notes/x.txt": ""}, "", ""},
		{"what Go does not build", map[string]string{"_old.go": "}", ".#main.go": "}", "._main.go": "\x00\x05", "gen.go": "//go:build ignore\n\npackage gen\n\nimport \"golang.org/x/tools\"\n", "a_plan9.go": "package main\n\nimport \"C\"\n"}, "", ""},
		{"a folder that nothing imports", map[string]string{"old/main.go": "package main\n\nimport \"github.com/a/b\"\n}", "old/a.s": "x", "testdata/a.go": "}"}, "", ""},
		{"a folder called x.go", map[string]string{"x.go/README": ""}, "", ""},
		{"module named like the library", map[string]string{"go.mod": "module sort\n", "main.go": main(`import _ "sort"`)}, "", ""},
		{"module std", map[string]string{"go.mod": "module std\n", "main.go": main(`import _ "fmt"`)}, "", ""},
		{"replace, require, toolchain", map[string]string{"go.mod": "module m\n\ngo 1.99\n\ntoolchain go1.99.1\n\nrequire example.org/a v1.0.0\n\nreplace example.org/a => ../../../solution\n"}, "", ""},
		{"no module file", map[string]string{"go.mod": "}{\x00"}, "", ""},
		{"old go line", map[string]string{"go.mod": "module m\n\ngo 1.13\n"}, "", ""},
		{"go.work", map[string]string{"go.work": "go 1.26\n\nuse ../muster\n"}, "", ""},
		{"vendor", map[string]string{"vendor/modules.txt": "# example.org/a v1.0.0\n## explicit\nexample.org/a\n", "vendor/example.org/a/a.go": "package a\n"}, "", ""},
		{"files in other languages", map[string]string{"a.c": "#include </etc/passwd>\n", "a.s": "TEXT x(SB),0,$0\n", "a.syso": "x"}, "", ""},
		{"comments", map[string]string{"main.go": main("//go:generate rm -rf x\n\nvar _ = `//go:embed x`\n\n//line by line\n//export x\n//\n//go:noinline\nfunc x() {}")}, "", ""},
		{"CRLF and BOM", map[string]string{"main.go": "\ufeff" + strings.ReplaceAll(emptyMain, "\n", "\r\n")}, "", ""},
	})
}

// A submission inside another module can import its own folders as the go command
// does there, but nothing else of that module.
func TestOuterModule(t *testing.T) {
	outer := buildCase{files: map[string]string{
		"go.mod":            "module example.org/course\n",
		"other/o.go":        "package other\n",
		"starter/main.go":   "package main\n\nimport _ \"example.org/course/starter/util\"\n\nfunc main() {}\n",
		"starter/util/u.go": "package util\n",
		"curious/main.go":   "package main\n\nimport _ \"example.org/course/other\"\n\nfunc main() {}\n",
	}}.write(t)
	wantBuild(t, filepath.Join(outer, "starter"), "", "")
	curious := filepath.Join(outer, "curious")
	wantBuild(t, curious, noCompile, filepath.ToSlash(curious)+"/main.go:3:8: example.org/course/other cannot be imported: only Go's standard library and your own folders can")
}
