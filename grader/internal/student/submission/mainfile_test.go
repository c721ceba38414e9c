package submission

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"muster/grader/internal/text"
)

// Package e2e tests the advice with real compilers, and follows it.

// starterWith returns a language's starter with some files added or replaced.
func starterWith(t *testing.T, l Language, changes texts) *Submission {
	t.Helper()
	files := texts{}
	for name, content := range l.Starter() {
		files[name] = string(content)
	}
	maps.Copy(files, changes)

	s, err := Read(writeFolder(t, files))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestMainAdviceSparesWork(t *testing.T) {
	const (
		test    = "from assign import assign_range\nprint(assign_range([], []))\n"
		draft   = "import struct\nb = bytes.fromhex('0001')\nfirst = struct.unpack_from('>h', b, 0)[0]\nprint(first)\n"
		server  = "import sys\nfor text in sys.stdin: print(text['op'])\n"
		helper  = "def my_assign_range(topics): return {}\n"
		decodes = "def decode_subscription(metadata): return 0, [], None\n"
		assigns = "def assign_range(topics, members): return {}\n"
	)
	given := string(Python.Starter()["main.py"])

	for name, c := range map[string]struct {
		files texts
		want  bool
	}{
		"empty":                  {texts{"main.py": ""}, true},
		"a test of a stub":       {texts{"main.py": test}, true},
		"a greeting":             {texts{"main.py": "print('hello')\n"}, true},
		"a test beside a backup": {texts{"main.py": test, "main_old.py": given}, true},
		"a copy of a function":   {texts{"main.py": assigns, "decode.py": decodes, "assign.py": assigns}, true},
		"a test function":        {texts{"main.py": "def test():\n " + test}, true},
		"a test beside a prompt": {texts{"main.py": test, "scratch.py": "input()\n"}, true},
		"a used-up draft":        {texts{"main.py": draft, "decode.py": decodes}, true},
		"a used-up function":     {texts{"main.py": helper, "decode.py": decodes, "assign.py": assigns}, true},
		"without its beginning":  {texts{"main.py": given[strings.Index(given, "def main"):]}, true},

		"unchanged":             {texts{}, false},
		"the only assignor":     {texts{"main.py": assigns + test, "decode.py": decodes}, false},
		"another name and test": {texts{"main.py": helper + test, "decode.py": decodes}, false},
		"a later decoder":       {texts{"main.py": decodes + draft, "decode.py": decodes}, false},
		"a draft of the other":  {texts{"main.py": strings.Repeat(draft, 3), "decode.py": decodes}, false},
		"the only draft":        {texts{"main.py": draft}, false},
		"a helper":              {texts{"main.py": given + helper, "decode.py": decodes, "assign.py": assigns}, false},
		"an own main file":      {texts{"main.py": server, "decode.py": decodes, "assign.py": assigns}, false},
		"an own file of a loop": {texts{"main.py": "import server\n", "server.py": server}, false},
		"other functions":       {texts{"main.py": test, "decode.py": "", "assign.py": helper}, false},
		"an optional function": {
			texts{"main.py": "def assign_sticky(a): pass\n", "decode.py": decodes, "assign.py": assigns}, false,
		},
	} {
		// A syntax error in the main file is cause enough.
		failure := Failure{Messages: "SyntaxError", Place: text.Place{File: "main.py", Line: 1}}
		if got := starterWith(t, Python, c.files).MainAdvice(failure); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestMainAdviceMustWork(t *testing.T) {
	inPackage := texts{"Main.java": ""}
	for _, name := range []string{"Decode.java", "Assign.java"} {
		inPackage[name] = "package app;\n" + string(Java.Starter()[name])
	}
	alone, err := Read(writeFolder(t, texts{"main.py": "# " + plumbingMark}))
	if err != nil {
		t.Fatal(err)
	}

	for name, s := range map[string]*Submission{
		"a second func main": starterWith(t, Go, texts{"main.go": "", "try.go": "package main\nfunc main() {}\n"}),
		"a package":          starterWith(t, Java, inPackage),
		"no other file":      alone,
	} {
		if got := s.MainAdvice(Failure{}); got != "" {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestDefinesHelper(t *testing.T) {
	for code, want := range map[string]bool{
		"func take(b []byte) int {":                 true,
		"func (r *reader) next() byte {":            true,
		"static List<String> names(ByteBuffer b) {": true,
		"final class Reader {":                      true,
		"const take = function (bytes) {":           true,
		"const take = (bytes, n) => bytes[n];":      true,

		"for record in samples:":                 false,
		"func init() {":                          false,
		"public static void main(String[] a) {":  false,
		"static byte[] sample = parse(text);":    false,
		"console.log(members.map((m) => m.id));": false,
	} {
		if got := definesHelper([]byte(code)); got != want {
			t.Errorf("%s: got %v", code, got)
		}
	}
}

// The starter has find(decode, "decode_subscription"), whose letters include those of this call.
func TestBareCallIsOwnLine(t *testing.T) {
	const call = "decode.decode_subscription(b'01')\n"
	if _, own := Python.splitMain(append(Python.Starter()["main.py"], call...)); string(own) != call {
		t.Errorf("got %q", own)
	}
}

func TestOwnLinesOfMainBeginInnermost(t *testing.T) {
	s := starterWith(t, Python, texts{"main.py": "def try_it():\n    import os\n    divide()\ntry_it()\n"})
	const trace = `  File "main.py", line 4` + "\n" + `  File "main.py", line 3` + "\n" + `  File "main.py", line 2`
	if got := fmt.Sprint(s.OwnLinesOfMainIn(trace)); got != "[main.py:3 main.py:4]" {
		t.Errorf("got %s", got)
	}
}

func TestMainAdviceNeedsACause(t *testing.T) {
	const (
		harmless = "var _, _ = fmt.Println(\"waiting for requests\")\n"
		call     = "var _, _ = AssignRange(nil, nil)\n"
	)
	given := string(Go.Starter()["main.go"])
	changed := strings.Replace(given, "unknown op", "no such op", 1)
	added := strings.Count(given, "\n") + 1

	errorAt := func(file string, line int, message string) Failure {
		place := text.Place{File: file, Line: line}
		return Failure{Messages: fmt.Sprintf("%v: %s", place, message), Place: place}
	}
	hang := Failure{Hangs: true}
	crash := errorAt("assign.go", 1, fmt.Sprint("panic\n\tmain.go:", added))
	repaired := errorAt("main.go", 1, "undefined: AssignRange")
	repaired.HasRepair = true

	beforeCall, afterCall, _ := strings.Cut(given, "AssignRange(topics")
	respaced := beforeCall + "AssignRange( topics" + afterCall
	repairedAtCall := errorAt("main.go", strings.Count(beforeCall, "\n")+1, "undefined: AssignRange")
	repairedAtCall.HasRepair = true

	for name, c := range map[string]struct {
		main    string
		failure Failure
		want    bool
	}{
		"an error in the added line": {given + harmless, errorAt("main.go", added, "undefined: fmt"), true},
		"a stray bracket":            {given + "}\n", errorAt("main.go", added, "syntax error"), true},
		"a call that crashes":        {given + call, crash, true},
		"a call that hangs":          {given + call, hang, true},
		"an endless loop":            {given + "func init() {\nfor {}\n}\n", hang, true},
		"an exit":                    {given + "func init() { os.Exit(0) }\n", Failure{}, true},
		"no reading":                 {"package main\n", errorAt("strategies.go", 1, "undefined"), true},
		"a missing end":              {given[:strings.LastIndex(given, "\nfunc ")], Failure{}, true},

		"an error in another file":  {given + call, errorAt("assign.go", 1, "syntax error"), false},
		"a renamed field":           {given + call, errorAt("main.go", 1, "s.Topics undefined"), false},
		"other spaces":              {respaced, repairedAtCall, false},
		"a renamed function":        {changed, repaired, false},
		"a hang in another file":    {given + harmless, hang, false},
		"a changed line and a hang": {changed, hang, false},
		"a comment":                 {given + "// " + call, Failure{}, false},
	} {
		if got := starterWith(t, Go, texts{"main.go": c.main}).MainAdvice(c.failure); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
