package submission

import (
	"fmt"
	"strings"
	"testing"
)

const (
	pythonF = "def f(): pass\n"
	scriptF = "function f() {}\n"
)

// redefinitions describes the redefinitions of a starter to which files are added.
func redefinitions(l Language, files texts) string {
	s := &Submission{Language: l, Files: l.Starter()}
	for name, content := range files {
		s.Files[name] = []byte(content)
	}
	s.findOrigins()

	var found []string
	for _, r := range s.Redefinitions() {
		found = append(found, fmt.Sprint(r.File, " ", r.Function, " ", r.Lines))
	}
	return strings.Join(found, ", ")
}

func TestRedefinitionsInPython(t *testing.T) {
	for second, want := range map[string]string{
		pythonF + pythonF:                 "assign.py f [1 2 3]",
		"'''a\nb'''\nasync def f (\n): 1": "assign.py f [1 4]",
		"@a\nclass A: pass\n" + pythonF:   "assign.py f [1 4]",
		"@a\ndef g(): pass\n" + pythonF:   "assign.py f [1 4]",
		"def g():\n '''a'''\n" + pythonF:  "assign.py f [1 4]",
		"a = f()\n" + pythonF:             "assign.py f [1 3]",
		"old = f\n" + pythonF:             "",
		pythonF + "f = lambda: 1":         "",
		"# " + pythonF:                    "",
		"'''\n" + pythonF + "'''":         "",
		"a = '\\\ndef f(): pass'":         "",
		"class A:\n " + pythonF:           "",
		"@a(\n 1\n)\n# b\n" + pythonF:     "",
		pythonF + "@a\n" + pythonF:        "",
	} {
		if got := redefinitions(Python, texts{"assign.py": pythonF + second}); got != want {
			t.Errorf("%q: got %q, want %q", second, got, want)
		}
	}
}

func TestRedefinitionsInJavaScript(t *testing.T) {
	for second, want := range map[string]string{
		"/* {\n */\n  async " + scriptF:    "assign.js f [1 4]",
		"a = `${b}\n{`;\nfunction* f() {}": "assign.js f [1 4]",
		"// " + scriptF:                    "",
		"/*\n" + scriptF + "*/":            "",
		"a = `\n" + scriptF + "`":          "",
		"class A {\nf() {}\n}":             "",
		"function g() {\n" + scriptF + "}": "",
		"const g =\n" + scriptF:            "",
		"{ /}/\n" + scriptF + "}":          "",
	} {
		if got := redefinitions(JavaScript, texts{"assign.js": scriptF + second}); got != want {
			t.Errorf("%q: got %q, want %q", second, got, want)
		}
	}
}

func TestRedefinitionsOnlyInLoadedFiles(t *testing.T) {
	for _, test := range []struct {
		language Language
		files    texts
		want     bool
	}{
		{Python, texts{"assign.py": "import os, lib.util as u"}, true},
		{Python, texts{"assign.py": "from lib.util import (\n f)"}, true},
		{Python, texts{"main.py": "from lib import a", "lib/a.py": "import main\nfrom .util import *"}, true},
		{Python, texts{"assign.py": "import util # import lib.util", "old.py": "import lib.util"}, false},
		{Python, texts{"assign.py": "if __name__ == '__main__':\n import lib.util"}, false},
		{Python, texts{"main.py": "import json", "assign.py": pythonF + pythonF}, false},
		{JavaScript, texts{"assign.js": "const {\n f,\n} = require('./lib/util');"}, true},
		{JavaScript, texts{"assign.js": `require("./lib")`, "lib/index.js": `require("./util.js")`}, true},
		{JavaScript, texts{"assign.js": `a = "require('./lib/util')" // require('./lib/util')`}, false},
		{JavaScript, texts{"assign.js": "if (require.main === module) require('./lib/util')"}, false},
		{JavaScript, texts{"assign.js": "const load = () => require('./lib/util')"}, false},
		{JavaScript, texts{"assign.js": "function test() {\nrequire('./lib/util')\n}"}, false},
	} {
		files := merged(test.files, texts{"lib/util.py": pythonF + pythonF, "lib/util.js": scriptF + scriptF})
		if got := redefinitions(test.language, files); (got != "") != test.want {
			t.Errorf("%q: got %q", test.files, got)
		}
	}
}

func TestRedefinitionsInHostileFiles(t *testing.T) {
	got := redefinitions(JavaScript, texts{
		"assign.js": "require('./\x1b')\nrequire('./huge')",
		"\x1b.js":   scriptF + scriptF,
		"huge.js":   strings.Repeat(scriptF, maxSource/len(scriptF)),
	})
	if want := `\x1b.js f [1 2]`; got != want {
		t.Errorf("got %.80q, want %q", got, want)
	}
}

func FuzzRedefinitions(f *testing.F) {
	f.Add("from . import main\n" + pythonF + pythonF)
	f.Add("require('./main')\n" + scriptF + scriptF)

	f.Fuzz(func(t *testing.T, source string) {
		lines := strings.Split(source, "\n")
		for _, l := range []Language{Python, JavaScript} {
			s := &Submission{Language: l, Files: Files{l.MainFile(): []byte(source)}}
			for _, r := range s.Redefinitions() {
				for _, n := range r.Lines {
					if !strings.Contains(lines[n-1], "def") && !strings.Contains(lines[n-1], "function") {
						t.Errorf("line %d does not define %s", n, r.Function)
					}
				}
			}
		}
	})
}
