package submission

import (
	"fmt"
	"maps"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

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

func TestStampedMainFileIsReplaced(t *testing.T) {
	for l := range Other {
		main, given := l.MainFile(), string(l.Starter()[l.MainFile()])

		for name, c := range map[string]struct {
			main    string
			hasNote bool
		}{
			"unchanged":      {given, false},
			"from Windows":   {"\ufeff" + strings.ReplaceAll(given, "\n", "\r\n"), false},
			"indented anew":  {strings.ReplaceAll(given, "    ", "\t") + "\n", false},
			"a line above":   {"test()\n" + given, true},
			"cut off":        {given[:len(given)/3], true},
			"only the stamp": {gradertest.StampLine.FindString(given), true},
		} {
			s := starterWith(t, l, texts{main: c.main})
			if string(s.Files[main]) != given || !s.RunsGradersMain() || !s.UsesStarter() {
				t.Errorf("%v, %s: the file is not replaced", l, name)
			}
			if note := s.OverrideNote(); (note != "") != c.hasNote || s.IsUntouched() == c.hasNote {
				t.Errorf("%v, %s: IsUntouched is %v, with the note %q", l, name, s.IsUntouched(), note)
			}
		}
	}
}

func TestWorkBelowTheStampIsAProgram(t *testing.T) {
	for l := range Other {
		main := string(l.Starter()[l.MainFile()]) + code(l, group.Assign, "Assign")
		s := starterWith(t, l, texts{l.MainFile(): main})
		if !s.IsAsWritten || string(s.Files[l.MainFile()]) != main || s.RunsGradersMain() || s.IsUntouched() {
			t.Errorf("%v: beside stubs, the file is replaced", l)
		}

		u, err := Open(writeFolder(t, merged(finished(l), texts{l.MainFile(): main})))
		if err != nil || len(u.Programs) != 2 || !u.Programs[0].RunsGradersMain() || !u.Programs[1].IsAsWritten {
			t.Errorf("%v: beside other work, got %+v, %v", l, u, err)
		}
	}
}

func TestMainFileWithoutStampStays(t *testing.T) {
	for l := range Other {
		main := gradertest.WithoutStamp(string(l.Starter()[l.MainFile()])) + "\nolder\n"
		s := mustRead(t, writeFolder(t, texts{l.MainFile(): main}))

		if string(s.Files[l.MainFile()]) != main || s.RunsGradersMain() || s.OverrideNote() != "" {
			t.Errorf("%v: the file is replaced", l)
		}
		if _, decoder := l.Function(group.Decode); !s.UsesStarter() || !s.IsUntouched() || !s.isAdded(decoder) {
			t.Errorf("%v: the file does not count as the starter's", l)
		}
		checkNames(t, s.OwnFiles().Names(), "")

		// The starter's own "import assign" does not make that folder a part of the program.
		checkPrograms(t, merged(texts{l.MainFile(): main}, in("assign", finished(l))), "assign")
	}
}

func TestWorkInAMainFileWithoutStampIsGraded(t *testing.T) {
	main := gradertest.WithoutStamp(string(Python.Starter()["main.py"])) + strings.Repeat("mine = read(mine) + 1\n", 20)
	files := texts{"starter-a/main.py": main, "starter-b/main.js": string(JavaScript.Starter()["main.js"])}
	checkPrograms(t, merged(files, texts{"old.rar": ""}), "starter-a")
}

func TestZipKeepsChangesToAStampedFile(t *testing.T) {
	main := string(Python.Starter()["main.py"]) + "print('my test')\n"
	var packed strings.Builder
	if err := WriteZip(&packed, starterWith(t, Python, texts{"main.py": main})); err != nil {
		t.Fatal(err)
	}

	if got := string(mustRead(t, writeArchive(t, packed.String())).handedIn()["main.py"]); got != main {
		t.Errorf("got %q", got)
	}
}

func TestOwnMainNoteNeedsTheStartersLayout(t *testing.T) {
	const goMain = "package main\nfunc main() {}\n"

	for name, c := range map[string]struct {
		files texts
		want  bool
	}{
		"an empty file":     {texts{"main.py": "", "decode.py": "pass"}, true},
		"from a starter":    {texts{"main.py": "# " + plumbingMark, "decode.py": "pass"}, true},
		"only the assignor": {texts{"main.go": goMain, "assign.go": "package main\n"}, true},

		"neither file":   {texts{"main.go": goMain}, false},
		"with the stamp": {texts{"main.py": "# " + stamp, "decode.py": "pass"}, false},
		"a run script":   {texts{"run": "#!/bin/sh\n"}, false},
		"no main file":   {texts{"assign.go": goMain}, false},
	} {
		if got := mustRead(t, writeFolder(t, c.files)).OwnMainNote(); (got != "") != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// The functions in a main file of the student's own can have any names.
func TestOwnMainNoteSavesTheWork(t *testing.T) {
	files := texts{"main.py": "def share(op):\n    return 1\n", "decode.py": string(Python.Starter()["decode.py"])}

	const want = "copy any work from yours into decode.py and assign.py, and then move yours out"
	if got := mustRead(t, writeFolder(t, files)).OwnMainNote(); !strings.Contains(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestCheckStartersComparesTheMainFile(t *testing.T) {
	given := string(Go.Starter()["main.go"])
	for main, want := range map[string]string{
		given:                          "",
		given + "func mine() {}\n":     "go generate",
		gradertest.WithoutStamp(given): "starter/main.go must keep the words \"Code generated by Muster\"",
	} {
		files := texts{}
		for name, content := range Go.NewFolder() {
			files["starter/"+name] = string(content)
		}
		files["starter/main.go"] = main
		t.Chdir(writeFolder(t, files))
		if err := CheckStarters("."); (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

// The lab tries no programs, so it takes the one that has the assignor.
func TestReadFindsAnAssignorBelowTheStamp(t *testing.T) {
	const assignor = "\ndef assign_range(topics, members):\n    return {}\n"

	starter := Python.Starter()
	for assign, isAsWritten := range map[string]bool{string(starter["assign.py"]): true, assignor: false} {
		s := mustRead(t, writeFolder(t, texts{
			"main.py":   string(starter["main.py"]) + assignor,
			"decode.py": "def decode_subscription(data):\n    return None\n",
			"assign.py": assign,
		}))
		if s.IsAsWritten != isAsWritten {
			t.Errorf("IsAsWritten is %v with this assign.py:\n%s", s.IsAsWritten, assign)
		}
	}
}

func TestWorkBelowTheStampTakesNoOtherProgramsTurn(t *testing.T) {
	files := texts{}
	for i := range MaxPrograms {
		files[fmt.Sprint(i, "/main.py")] = string(Python.Starter()["main.py"]) + "\ndef assign_range(): pass\n"
		files[fmt.Sprint(i, "/decode.py")] = fmt.Sprintf("def decode_subscription(data):\n    return %d\n", i)
	}

	u, err := Open(writeFolder(t, files))
	if err != nil || len(u.Programs) != MaxPrograms {
		t.Fatal(u, err)
	}
	for _, s := range u.Programs {
		if s.IsAsWritten {
			t.Errorf("%s has two turns", s.Dir)
		}
	}
}
