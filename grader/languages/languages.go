// Package languages embeds the files of Python, JavaScript and Java that the grader needs. The folder
// of each language has three things:
//
//   - starter/ is what "grader new" gives to a student.
//   - solution/ has the files that make the starter a correct program for all levels.
//   - The recorder runs a program, and prints what each of its lines does; see package trace. Java's has a
//     second file, which rewrites the program beforehand.
//
// The Go programs are starter/ and solution/ at the top of the repository.
package languages

import "embed"

// Files has the starters and the recorders. It must never have a solution, since students receive
// the grader. The patterns leave out hidden files, such as macOS's ._assign.py.
//
//go:embed python/starter/[^.]*.py python/recorder.py
//go:embed javascript/starter/[^.]*.js javascript/starter/package.json javascript/recorder.cjs
//go:embed java/starter/[^.]*.java java/MusterRewriter.java java/Recorder.java
var Files embed.FS
