//go:build slow

package student

import (
	"path/filepath"
	"testing"

	"muster/grader/internal/student/submission"
)

const cannotImport = " is not found. Check how the import spells it. " +
	"Only Go's standard library and folders inside your own can be imported"

// The go command refuses what is not the student's own or the standard library's.
func TestNotAllowed(t *testing.T) {
	t.Parallel()
	program := func(lines string) map[string]string {
		return map[string]string{"main.go": "package main\n\n" + lines + "\n\nfunc main() {}\n"}
	}

	with := func(files map[string]string, name, text string) map[string]string {
		files[name] = text
		return files
	}

	runBuilds(t, []buildCase{
		{
			name:   "third party",
			files:  program(`import _ "github.com/twmb/franz-go/pkg/kgo"`),
			reason: noCompile,
			output: "$/main.go:3:8: github.com/twmb/franz-go/pkg/kgo" + cannotImport,
		},
		{
			name:   "the reference",
			files:  program("import (\n\t\"fmt\"\n\t_ \"muster/grader/internal/kafka/reference\"\n)"),
			reason: noCompile,
			output: "$/main.go:5:2: muster/grader/internal/kafka/reference" + cannotImport,
		},
		{
			name:   "a module named like the grader",
			files:  with(program(`import _ "muster/solution"`), "go.mod", "module muster\n"),
			reason: noCompile,
			output: "$/main.go:3:8: muster/solution" + cannotImport,
		},
		{
			name:   "a folder that is not there",
			files:  program(`import _ "submission/sub"`),
			reason: noCompile,
			output: "$/main.go:3:8: submission/sub" + cannotImport,
		},
		{
			name:   "a folder without its module",
			files:  with(program(`import _ "sub"`), "sub/a.go", "package sub\n"),
			reason: noCompile,
			output: `$/main.go:3:8: sub is a folder of yours. To import it, write "submission/sub"`,
		},
		{
			name:   "a folder of a module that is not there",
			files:  with(program(`import _ "example.org/me/sub"`), "go.mod", "module example.org/me\n"),
			reason: noCompile,
			output: "$/main.go:3:8: example.org/me/sub" + cannotImport,
		},
		{
			name: "vendor",
			files: map[string]string{
				"main.go":                   program(`import _ "example.org/a"`)["main.go"],
				"vendor/example.org/a/a.go": "package a\n",
				"vendor/modules.txt":        "# example.org/a v1.0.0\n## explicit\nexample.org/a\n",
			},
			reason: noCompile,
			output: "$/main.go:3:8: example.org/a" + cannotImport,
		},
		{name: "out of the folder", files: program(`import _ "submission/../../x"`), reason: noCompile},
		{name: "relative", files: program(`import _ "./sub"`), reason: noCompile},
		{name: "C", files: program(`import "C"`), reason: "C code cannot be used here, but $/main.go imports it"},
		{
			name:   "embed a file",
			files:  with(program("import _ \"embed\"\n\n//go:embed data.json\nvar s string"), "data.json", "{}"),
			reason: noCompile,
			output: "$/main.go:5:12: data.json cannot be embedded: your program can only use its .go files",
		},
		{
			name:   "embed from outside",
			files:  program("import _ \"embed\"\n\n//go:embed ../home\nvar s string"),
			reason: noCompile,
		},
		{name: "assembly", files: with(program("func x()"), "a.s", "TEXT x(SB),0,$0\n"), reason: noCompile},
	})
}

// Code that uses only the submission and the standard library can be built, and files
// that are not compiled do not matter.
func TestAllowed(t *testing.T) {
	t.Parallel()
	const broken = "}"
	files := map[string]string{
		"go.mod": "module example.org/me\n\ngo 1.99\n\ntoolchain go1.99.1\n\n" +
			"require example.org/a v1.0.0\n\nreplace example.org/a => ../../../solution\n",
		"go.work": "go 1.27\n\nuse ../muster\n",

		"main.go":         "package main\n\nimport \"example.org/me/a\"\n\nfunc main() { a.F() }\n",
		"a/a.go":          "package a\n\nimport \"example.org/me/internal/b\"\n\nfunc F() { b.G() }\n",
		"internal/b/b.go": "package b\n\nfunc G() {}\n",
		"system.go":       "package main\n\nimport (\n\t_ \"os/exec\"\n\t_ \"syscall\"\n\t_ \"unsafe\"\n)\n",
		"notepad.go":      "\ufeffpackage main\r\n\r\nvar debug = true\r\n",
		"comments.go": "package main\n\n//go:generate rm -rf x\n\nvar _ = `//go:embed x`\n\n" +
			"//line by line\n//export x\n//\n//go:noinline\nfunc x() {}\n",

		"main_test.go":    broken,
		"_old.go":         broken,
		".#main.go":       broken,
		"._main.go":       "\x00\x05",
		".git/hooks/a.go": broken,
		".git/config":     "[core]\n\tfsmonitor = touch /tmp/x\n",
		"testdata/a.go":   broken,
		"old/main.go":     "package main\n\nimport \"github.com/a/b\"\n}",
		"gen.go":          "//go:build ignore\n\npackage gen\n\nimport \"golang.org/x/tools\"\n",
		"a_plan9.go":      "package main\n\nimport \"C\"\n",
		"x.go/README":     "",
		"a.c":             "#include </etc/passwd>\n",
		"a.s":             "TEXT x(SB),0,$0\n",
		"a.syso":          broken,

		"vendor/modules.txt":        "# example.org/a v1.0.0\n## explicit\nexample.org/a\n",
		"vendor/example.org/a/a.go": "package a\n",
	}
	command := map[string]string{
		"go.mod":             "module m\n\ngo 1.13\n",
		"main.go":            "package m\n",
		"cmd/leader/main.go": "package main\n\nimport _ \"m\"\n\nfunc main() { for range 3 {} }\n",
	}
	runBuilds(t, []buildCase{
		{name: "odd files", files: files},
		{name: "command of an old module", files: command},
		{name: "no module file", files: map[string]string{"go.mod": "}{\x00"}},
	})
}

func TestModuleNamedLikeTheLibrary(t *testing.T) {
	tools, err := findToolchain("")
	if err != nil {
		t.Fatal(err)
	}

	for _, name := range []string{"sort", "std"} {
		p := Program{Submission: submission.Submission{Files: submission.Files{"go.mod": []byte("module " + name)}}}
		if p.modulePath(tools) == name {
			t.Errorf("the module %s keeps its name", name)
		}
	}
}

// A submission inside another module can import its own folders as the go command
// does there, but nothing else of that module.
func TestOuterModule(t *testing.T) {
	t.Parallel()
	outer := buildCase{files: map[string]string{
		"go.mod":            "module example.org/course\n",
		"other/o.go":        "package other\n",
		"starter/main.go":   "package main\n\nimport _ \"example.org/course/starter/util\"\n\nfunc main() {}\n",
		"starter/util/u.go": "package util\n",
		"curious/main.go":   "package main\n\nimport _ \"example.org/course/other\"\n\nfunc main() {}\n",
	}}.write(t)

	wantBuild(t, filepath.Join(outer, "starter"), "", "")
	curious := filepath.Join(outer, "curious")
	wantBuild(t, curious, noCompile, filepath.ToSlash(curious)+"/main.go:3:8: example.org/course/other"+cannotImport)
}
