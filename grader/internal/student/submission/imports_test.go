package submission

import (
	"strings"
	"testing"
)

func TestImports(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		language   Language
		code, want string
	}{
		{Python, "import a", "a"},
		{Python, "lazy import a\nlazy from b import c", "a b b/c"},
		{Python, "import a.b as c, d\r\n", "a/b d"},
		{Python, "import sys; import lib", "sys lib"},
		{Python, "if x:\n    from lib import (a, b as c)", "lib lib/a lib/b"},
		{Python, "from lib import (\n    a,\n)", "lib"},
		{Python, "from lib \\\n    import a", "lib lib/a"},
		{Python, "from importlib import util", "importlib importlib/util"},
		{Python, "from . import a", ". ./a"},
		{Python, "from ..lib.x import a", "./../lib/x ./../lib/x/a"},
		{Python, "from . lib import ( a , b )", "./lib ./lib/a ./lib/b"},
		{Python, "from übung import a", "übung übung/a"},
		{Python, "important = 1\nfromage = imports\nx.import_it()", ""},

		{JavaScript, `const fs = require("fs"), a = require('./lib/a.js');`, " ./lib/a"},
		{JavaScript, `const a = require ( "../a" )`, "../a"},
		{JavaScript, "import {\n  a,\n} from './a.js';\nimport \"./b\";\nawait import('./c');", "./a ./b ./c"},
		{JavaScript, `fs.readFileSync("./data"); Buffer.from("."); Array.from("./x")`, ""},

		{Java, "import lib.wire.*;\nclass A { lib.Range r; int n = list.size(); }", "lib/wire/* lib/Range"},
		{Go, "package main\n\nimport (\n\t\"fmt\"\n\tw \"exercise/wire\"\n)\n", "fmt exercise/wire"},
		{Other, "import a", ""},
	} {
		if got := strings.Join(test.language.imports([]byte(test.code)), " "); got != test.want {
			t.Errorf("in %v, %q imports %q, not %q", test.language, test.code, got, test.want)
		}
	}
}

func TestLoadsFile(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]bool{
		`const { f } = require("./helper");`:          true,
		`require(path.join(__dirname, "helper.js"));`: true,
		"require(`./${name}`);":                       true,
		`require("node:utils");`:                      true,
		`console.log(assignRange([], []));`:           false,
	} {
		if JavaScript.LoadsFile([]byte(line)) != want {
			t.Errorf("%s loads a file: %v", line, !want)
		}
	}
}
