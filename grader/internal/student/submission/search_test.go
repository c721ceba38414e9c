package submission

import (
	"errors"
	"fmt"
	"maps"
	"path"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
)

// in returns the files as they are in a folder.
func in(dir string, files texts) texts {
	moved := texts{}
	for name, content := range files {
		moved[path.Join(dir, name)] = content
	}
	return moved
}

func merged(all ...texts) texts {
	files := texts{}
	for _, some := range all {
		maps.Copy(files, some)
	}
	return files
}

func finished(l Language) texts {
	_, file := l.Function(group.Assign)
	return halfFinished(l, texts{file: code(l, group.Assign, "Assign")})
}

// reformatted returns a starter of another version, in which a formatter has wrapped the stubs.
func reformatted(l Language) texts {
	wrap := strings.NewReplacer(`("`, "(\n        \"", `yet")`, "yet\",\n    )")

	files := texts{}
	for name, content := range l.NewFolder() {
		files[name] = wrap.Replace(string(content))
	}
	files[l.MainFile()] += "\nolder\n"
	return files
}

// checkChosen checks that dir is graded at home, and in class however the handout is packed.
func checkChosen(t *testing.T, files texts, dir string) {
	t.Helper()
	t.Chdir(writeFolder(t, files))
	if got, err := FindFolder(""); got != dir || mustRead(t, dir).Dir != dir {
		t.Errorf("at home: got %q and %v, want %s", got, err, dir)
	}

	for way, upload := range map[string]texts{
		".":                files,
		"a/grader":         in("a/grader", files),
		"starter-code-ann": in("starter-code-ann", files),
		"all.zip/kafka":    {"all.zip": zipped(in("kafka", files)), "main.py": "print(1)"},
	} {
		top := writeArchive(t, zipped(upload))
		if got := mustRead(t, top).Dir; got != path.Join(top, way, dir) {
			t.Errorf("in class: got %s, want %s", got, path.Join(way, dir))
		}
	}
}

func TestStarterFolderWithWorkIsTheProgram(t *testing.T) {
	for l := range Other {
		dir, other := l.StarterFolder(), (l+1)%Other
		_, assignFile := l.Function(group.Assign)

		for name, beside := range map[string]texts{
			"samples of editors":  {"main.py": "print(1)", "main.go": work, "src/Main.java": "class Main {}"},
			"a copy of one file":  {assignFile: finished(l)[assignFile]},
			"another program":     in("mine", finished(other)),
			"a backup beside it":  in("backup/"+dir, halfFinished(l, nil)),
			"a backup within it":  in(dir+"/starter-old", halfFinished(l, nil)),
			"an identical folder": in(dir+" copy", finished(l)),
			"an unused starter":   in(other.StarterFolder(), reformatted(other)),
			"a sample in starter": handout(texts{"starter/main.py": "print(1)", "starter/notes.c": ""}),
			"an environment":      {"pyvenv.cfg": ""},
		} {
			t.Run(fmt.Sprint(l, " and ", name), func(t *testing.T) {
				checkChosen(t, merged(in(dir, finished(l)), beside), dir)
			})
		}
	}
}

func TestNothingInsideAStarterReplacesIt(t *testing.T) {
	older := in("starter-python", finished(Python))
	importing := strings.ReplaceAll(string(Python.Starter()["main.py"]), "import assign", "from k import assign")

	for name, files := range map[string]texts{
		"a package":  merged(reformatted(Python), texts{"main.py": importing, "k/assign.py": python}),
		"a backup":   merged(texts{"assign.py": python}, in("backup", older)),
		"an archive": halfFinished(Python, texts{"assign.py": "from k import *", "old.zip": zipped(older)}),
	} {
		t.Run(name, func(t *testing.T) { checkChosen(t, in("starter-python", files), "starter-python") })
	}
}

func TestWhatIsBegun(t *testing.T) {
	stub := string(Python.Starter()["decode.py"])
	for name, changes := range map[string]texts{
		"code above the placeholder": {"decode.py": strings.Replace(stub, "raise Not", "f()\n    raise Not", 1)},
		"code below the placeholder": {"decode.py": stub + "    return 0, [], None\n"},
		"a second definition":        {"decode.py": stub + python},
		"a renamed function":         {"decode.py": "def decode(b): return 0"},
		"a file with another name":   {"mine.py": python},
		"a main file of its own":     {"main.py": `print(request["op"])`},
		"a run script":               {"run": "x"},
	} {
		t.Run(name, func(t *testing.T) {
			files := merged(in("starter", finished(Go)), in("starter-python", merged(reformatted(Python), changes)))
			t.Chdir(writeFolder(t, files))

			if _, err := FindFolder(""); !errors.As(err, new(*SeveralFolders)) {
				t.Errorf("at home: got %v", err)
			}
			checkNoProgram(t, ".", "more than one program")
		})
	}
}

func TestUnusedStarterDoesNotCompeteWithOtherFolders(t *testing.T) {
	for l := range Other {
		top := writeFolder(t, merged(in(l.StarterFolder(), reformatted(l)), in("mine", finished(l))))
		if s := mustRead(t, top); s.Dir != top+"/mine" || s.versions != nil {
			t.Errorf("got %s and %v", s.Dir, s.versions)
		}
	}
}

func TestPythonEnvironmentIsLeftOut(t *testing.T) {
	for _, sign := range []string{"env/pyvenv.cfg", "env/conda-meta/history"} {
		dir := writeFolder(t, texts{"main.py": "x", "pkg/a.py": "", sign: "", "env/lib/library.py": python})
		checkNames(t, mustRead(t, dir).Files.Names(), "main.py pkg/a.py")

		if got := (Watcher{Named: dir}).Snapshot(); strings.Contains(got, "library") || !strings.Contains(got, "a.py") {
			t.Errorf("these files are watched:\n%s", got)
		}
	}
}
