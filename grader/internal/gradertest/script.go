package gradertest

import (
	"os"
	"strings"

	"github.com/rogpeppe/go-internal/testscript"
)

// EditFile implements the testscript command "edit FILE OLD NEW". It replaces the first occurrence
// of OLD in FILE with NEW, and fails if there is none. In OLD and NEW, \n stands for a newline.
func EditFile(ts *testscript.TestScript, _ bool, args []string) {
	newlines := strings.NewReplacer(`\n`, "\n")
	before, after, found := strings.Cut(ts.ReadFile(args[0]), newlines.Replace(args[1]))
	if !found {
		ts.Fatalf("%s has no %q", args[0], args[1])
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[0]), []byte(before+newlines.Replace(args[2])+after), 0o644))
}
