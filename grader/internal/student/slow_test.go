//go:build slow

package student

import (
	"strings"
	"testing"
)

func TestCompileErrors(t *testing.T) {
	t.Parallel()
	many := "package main\n\nfunc main() {\n" + strings.Repeat("\tfoo()\n", 20) + "}\n"
	var first []string
	for _, line := range []string{"4", "5", "6", "7", "8", "9", "10", "11"} {
		first = append(first, "$/main.go:"+line+":2: undefined: foo")
	}

	runBuilds(t, []buildCase{
		{
			name:   "undefined",
			files:  map[string]string{"helper.go": "package main\n\nvar x = foo\n"},
			reason: noCompile,
			output: "$/helper.go:3:9: undefined: foo",
		},
		{
			name:   "only the first ones",
			files:  map[string]string{"main.go": many},
			reason: noCompile,
			output: strings.Join(first, "\n") + "\n... and more",
		},
		{
			name:   "syntax",
			files:  map[string]string{"main.go": "package main\n\nfunc main( {}\n"},
			reason: noCompile,
			output: "$/main.go:3:12: syntax error: unexpected {, expected )",
		},
		{
			name: "in a folder",
			files: map[string]string{
				"main.go":  "package main\n\nimport _ \"submission/sub\"\n\nfunc main() {}\n",
				"sub/a.go": "package sub\n\nvar x int = \"\"\n",
			},
			reason: noCompile,
			output: "$/sub/a.go:3:13: cannot use \"\" (untyped string constant) as int value in variable declaration",
		},
		{
			name:   "an indented note",
			files:  map[string]string{"a b.go": "package main\nfunc main() {}\n"},
			reason: noCompile,
			output: "$/main.go:3:6: main redeclared in this block\n    $/a b.go:2:6: other declaration of main",
		},
		{
			name:   "two packages",
			files:  map[string]string{"b.go": "package b\n"},
			reason: noCompile,
			output: "found packages b (b.go) and main (main.go) in $",
		},
		{
			name: "two lines",
			files: map[string]string{
				"main.go": "package main\n\nfunc main() { _ = f() }\n\nfunc f() (int, error) { return 1 }\n",
			},
			reason: noCompile,
		},
		{
			name:   "escapes",
			files:  map[string]string{"main.go": "package main\n\nfunc main() { \u202e\x1b[2J }\n"},
			reason: noCompile,
		},
		{
			name:   "no function main",
			files:  map[string]string{"main.go": "package main\n"},
			reason: noCompile,
			output: "runtime.main_main·f: function main is undeclared in the main package",
		},
		{name: "empty file", files: map[string]string{"a.go": ""}, reason: noCompile},
	})
}
