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

// checkUnused checks which file is named if the range assignor is not written. want may be "".
func checkUnused(t *testing.T, files texts, want string) {
	t.Helper()
	s := mustRead(t, writeFolder(t, files))
	unused, note := s.Unused([]group.Op{group.Assign})

	got := strings.TrimPrefix(strings.Join(unused, " "), s.Dir+"/")
	if got != want || !strings.Contains(note, want) || (note == "") != (want == "") {
		t.Errorf("%v: got %q, want %q. %s", slices.Sorted(maps.Keys(files)), got, want, note)
	}
}

func TestMisplacedWorkIsNamed(t *testing.T) {
	for l := range Other {
		_, stub := l.Function(group.Assign)
		_, decoder := l.Function(group.Decode)
		stem, extension, _ := strings.Cut(stub, ".")
		assignor := code(l, group.Assign, "Mine")

		for _, name := range []string{
			stem + "_ann." + extension, stem + " (1)." + extension, stub + ".txt", stem + ".txt", stem, stub + "~",
			"." + stub, "more/mine." + extension + ".bak", decoder,
		} {
			checkUnused(t, halfFinished(l, texts{name: assignor}), name)
		}
		checkUnused(t, halfFinished(l, texts{"both.txt": string(l.Starter()[stub]) + assignor}), "both.txt")
	}

	method := "class Mine {\n    public Map<String, Object> assignRange(List<Topic> topics) {}\n}"
	checkUnused(t, halfFinished(Java, texts{"Mine.java": method}), "Mine.java")
	checkUnused(t, halfFinished(JavaScript, texts{"mine.js": "const assignRange = async () => {}"}), "mine.js")
	checkUnused(t, texts{"assign.py": "", "assign-2.py": code(Python, group.Assign, "")}, "assign-2.py")

	notebook := `{"source": ["# My work\n", "def assign_range(topics, members):\n"]}`
	checkUnused(t, halfFinished(Python, texts{"work.ipynb": notebook}), "work.ipynb")
}

func TestWhatDefinesNothing(t *testing.T) {
	for l := range Other {
		_, stub := l.Function(group.Assign)
		assignor := code(l, group.Assign, "Draft")
		commented := "/*\n" + assignor + "*/\n"
		if l == Python {
			commented = `"""` + "\n" + assignor + `"""`
		}

		for _, others := range []texts{
			{"draft.txt": code(l, group.Decode, "Draft")},
			{"draft.txt": string(l.Starter()[stub])},
			{"draft.txt": commented},
			{stub: string(l.Starter()[stub]) + commented},
			{"try.js.txt": `const assignRange = require("./assign").assignRange;`},
			{"solution/" + stub: assignor, "solution/solution_test.go": ""},
		} {
			checkUnused(t, halfFinished(l, others), "")
		}
	}
}

// A student may move the starter's function. Then the program runs it, so that file is graded.
func TestMovedStubIsNotCalledUnused(t *testing.T) {
	begun := func(l Language, file string) string { return string(l.Starter()[file]) + "\nmore\n" }

	renamed := halfFinished(Go, texts{"range.go": begun(Go, "assign.go")})
	delete(renamed, "assign.go")
	checkUnused(t, renamed, "")

	imported := halfFinished(Python, texts{"ranges.py": begun(Python, "assign.py")})
	checkUnused(t, imported, "ranges.py")
	imported["assign.py"] = "from ranges import assign_range\n"
	checkUnused(t, imported, "")

	// The placeholders of other functions do not hide the work.
	mine := begun(Python, "strategies.py") + code(Python, group.Assign, "")
	checkUnused(t, halfFinished(Python, texts{"assign.py": "", "mine.py": mine}), "mine.py")
}

// With the copy, a Go or Java program would not compile.
func TestCopyIsLeftOutAndNamed(t *testing.T) {
	for l := range Other {
		for original, content := range l.Starter() {
			copied := strings.Replace(original, ".", " (1).", 1)
			for _, content := range []string{string(content), ""} {
				s := mustRead(t, writeFolder(t, halfFinished(l, texts{copied: content})))
				if s.Files[copied] != nil || !strings.Contains(s.Source, "and not "+s.Dir+"/"+copied) {
					t.Errorf("the program has %v. %s", s.Files.Names(), s.Source)
				}
			}
		}
	}
}

func TestHelperWithTheNameOfACopyStays(t *testing.T) {
	for helper, files := range map[string]texts{
		"assign-2.go":   {"assign.go": assignor, "assign-2.go": "package main\n\nfunc share() {}"},
		"assign (1).js": {"assign.js": `module.exports = require("./assign (1)");`, "assign (1).js": "share"},
		"main-2.py":     {"run": "python3 *-2.py", "main.py": "x", "main-2.py": "y"},
	} {
		if s := mustRead(t, writeFolder(t, files)); s.Files[helper] == nil || s.Ignored != nil {
			t.Errorf("the program has %v. %s", s.Files.Names(), s.Source)
		}
	}
}

// The answer decides which starter files are added, so a wrong one breaks the build.
func TestGoDefinitionsAreFoundExactly(t *testing.T) {
	for name, test := range map[string]struct {
		source string
		want   bool
	}{
		"in a raw string":     {source: "const draft = `\nfunc AssignRange() {}\n`"},
		"late in a long file": {source: strings.Repeat("\n", maxSource) + "func AssignRange() {}", want: true},
		"after a comment":     {source: "/* Task 2 */ func AssignRange() {}", want: true},
	} {
		if got := Go.defines([]byte(test.source), "AssignRange"); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
