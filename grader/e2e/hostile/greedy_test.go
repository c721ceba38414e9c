//go:build nightly && linux && amd64

package hostile

import (
	"fmt"
	"strings"
)

// greedyFolders take much time or memory to compile.
func greedyFolders() []hostileFolder {
	program := func(text string) map[string]string { return map[string]string{"main.go": "package main\n\n" + text} }
	doubling := "const c0 = \"0123456789abcdef\"\n"
	types := "type T0[P any] struct{ a, b P }\n\nfunc f0[P any](p P) {}\n\n"
	large := "type L0 [1024]byte\n"
	for i := range 30 {
		doubling += fmt.Sprintf("const c%d = c%d + c%d\n", i+1, i, i)
		large += fmt.Sprintf("type L%d [1024]L%d\n", i+1, i)
	}

	for i := range 14 {
		types += fmt.Sprintf("func f%d[P any](p P) { f%d(T0[P]{}); f%d(struct{ x, y P }{}) }\n\n", i+1, i, i)
	}

	nested := strings.Repeat("T0[", 24) + "int" + strings.Repeat("]", 24)
	brackets := strings.Repeat("(", 500_000) + "1" + strings.Repeat(")", 500_000)
	elements := strings.Repeat("\"0123456789\",\n", 300_000)

	return []hostileFolder{
		{
			name:   "constants that double",
			files:  program(doubling + "\nfunc main() { println(len(c30)) }\n"),
			reason: "any",
		},
		{
			name:   "constants that are used",
			files:  program(doubling + "\nfunc main() { println(c26) }\n"),
			reason: "any",
		},
		{
			name:   "types that double",
			files:  program("type T0[P any] struct{ a, b P }\n\nvar x " + nested + "\n\nfunc main() { println(x) }\n"),
			reason: "any",
		},
		{name: "functions that double", files: program(types + "func main() { f14(1) }\n"), reason: "any"},
		{
			name:   "types that are large",
			files:  program(large + "\nvar x L30\n\nfunc main() { println(&x) }\n"),
			reason: noCompile,
		},
		{
			name:   "brackets",
			files:  program("func main() { println(" + brackets + ") }\n"),
			reason: "any",
		},
		{
			name:   "blocks",
			files:  program("func main() {" + strings.Repeat("{", 20_000) + strings.Repeat("}", 20_000) + "}\n"),
			reason: "any",
		},
		{
			name:   "one expression",
			files:  program("var x = 1\n\nfunc main() { println(x" + strings.Repeat("+x", 300_000) + ") }\n"),
			reason: "any",
		},
		{
			name:   "4 MiB of source",
			files:  program("var x = []string{" + elements + "}\n\nfunc main() { println(len(x)) }\n"),
			reason: "any",
		},
		{
			name:   "many errors",
			files:  program("func main() {\n" + strings.Repeat("\tundefined(\"0123456789\")\n", 100_000) + "}\n"),
			reason: noCompile,
			output: "and more",
		},
		{
			name:   "a long line",
			files:  program("func main() { " + strings.Repeat("x", 3<<20) + " }\n"),
			reason: noCompile,
		},
		{
			name:   "10,000 files",
			files:  map[string]string{"f.go": "MANY:package main\n"},
			reason: "the limit for a program is 2000 source files",
		},
		{name: "deep folders", files: withMain(strings.Repeat("a/", 60)+"x.go", "package a\n")},
		{name: "sparse file", files: withMain("z.go", "SPARSE:"), reason: "the limit for a program is 64 MiB"},
		{
			name:   "large variable",
			files:  program("var x [1 << 33]byte\n\nfunc main() { x[0] = 1; println(&x) }\n"),
			reason: "any",
		},
		{
			name:   "table by init",
			files:  program("var x = [1 << 27]int{1<<27 - 1: 1}\n\nfunc main() { println(&x) }\n"),
			reason: "any",
		},
		{name: "imports itself", files: map[string]string{"main.go": importing("submission")}, reason: "any"},
		{
			name: "imports in a ring",
			files: map[string]string{
				"main.go": importing("submission/a"),
				"a/a.go":  "package a\n\nimport _ \"submission/b\"\n",
				"b/b.go":  "package b\n\nimport _ \"submission/a\"\n",
			},
			reason: noCompile,
		},
	}
}
