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

// checkNamed checks which file is named as another version of the range assignor. want may be "".
func checkNamed(t *testing.T, files texts, want string) {
	t.Helper()
	u := mustOpen(t, writeNearby(t, files))
	s := u.Programs[0]
	others, note := u.OtherVersions(s, []group.Op{group.Assign})

	got := strings.TrimPrefix(strings.Join(others, " "), s.Dir+"/")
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
			stem + ".bak", "." + stub, "more/mine." + extension + ".bak", decoder,
		} {
			checkNamed(t, halfFinished(l, texts{name: assignor}), name)
		}
		checkNamed(t, halfFinished(l, texts{"both.txt": string(l.Starter()[stub]) + assignor}), "both.txt")
	}

	method := "class Mine {\n    public Map<String, Object> assignRange(List<Topic> topics) {}\n}"
	checkNamed(t, halfFinished(Java, texts{"Mine.java": method}), "Mine.java")
	checkNamed(t, halfFinished(JavaScript, texts{"mine.js": "const assignRange = async () => {}"}), "mine.js")
	checkNamed(t, texts{"assign.py": "", "assign-2.py": code(Python, group.Assign, "")}, "assign-2.py")
	checkNamed(t, halfFinished(Go, texts{"assign.go": "", "assign (1).go": assignor}), "assign (1).go")

	notebook := `{"source": ["# My work\n", "def assign_range(topics, members):\n"]}`
	checkNamed(t, halfFinished(Python, texts{"work.ipynb": notebook}), "work.ipynb")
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
			{"draft.txt": reformatted(l)[stub]},
			{"draft.txt": commented},
			{stub: string(l.Starter()[stub]) + commented},
			{"try.js.txt": `const assignRange = require("./assign").assignRange;`},
			{"solution/" + stub: assignor, "solution/solution_test.go": "", "grader/main.go": work},
		} {
			checkNamed(t, halfFinished(l, others), "")
		}
	}
}

// A student may move the starter's function. Then the program runs it, so that file is graded.
func TestMovedFunctionIsNoOtherVersion(t *testing.T) {
	renamed := halfFinished(Go, texts{"range.go": assignor})
	delete(renamed, "assign.go")
	checkNamed(t, renamed, "")

	imported := halfFinished(Python, texts{"ranges.py": code(Python, group.Assign, "")})
	checkNamed(t, imported, "ranges.py")
	imported["assign.py"] = "from ranges import assign_range\n"
	checkNamed(t, imported, "")

	// The placeholders of other functions do not hide the work.
	mine := string(Python.Starter()["strategies.py"]) + code(Python, group.Assign, "")
	checkNamed(t, halfFinished(Python, texts{"assign.py": "", "mine.py": mine}), "mine.py")
}

func TestReexportedFunctionIsNoOtherVersion(t *testing.T) {
	const module = "export function assignRange() { return 1; }\n"
	script, python := code(JavaScript, group.Assign, ""), code(Python, group.Assign, "")

	for _, files := range []texts{
		{"assign.js": `module.exports = require("./range.mjs");`, "range.mjs": module},
		{"assign.js": `module.exports = require("./range.cjs");`, "range.cjs": script},
		{"assign.js": `exports.assignRange = (x) => require("./range").assignRange(x);`, "range.js": script},
		{
			"assign.js":     `module.exports = require("./lib");`,
			"lib/index.js":  `export { assignRange } from "./range.mjs";`,
			"lib/range.mjs": module,
		},
	} {
		checkNamed(t, halfFinished(JavaScript, files), "")
	}
	checkNamed(t, halfFinished(Python, texts{
		"assign.py": "from lib.ranges import assign_range\n", "lib/ranges.py": python, "old.py": python + "\n",
	}), "old.py")

	// A file from which only a helper is imported may still have another version.
	own := "from final import order\n" + python
	checkNamed(t, halfFinished(Python, texts{"assign.py": own, "final.py": python + "\n"}), "final.py")

	// A stub below the import wins.
	stub := "from ranges import assign_range\n" + string(Python.Starter()["assign.py"])
	checkNamed(t, halfFinished(Python, texts{"assign.py": stub, "ranges.py": python}), "ranges.py")
}

func TestTypeScriptIsSaidNotToBeGraded(t *testing.T) {
	const want = "assign.ts is TypeScript, which is not graded. Write it in JavaScript"
	files := texts{"assign.ts": "export function assignRange(topics: Topic[]) { return 1; }\n"}

	if _, err := Open(writeFolder(t, files)); !strings.HasSuffix(fmt.Sprint(err), want) {
		t.Errorf("alone: got %v", err)
	}
	t.Chdir(writeFolder(t, halfFinished(JavaScript, files))) // The note would cut a long path.
	u := mustOpen(t, ".")
	_, note := u.OtherVersions(u.Programs[0], lessonOps)
	if !strings.Contains(note, "assign.ts, but TypeScript is not graded; the place") {
		t.Errorf("beside a program: got %q", note)
	}
}

func TestVersionBesideAWrittenFunctionIsNamed(t *testing.T) {
	for l := range Other {
		_, file := l.Function(group.Assign)
		checkNamed(t, merged(finished(l), texts{"final_" + file: code(l, group.Assign, "Final")}), "final_"+file)
	}
}

// A corrected file is a program, but it loses its trial for lack of the other function.
func TestSingleFileBesideAProgramIsNamed(t *testing.T) {
	for l := range Other {
		_, file := l.Function(group.Assign)
		corrected := texts{file: code(l, group.Assign, "Assign") + "\n"}
		t.Chdir(writeFolder(t, merged(
			in("starter", finished(l)), in("fix", corrected), in("old", finished(l)), texts{
				"old/" + file: corrected[file] + "\n",
			})))

		u := mustOpen(t, ".")
		others, _ := u.OtherVersions(u.Programs[0], lessonOps)
		checkNames(t, others, "fix/"+file)
	}
}

func TestWorkOutsideTheStarterIsNamed(t *testing.T) {
	t.Chdir(writeFolder(t, merged(
		in("starter", halfFinished(Go, nil)), texts{"assign.txt": assignor, "mine/ranges.py": python})))

	const want = "There seems to be a version of AssignRange in assign.txt; the place for this function is " +
		"starter/assign.go. There seems to be a version of assign_range in mine/ranges.py. " +
		"Check that your program uses the version that you want."
	u := mustOpen(t, ".")
	if _, got := u.OtherVersions(u.Programs[0], []group.Op{group.Assign}); got != want {
		t.Errorf("got %q", got)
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

func TestSearchForVersionsEnds(t *testing.T) {
	files := halfFinished(Python, nil)
	for i := range 20 {
		files[fmt.Sprint(i, ".txt")] = python + strings.Repeat("\n", 200_000)
	}
	if got := len(mustOpen(t, writeFolder(t, files)).sources); got != 6 {
		t.Errorf("%d files are searched, but 6 are more than 1 MiB", got)
	}
}
