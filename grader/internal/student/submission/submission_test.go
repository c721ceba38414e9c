package submission

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/text"
)

const (
	work      = "package main\n\nfunc main() { answer(op) }\n"
	otherWork = work + "// again\n"
	decoder   = "package main\n\n// See func AssignRange.\nfunc DecodeSubscription() {}\n"
	assignor  = "package main\n\nfunc AssignRange() {}\n"
	python    = "def decode_subscription(): pass\ndef assign_range(): pass\n"
)

// texts are the contents of files by their paths.
type texts map[string]string

// handout returns the files of a handout, with some added or changed.
func handout(changes texts) texts {
	files := texts{"go.mod": "module exercise\n", "features/a.feature": "", ".git/main.go": work}
	for name, content := range Go.Starter() {
		files["starter/"+name] = strings.ReplaceAll(string(content), "\n", "\r\n")
	}
	maps.Copy(files, changes)
	return files
}

func writeFolder(t testing.TB, files texts) string {
	dir := filepath.Clean(t.TempDir()) // TMPDIR may have a double slash, which messages do not repeat.
	for name, content := range files {
		file := filepath.Join(dir, name)
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(content), 0o644))
		if err != nil {
			t.Fatal(err)
		}
	}
	return filepath.ToSlash(dir)
}

func zipped(files texts) string {
	var out strings.Builder
	w := zip.NewWriter(&out)
	for name, content := range files {
		file, _ := w.Create(name) // writing to memory does not fail
		io.WriteString(file, content)
	}
	w.Close()
	return out.String()
}

func writeArchive(t testing.TB, content string) string {
	return writeFolder(t, texts{"upload": content}) + "/upload"
}

// writeNearby is like writeFolder, but returns a short path, relative to a new working directory.
// Messages cut a long path, which a temporary folder may have.
func writeNearby(t *testing.T, files texts) string {
	parent, name := filepath.Split(writeFolder(t, files))
	t.Chdir(parent)
	return name
}

func mustRead(t *testing.T, path string) *Submission {
	t.Helper()
	s, err := Read(path)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func mustOpen(t *testing.T, path string) *Upload {
	t.Helper()
	u, err := Open(path)
	if err != nil {
		t.Fatal(err)
	}
	return u
}

// describeFirst returns all that a student is told about an upload, if its first program is graded.
func describeFirst(t *testing.T, path string) string {
	t.Helper()
	u := mustOpen(t, path)
	_, note := u.OtherVersions(u.Programs[0], lessonOps)
	return strings.TrimSpace(u.Describe(u.Programs[0]) + " " + note)
}

func checkNames(t *testing.T, got []string, want string) {
	t.Helper()
	if diff := cmp.Diff(want, strings.Join(got, " ")); diff != "" {
		t.Errorf("names (-want +got):\n%s", diff)
	}
}

func checkNoProgram(t *testing.T, path, want string) {
	t.Helper()
	_, err := Read(path)
	if _, ok := errors.AsType[*NoProgram](err); !ok || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want a *NoProgram with %q", err, want)
	}
}

// Each shape is handed in as a folder and as a zip.
func TestShapes(t *testing.T) {
	packed := zipped(texts{"main.go": work})
	for _, c := range []struct {
		name     string
		files    texts
		dir      string
		language Language
		added    string
	}{
		{name: "plain", files: texts{"main.go": work, "old/main.go": otherWork}, language: Go},
		{name: "nested", files: texts{"a/b/c/leader.go": work, "a/notes.txt": ""}, dir: "a/b/c", language: Go},
		{
			name:     "two files",
			files:    texts{"assign.go": assignor, "decode.go": decoder},
			language: Go,
			added:    "main.go",
		},
		{
			name:     "renamed files",
			files:    texts{"assign-1.go": assignor, "decode (2).go": decoder},
			language: Go,
			added:    "main.go",
		},
		{
			name:     "main in a comment",
			files:    texts{"assign.go": assignor + "/*\nfunc main() {}\n*/\n", "decode.go": decoder},
			language: Go,
			added:    "main.go",
		},
		{
			name:     "main in a file that is not compiled",
			files:    texts{"assign.go": assignor, "decode.go": decoder, "try.go": "//go:build ignore\n\n" + work},
			language: Go,
			added:    "main.go",
		},
		{name: "one file", files: texts{"decode.go": decoder}, language: Go, added: "assign.go main.go"},
		{name: "handout", files: handout(texts{"starter/assign.go": assignor}), dir: "starter", language: Go},
		{name: "own solution", files: handout(texts{"solution/main.go": work, "golden/a.bin": ""}), dir: "solution"},
		{name: "own test", files: texts{"solution/main.go": work, "solution/solution_test.go": work}, dir: "solution"},
		{name: "untouched handout", files: handout(nil), dir: "starter", language: Go},
		{
			name:     "work beside the starter",
			files:    handout(texts{"solution/main.go": work}),
			dir:      "solution",
			language: Go,
		},
		{name: "work above the starter", files: handout(texts{"run": "x"}), language: Other},
		{
			name:     "work below the starter",
			files:    handout(texts{"starter/mine/main.go": work}),
			dir:      "starter/mine",
			language: Go,
		},
		{name: "work in the starter", files: handout(texts{"starter/run": "x"}), dir: "starter", language: Other},
		{
			name: "whole repository",
			files: handout(texts{
				"solution/main.go": work, "solution/solution_test.go": "", "grader/main.go": work,
				"starter/assign.go": assignor,
			}),
			dir:      "starter",
			language: Go,
		},
		{name: "zip in a folder", files: texts{"a/Work.ZIP": packed}, dir: "a/Work.ZIP", language: Go},
		{name: "zip and its contents", files: texts{"a/main.go": work, "a.zip": packed}, dir: "a", language: Go},
		{
			name:     "from macOS",
			files:    texts{"a/main.go": work, "__MACOSX/a/main.go": "\x00", "._a.go": "\x00"},
			dir:      "a",
			language: Go,
		},
		{
			name:     "backslashes",
			files:    texts{"a.zip": zipped(texts{`b\`: "", `b\main.go`: work})},
			dir:      "a.zip/b",
			language: Go,
		},
		{
			name:     "command",
			files:    texts{"go.mod": "module m", "cmd/a/main.go": `package main; import "m/b"`, "b/b.go": "package b"},
			language: Go,
		},
		{
			name: "package beside the starter",
			files: handout(texts{
				"starter/use.go": `package main; import "exercise/wire"`, "wire/w.go": "package wire",
			}),
		},
		{
			name: "Java in two packages",
			files: texts{
				"src/edu/app/Main.java": "package edu.app;", "src/edu/api/Assign.java": "package edu.api;",
			},
			dir:      "src",
			language: Java,
		},
		{name: "hidden folder", files: handout(texts{".work/main.go": work}), dir: ".work"},
		{name: "hidden folder and its zip", files: handout(texts{".w/main.go": otherWork, ZipFile: packed}), dir: ".w"},
		{
			name: "hidden folder and a name in the starter",
			files: handout(texts{
				".w/main.go": work, "starter/assign.go": "// Ann\n" + string(Go.Starter()["assign.go"]),
			}),
			dir: ".w",
		},
		{
			name:  "older starter and the zip of the work",
			files: handout(texts{"starter/main.go": reformatted(Go)["main.go"], ZipFile: packed}),
			dir:   ZipFile,
		},
		{name: "hidden zip", files: handout(texts{".work.zip": packed}), dir: ".work.zip"},
		{name: "hidden backup", files: texts{"a/main.go": work, ".history/main.go": otherWork}, dir: "a"},
		{
			name:  "older zip of the work",
			files: handout(texts{"starter/assign.go": assignor, ZipFile: packed}),
			dir:   "starter",
		},
		{
			name:     "Python",
			files:    texts{"a/main.py": "x", "env/pyvenv.cfg": "", "env/pip/main.py": "y"},
			dir:      "a",
			language: Python,
		},
		{
			name:     "JavaScript",
			files:    texts{"a/main.js": "x", "node_modules/b/main.js": "y"},
			dir:      "a",
			language: JavaScript,
		},
		{
			name:     "Python with a function in another file",
			files:    texts{"decode.py": "", "assign.py": "def assign_sticky(): pass\n"},
			language: Python,
			added:    "main.py strategies.py",
		},
		{name: "Python with a package", files: texts{"main.py": "x", "a/assign.py": python}, language: Python},
		{name: "run above its program", files: texts{"run": "x", "a/main.py": python}, language: Other},
		{name: "Java", files: texts{"src/main/java/Main.java": "x"}, dir: "src/main/java", language: Java},
		{name: "numbered parts", files: texts{"part-1.go": work, "part-2.go": decoder}, language: Go},
		{name: "run without go", files: texts{"run": "# like go run\ncargo run"}, language: Other},
		{name: "run is a binary", files: texts{"run": "\x00 go build"}, language: Other},
		{name: "run decides", files: texts{"run": "x", "main.py": "x", "main.go": work}, language: Other},
	} {
		t.Run(c.name, func(t *testing.T) {
			for _, given := range []string{writeFolder(t, c.files), writeArchive(t, zipped(c.files))} {
				s := mustRead(t, given)
				if s.Dir != path.Join(given, c.dir) || s.Language != c.language {
					t.Errorf("found %v in %s, want %v in %q", s.Language, s.Dir, c.language, c.dir)
				}
				checkNames(t, s.Added, c.added)
			}
		})
	}
}

func TestWesternCodePage(t *testing.T) {
	s := mustRead(t, writeFolder(t, texts{"Main.java": "// J\xfcrgen"}))
	if got := string(s.Files["Main.java"]); got != "// Jürgen" {
		t.Errorf("got %q", got)
	}
}

func TestBinaries(t *testing.T) {
	const binary = "\x7fELF\x00"
	s := mustRead(t, writeFolder(t, texts{
		"main.py": "x", "data.py": binary, "bin/tool": binary, "notes.txt": "text",
		"Main.class": binary, ".DS_Store": binary,
	}))
	checkNames(t, s.Binaries(), "data.py")
}

func TestUnreadableArchiveIsNamed(t *testing.T) {
	t.Chdir(writeFolder(t, texts{"main.go": work, "a.7z": "7z", "b.zip": "PK", "c.zip": zipped(texts{"a.txt": ""})}))
	if got := describeFirst(t, "."); got != "Graded the program in this folder, and not a.7z and b.zip." {
		t.Errorf("got %q", got)
	}
}

// A platform may have added a number to a name. That is no reason for 0 points.
func TestCopyOfAFileThatIsNeeded(t *testing.T) {
	for want, files := range map[string]texts{
		"Call it wire.py":   {"main.py": "from wire import read\n", "wire-1.py": ""},
		"Call it wire.js":   {"main.js": `const wire = require("./wire.js");`, "wire (2).js": ""},
		"Call it Wire.java": {"Main.java": "", "Wire-1.java": "public final class Wire {}"},
	} {
		checkNoProgram(t, writeFolder(t, files), want)
	}

	for _, files := range []texts{
		{"main.py": "import wire\n", "wire.py": "", "wire-1.py": "", "notes-1.py": "# import notes"},
		{"main.js": `require("./utf-8"); // not "./utf"`, "utf-8.js": ""},
		{"Main.java": "", "Wire-1.java": "class Wire {}"},
	} {
		mustRead(t, writeFolder(t, files))
	}
}

// What a student hands in is what the student has graded.
func TestWriteZip(t *testing.T) {
	for _, files := range []texts{
		{"decode.go": decoder, "wire/w.go": "package wire", ExamplesFile: "Feature: x", "notes.txt": ""},
		{"go.mod": "module m", "cmd/a/main.go": `package main; import "m/b"`, "b/b.go": "package b"},
		{"src/edu/app/Main.java": "package edu.app;", "src/edu/api/Util.java": "package edu.api;"},
		in("starter", merged(finished(Python), in("starter-old", halfFinished(Python, nil)))),
		{"run": "x", "data/table.bin": "\x00\r\n"},
	} {
		original := mustRead(t, writeFolder(t, files))
		var packed strings.Builder
		if err := WriteZip(&packed, original); err != nil {
			t.Fatal(err)
		}

		got := mustRead(t, writeArchive(t, packed.String()))
		if got.MainPackage != original.MainPackage || !cmp.Equal(got.Files, original.Files) ||
			!bytes.Equal(got.Examples, original.Examples) {
			t.Errorf("%q came back as %q", original.Files.Names(), got.Files.Names())
		}
	}
}

func TestSource(t *testing.T) {
	t.Chdir(writeFolder(t, texts{"a/b/main.go": work, "c.zip": zipped(texts{"decode.go": decoder})}))
	for given, want := range map[string]string{
		"./a/b/": "",
		"a":      "Graded the program in a/b.",
		"c.zip":  "Graded the program in c.zip, with assign.go and main.go from the starter.",
	} {
		if got := describeFirst(t, given); got != want {
			t.Errorf("%s: got %q, want %q", given, got, want)
		}
	}
}

func TestNoProgram(t *testing.T) {
	const notAProgram = " is not a program that can be started"
	packed := zipped(texts{"main.go": work})
	courseTests, err := os.ReadFile("../../../../solution/solution_test.go")
	if err != nil {
		t.Fatal(err)
	}

	many := texts{}
	for i := range maxFiles + 1 {
		many[fmt.Sprint(i, ".go")] = ""
	}

	for _, c := range []struct {
		name   string
		files  texts
		reason string
	}{
		{name: "nothing", files: texts{"notes.txt": ""}, reason: "there is no program in"},
		{name: "no package main", files: texts{"a.go": "package kafka"}, reason: "a.go" + notAProgram},
		{
			name:   "the course's solution",
			files:  handout(texts{"solution/main.go": work, "solution/solution_test.go": string(courseTests)}),
			reason: "solution is taken for the course's own",
		},
		{
			name:   "huge Go",
			files:  texts{"main.go": work + strings.Repeat("//\n", maxGoBytes)},
			reason: "is 4 MiB of Go",
		},
		{
			name:   "starter and a script",
			files:  handout(texts{"starter/leader.py": "x"}),
			reason: "leader.py" + notAProgram,
		},
		{name: "lone copy in Python", files: texts{"main.py": "x", "assign (1).py": python}, reason: "is not read"},
		{name: "two copies", files: texts{"main-1.go": work, "main copy 2.go": otherWork}, reason: "two versions"},
		{name: "go run", files: texts{"main.go": work, "run": "#!/bin/sh\nexec go run *.go"}, reason: "go command"},
		{name: "go build", files: texts{"a/main.go": work, "run": "cd a && go build && ./a"}, reason: "go command"},
		{name: "starter and a rar", files: handout(texts{"work.rar": "x"}), reason: "work.rar is a kind of archive"},
		{
			name:   "starter and half a zip",
			files:  handout(texts{"a.zip": packed[:50]}),
			reason: "a.zip cannot be unpacked: it is damaged",
		},
		{name: "escaping path", files: texts{"main.go": work, "../x": ""}, reason: "not allowed"},
		{
			name:   "one name twice",
			files:  texts{"main.go": work, "./main.go": otherWork},
			reason: "two files called main.go",
		},
		{name: "file and folder", files: texts{"run": "", "run/a": ""}, reason: "both a file and a folder"},
		{
			name:   "deep archives",
			files:  texts{"a.zip": zipped(texts{"b.zip": zipped(texts{"c.zip": packed})})},
			reason: "the limit is 3 archives",
		},
		{
			name:   "deep folders",
			files:  texts{strings.Repeat("a/", 21) + "main.go": work},
			reason: "the limit is 20 folders",
		},
		{name: "many files", files: many, reason: "is 2000 source files"},
		{name: "escape codes", files: texts{"\x1b[2J\n.py": ""}, reason: `\x1b[2J\n.py`},
	} {
		t.Run(c.name, func(t *testing.T) { checkNoProgram(t, writeArchive(t, zipped(c.files)), c.reason) })
	}
}

// A mistyped path is not the student's fault.
func TestNoSuchPath(t *testing.T) {
	_, err := Read("nowhere")
	if _, ok := errors.AsType[*NoProgram](err); ok || !strings.Contains(fmt.Sprint(err), "nowhere") {
		t.Errorf("got %v", err)
	}
}

// A large file matters only if the program needs it.
func TestLargeFile(t *testing.T) {
	dir := writeFolder(t, texts{"main.go": work, "film": ""})
	if err := os.Truncate(dir+"/film", maxBytes+1); err != nil {
		t.Fatal(err)
	}
	mustRead(t, dir)

	if err := os.Rename(dir+"/film", dir+"/z.go"); err != nil {
		t.Fatal(err)
	}
	checkNoProgram(t, dir, "is 64 MiB of source files")

	binary := strings.Repeat("\x00\r\n", smallFile)
	if s := mustRead(t, writeArchive(t, zipped(texts{"run": binary}))); string(s.Files["run"]) != binary {
		t.Error("a large binary has changed")
	}
}

func TestFiles(t *testing.T) {
	files := texts{"main.go": work, ExamplesFile: "mine"}
	for name := range strings.FieldsSeq("part/part.go go.mod main_test.go notes.txt .git/x.go _old.go") {
		files[name] = ""
	}
	s := mustRead(t, writeFolder(t, files))
	checkNames(t, s.Files.Names(), "go.mod main.go part/part.go")
	if string(s.Examples) != "mine" {
		t.Errorf("examples: %q", s.Examples)
	}

	files["run"] = ""
	s = mustRead(t, writeFolder(t, files))
	checkNames(t, s.Files.Names(), "_old.go go.mod main.go main_test.go notes.txt part/part.go run")
}

func TestNormalize(t *testing.T) {
	for given, want := range map[string]string{
		"\ufeffa\r\nb\n":            "a\nb\n",
		"\xff\xfea\x00\r\x00\n\x00": "a\n",
		"Latin-1: \xdc\r\n":         "Latin-1: \xdc\n",
		"\x7fELF\x00\r\n":           "\x7fELF\x00\r\n",
	} {
		if got := string(normalize([]byte(given))); got != want {
			t.Errorf("%q: got %q, want %q", given, got, want)
		}
	}
}

// Any upload gives a program with safe paths, or a reason that can be printed.
func FuzzRead(f *testing.F) {
	f.Add("a/main.go", "a/b.go", work)
	f.Add("run", `a\..\..\b`, "")
	f.Add("a.zip", "cmd/go.mod", zipped(texts{"decode.go": decoder}))

	f.Fuzz(func(t *testing.T, first, second, content string) {
		s, err := Read(writeArchive(t, zipped(texts{first: content, second: content})))
		if none, ok := errors.AsType[*NoProgram](err); ok && text.EscapeLine(none.Reason) == none.Reason {
			return
		}
		if err != nil {
			t.Fatalf("%q", err)
		}

		for name := range s.Files {
			if !fs.ValidPath(name) {
				t.Errorf("the path %q is not safe", name)
			}
		}
	})
}

func TestSourceLine(t *testing.T) {
	s := &Submission{Files: Files{"a.py": []byte("one\n\n three\nfour")}}

	for number, want := range map[int]string{-1: "", 0: "", 1: "one", 2: "", 3: " three", 4: "four", 5: ""} {
		var got []byte
		allocations := testing.AllocsPerRun(10, func() {
			got = s.SourceLine(text.Place{File: "a.py", Line: number})
		})
		if string(got) != want || allocations > 0 {
			t.Errorf("line %d: got %q with %v allocations, want %q with none", number, got, allocations, want)
		}
	}
}

func TestHugeFileIsNotConverted(t *testing.T) {
	for size, want := range map[int]string{maxSource: "€", maxSource + 1: "\x80"} {
		if got := toUTF8([]byte(strings.Repeat("\x80", size))); string(got) != strings.Repeat(want, size) {
			t.Errorf("%d bytes become %d", size, len(got))
		}
	}
}

// A program with a run script gets every other file, whatever its name is.
func TestSystemFilesAreLeftOut(t *testing.T) {
	files := texts{
		"run": "#!/bin/sh\n", ".env": "", "my-desktop.ini": "",
		"._run": "", ".DS_Store": "", "desktop.ini": "", "data/Thumbs.db": "", ".nfs0001": "",
	}
	for _, upload := range []string{writeFolder(t, files), writeArchive(t, zipped(files))} {
		checkNames(t, mustRead(t, upload).Files.Names(), ".env my-desktop.ini run")
	}
}

func TestScratchFileIsLeftOut(t *testing.T) {
	for l := range Other {
		extension := path.Ext(l.MainFile())
		scratch, own := "tempCodeRunnerFile"+extension, "tempCodeRunnerFile2"+extension
		files := texts{l.MainFile(): work, scratch: "n / m", "util/" + scratch: "n / m", own: assignor}

		for _, upload := range []string{writeFolder(t, files), writeArchive(t, zipped(files))} {
			checkNames(t, mustRead(t, upload).Files.Names(), l.MainFile()+" "+own)
		}
	}
}
