package submission

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
)

// written has a finished function in each language. The arguments are its name and its class.
var written = map[Language]string{
	Go:         "package main\n\nfunc %[1]s() { work() } // %[2]s\n",
	Python:     "def %[1]s(x):\n    return x # %[2]s\n",
	JavaScript: "exports.%[1]s = (x) => x; // %[2]s\n",
	Java:       "class %[2]s {\n    static int %[1]s() { return 1; }\n}\n",
}

func code(l Language, op group.Op, class string) string {
	function, _ := l.Function(op)
	return fmt.Sprintf(written[l], function, class)
}

// halfFinished returns a starter with a decoder, and some other files.
func halfFinished(l Language, others texts) texts {
	files := texts{}
	for name, content := range l.NewFolder() {
		files[name] = string(content)
	}
	_, decoder := l.Function(group.Decode)
	files[decoder] = code(l, group.Decode, "Decode")
	maps.Copy(files, others)
	return files
}

// checkReplaced checks the reason why the range assignor cannot be graded. An empty one means that it can.
func checkReplaced(t *testing.T, files texts, reason string) {
	t.Helper()
	err := mustRead(t, writeFolder(t, files)).Replaced[group.Assign]
	if (err == nil) != (reason == "") || err != nil && !strings.Contains(err.Error(), reason) {
		t.Errorf("%v: got %v, want %q", slices.Sorted(maps.Keys(files)), err, reason)
	}
}

func TestStubReplacesNobodysWork(t *testing.T) {
	for l := range Other {
		_, stub := l.Function(group.Assign)
		_, decoder := l.Function(group.Decode)
		stem, extension, _ := strings.Cut(stub, ".")
		assignor := code(l, group.Assign, "Mine")

		for _, name := range []string{
			stem + "_ann." + extension, "mine." + extension, stub + ".txt", stem + ".txt", stem, stub + "~",
			"." + stub, stem + "_js." + extension, "more/mine." + extension + ".bak",
		} {
			files := halfFinished(l, texts{name: assignor})
			checkReplaced(t, files, name+" defines ")

			files = texts{decoder: files[decoder], name: assignor}
			if name == "."+stub || l != Go || !strings.HasSuffix(name, ".go") { // Go finds it in any file.
				checkReplaced(t, files, "in "+stub)
			}
		}
	}

	starter := Python.Starter()
	for name, content := range (texts{
		"decode.py": python,
		"main.py":   string(starter["main.py"]) + python,
		"assign.py": python + string(starter["assign.py"]),
		"both.py":   string(starter["assign.py"]) + python,
		"mine.py":   strings.Replace(string(starter["assign.py"]), "raise", "return {} # raise", 1),
	}) {
		checkReplaced(t, halfFinished(Python, texts{name: content}), name+" defines assign_range")
	}
	for _, edited := range []string{"", "import math\n" + string(starter["assign.py"])} {
		checkReplaced(t, halfFinished(Python, texts{"assign.py": edited, "mine.py": python}), "mine.py defines")
	}
}

func TestDraftsCostNothing(t *testing.T) {
	for l := range Other {
		_, stub := l.Function(group.Assign)
		_, extension, _ := strings.Cut(stub, ".")
		draft := "draft." + extension

		for _, others := range []texts{
			{draft: code(l, group.Decode, "Draft")},
			{draft: string(l.Starter()[stub])},
			{draft: code(l, group.Assign, "Draft"), stub: code(l, group.Assign, "Assign")},
			{"notes.md": code(l, group.Assign, "Draft")},
			{"try.js.txt": `const assignRange = require("./assign").assignRange;`},
			{"notes.txt": "/*\n * To do: function assignRange(topics)\n */\nI did not get to def assign_range, sorry"},
			{"solution/" + stub: code(l, group.Assign, "Assign"), "golden/a.bin": ""},
		} {
			checkReplaced(t, halfFinished(l, others), "")
		}

		s := mustRead(t, writeFolder(t, halfFinished(l, texts{draft: code(l, group.Sticky, "Draft")})))
		if len(s.Replaced) != 1 || s.Replaced[group.Sticky] == nil {
			t.Errorf("%v: got %v, want only sticky", l, s.Replaced)
		}
	}
}

func TestCodeAboveThePlaceholderIsNoStub(t *testing.T) {
	begun := strings.Replace(string(Python.Starter()["assign.py"]), "raise", "print(topics)\n    raise", 1)
	checkReplaced(t, halfFinished(Python, texts{"assign.py": begun, "draft.py": python}), "")
}
