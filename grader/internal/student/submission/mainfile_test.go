package submission

import (
	"fmt"
	"maps"
	"strings"
	"testing"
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

func TestMainAdviceIsTheSameForTestsAndWork(t *testing.T) {
	const want = `starter-python/main.py differs from the starter's.
If you see no other cause, first copy any code that you need from it into
decode.py or assign.py. Then move main.py out of the folder.
Muster then uses the starter's.`

	for name, main := range map[string]string{
		"empty":                "",
		"a test":               "from assign import assign_range\nprint(assign_range([], []))\n",
		"a test with a helper": "def show(result): print(result)\nshow(input())\n",
		"the only assignor":    "def assign_range(topics, members): return {}\n",
		"an own main file":     "import sys\nfor text in sys.stdin: print(text['op'])\n",
	} {
		s := starterWith(t, Python, texts{"main.py": main})
		s.Dir = "starter-python"
		if got := s.MainAdvice(Failure{}); got != want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestMainAdviceNeedsTheStartersLayout(t *testing.T) {
	const goMain, javaMain = "package main\nfunc main() {}\n", "package app;\nclass Main {}\n"
	const plumbing = "# " + plumbingMark

	for name, c := range map[string]struct {
		files texts
		want  bool
	}{
		"only the decoder":  {texts{"main.py": plumbing, "decode.py": ""}, true},
		"only the assignor": {texts{"main.go": goMain, "assign.go": "package main\n"}, true},

		"neither file":          {texts{"main.go": goMain}, false},
		"both from the starter": {texts{"main.py": plumbing}, false},
		"a run script":          {texts{"run": "#!/bin/sh\n"}, false},
		"no main file":          {texts{"assign.go": goMain}, false},
		"in a package":          {texts{"app/Main.java": javaMain, "app/Assign.java": "package app;\n"}, false},
	} {
		if got := mustRead(t, writeFolder(t, c.files)).MainAdvice(Failure{}); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestMainAdviceYieldsToAnotherCause(t *testing.T) {
	given := string(Go.Starter()["main.go"])
	edited := "var _ = tryMyCode()\n" + given
	const replaced = "package main\n"

	beforeMain, _, _ := strings.Cut(edited, "func main() {")
	ownLine, givenLine := "main.go:1", fmt.Sprint("main.go:", 1+strings.Count(beforeMain, "\n"))

	for name, c := range map[string]struct {
		main    string
		failure Failure
		want    bool
	}{
		"nothing is known":             {edited, Failure{}, true},
		"an error in the main file":    {edited, Failure{File: "main.go", Messages: givenLine}, true},
		"another file and an own line": {edited, Failure{File: "assign.go", Messages: ownLine}, true},
		"a repair and an own line":     {edited, Failure{HasRepair: true, Messages: ownLine}, true},
		"another file, no plumbing":    {replaced, Failure{File: "assign.go"}, true},
		"another file, half is left":   {given[:len(given)/2], Failure{File: "assign.go"}, true},

		"more is left": {given[:len(given)/2+1], Failure{File: "assign.go"}, false},
		"unchanged":    {given, Failure{File: "main.go"}, false},
		"another file": {edited, Failure{File: "assign.go", Messages: givenLine}, false},
		"a repair":     {edited, Failure{File: "main.go", HasRepair: true, Messages: givenLine}, false},
	} {
		if got := starterWith(t, Go, texts{"main.go": c.main}).MainAdvice(c.failure); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// The starter has find(decode, "decode_subscription"), whose letters include those of this call.
func TestBareCallIsOwnLine(t *testing.T) {
	const call = "decode.decode_subscription(b'01')\n"
	if own := Python.withoutGivenLines(append(Python.Starter()["main.py"], call...)); string(own) != call {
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
