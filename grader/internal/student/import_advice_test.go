package student

import (
	"strings"
	"testing"

	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func TestImportAdvice(t *testing.T) {
	const (
		spelling = "Check how the import spells it."
		unknown  = spelling +
			" Only the standard library and your own files can be imported, even if more is installed."
	)

	for _, c := range []struct{ module, file, importer, want string }{
		{"helpers", "helpers.js", "decode.js", `To import it, write "./helpers.js".`},
		{"helpers.js", "helpers.js", "decode.js", `To import it, write "./helpers.js".`},
		{"./helpers", "helpers.cjs", "decode.js", `To import it, write "./helpers.cjs".`},
		{"./helpers", "lib/helpers.js", "decode.js", `To import it, write "./lib/helpers.js".`},
		{"./lib/helpers", "lib/helpers.js", "lib/a.js", `To import it, write "./helpers.js".`},
		{"./helpers", "helpers.js", "lib/a.js", `To import it, write "../helpers.js".`},
		{"./lib", "lib/bytes.js", "decode.js", "Check the path in the import."},
		{"lodash/assign", "assign.js", "decode.js", "Check the path in the import."},
		{"./helpers.readInt", "helpers.js", "decode.js", spelling},
		{"./helpers", "lib/helpers.js", "", "Check the path in the import."},
		{"./Helpers", "helpers.js", "decode.js", spelling},
		{"./helper", "helpers.js", "decode.js", spelling},
	} {
		checkImportAdvice(t, submission.JavaScript, "Cannot find module '"+c.module+"'", c.file, c.importer,
			"You have a file "+c.file+". "+c.want)
	}
	checkImportAdvice(t, submission.JavaScript, "Cannot find module './bits'", "a/bits.js,b/bits.js", "decode.js",
		"You have both a/bits.js and b/bits.js. Check the path in the import.")
	checkImportAdvice(t, submission.JavaScript, "Cannot find module 'decode'", "decode.js,lib/decode.js", "decode.js",
		`You have a file lib/decode.js. To import it, write "./lib/decode.js".`)

	for _, c := range []struct{ module, files, want string }{
		{"helpers", "lib/helpers.py", "You have a file lib/helpers.py. Its name in an import is lib.helpers."},
		{"json.decode", "decode.py", unknown},
		{"json.helpers", "helpers.py", unknown},
		{"lib.bit", "bit.py,lib/a.py,lib/bits.py", "You have a file lib/bits.py. " + spelling},
		{"bits", "a/bits.py,b/bits.py", "You have both a/bits.py and b/bits.py. Check the path in the import."},
		{"a.bits", "a/c/bits.py,b/bits.py", "You have a file a/c/bits.py. Its name in an import is a.c.bits."},
		{"helpers.py", "helpers.py", "You have a file helpers.py. Its name in an import is helpers."},
		{"helpers", "my lib/helpers.py", "You have a file my lib/helpers.py. Check the path in the import."},
		{"lib.helper", "lib/helpers.py", "You have a file lib/helpers.py. " + spelling},
		{"libs", "lib/helpers.py", "You have a file lib/helpers.py. " + spelling},
		{"lib.tools", "lib/helpers.py", unknown},
		{"lib.bits", "bits.py,lib/other.py", "You have a file bits.py. Check the path in the import."},
		{"helpers.read_int", "helpers.py", "You have a file helpers.py. " + spelling},
		{"lib", "src/lib/bits.py", "You have a file src/lib/bits.py. Check the path in the import."},
		{"structs", "helpers.py", unknown},
	} {
		checkImportAdvice(t, submission.Python, "No module named '"+c.module+"'", c.files, "decode.py", c.want)
	}
}

func TestRelativeImport(t *testing.T) {
	const message = "ImportError: attempted relative import with no known parent package"

	for line, want := range map[string]string{
		"from .helper import share":   `write "from helper import" in place of "from .helper import".`,
		"    from .lib.bits import (": `write "from lib.bits import" in place of "from .lib.bits import".`,
		"from ..importer import *":    `write "from importer import" in place of "from ..importer import".`,
		"from . import helper":        `write "import" in place of "from . import".`,
	} {
		p := Program{Language: submission.Python, Files: submission.Files{"assign.py": []byte(line)}}
		if got := p.importAdvice(message, text.Place{File: "assign.py", Line: 1}); got != "Drop the dot: "+want {
			t.Errorf("%s: got %s", line, got)
		}
	}
}

// checkImportAdvice takes the names of the program's files with commas between them.
func checkImportAdvice(t *testing.T, l submission.Language, message, files, importer, want string) {
	t.Helper()
	var at text.Place
	if importer != "" {
		at = text.Place{File: importer, Line: 1}
	}

	p := Program{Submission: submission.Submission{Language: l, Dir: ".", Files: submission.Files{}}}
	for file := range strings.SplitSeq(files, ",") {
		p.Files[file] = nil
	}
	if got := p.importAdvice(message, at); got != want {
		t.Errorf("%s, beside %s:\ngot  %s\nwant %s", message, files, got, want)
	}
}
