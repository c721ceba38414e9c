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
		server  = "import sys\nfrom assign import assign_range\nfor text in sys.stdin: assign_range([], [])\n"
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
		"a copy of a function":   {texts{"main.py": assigns, "assign.py": assigns}, true},
		"a finished draft":       {texts{"main.py": draft, "decode.py": decodes, "assign.py": assigns}, true},

		"unchanged":             {texts{}, false},
		"the only assignor":     {texts{"main.py": assigns + test, "decode.py": decodes}, false},
		"the only draft":        {texts{"main.py": draft}, false},
		"an own main file":      {texts{"main.py": server, "decode.py": decodes, "assign.py": assigns}, false},
		"an own file of a loop": {texts{"main.py": "import server\n", "server.py": server}, false},
		"other functions":       {texts{"main.py": test, "decode.py": "", "assign.py": "def share(): pass\n"}, false},
	} {
		if got := starterWith(t, Python, c.files).MainAdvice(Failure{}); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// With a second func main, Muster would not supply the starter's file.
func TestMainAdviceNeedsTheStartersFile(t *testing.T) {
	s := starterWith(t, Go, texts{"main.go": "", "try.go": "package main\n\nfunc main() {}\n"})
	if got := s.MainAdvice(Failure{}); got != "" {
		t.Errorf("got %q", got)
	}
}

func TestMainAdviceNeedsACause(t *testing.T) {
	const (
		harmless = "var _, _ = fmt.Println(\"waiting for requests\")\n"
		call     = "var _, _ = AssignRange(nil, nil)\n"
	)
	given := string(Go.Starter()["main.go"])
	added := strings.Count(given, "\n") + 1

	errorAt := func(file string, line int, message string) Failure {
		place := text.Place{File: file, Line: line}
		return Failure{Messages: fmt.Sprintf("%v: %s", place, message), Place: place}
	}
	crash := errorAt("assign.go", 1, fmt.Sprint("panic\n\tmain.go:", added))
	repaired := errorAt("main.go", 1, "undefined: AssignRange")
	repaired.HasRepair = true

	for name, c := range map[string]struct {
		main    string
		failure Failure
		want    bool
	}{
		"an error in the added line": {given + harmless, errorAt("main.go", added, "undefined: fmt"), true},
		"a stray bracket":            {given + "}\n", errorAt("main.go", added, "syntax error"), true},
		"a call that crashes":        {given + call, crash, true},
		"a call that hangs":          {given + call, Failure{}, true},
		"a missing end":              {given[:strings.LastIndex(given, "\nfunc ")], Failure{}, true},

		"an error in another file": {given + call, errorAt("assign.go", 1, "syntax error"), false},
		"a renamed field":          {given + harmless, errorAt("main.go", 1, "s.Topics undefined"), false},
		"a renamed function":       {strings.Replace(given, "limit", "most", 1), repaired, false},
		"a hang in another file":   {given + harmless, Failure{}, false},
		"a comment":                {given + "// " + call, Failure{}, false},
	} {
		if got := starterWith(t, Go, texts{"main.go": c.main}).MainAdvice(c.failure); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
