package submission

import (
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/archive"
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
	files[l.MainFile()] = gradertest.WithoutStamp(files[l.MainFile()]) + "\nolder\n"
	return files
}

// checkPrograms checks the folders of an upload's programs, and their order, however it is packed.
func checkPrograms(t *testing.T, files texts, want string) {
	t.Helper()
	for _, top := range []string{writeFolder(t, files), writeArchive(t, zipped(files))} {
		var dirs []string
		for _, program := range mustOpen(t, top).Programs {
			dirs = append(dirs, path.Join(".", strings.TrimPrefix(program.Dir, top)))
		}
		checkNames(t, dirs, want)
	}
}

func TestOrderOfPrograms(t *testing.T) {
	version := func(dir string) texts { return texts{path.Join(dir, "main.go"): work + "// " + dir} }
	files := merged(version("."), version("a/b/deep"), version("b"), version("old/starter"), version("starter-go"))
	files["a.zip"] = zipped(merged(version("starter"), version("mine")))

	checkPrograms(t, files, "starter-go old/starter a.zip/starter . b a/b/deep a.zip/mine")
}

func TestLooseCopyStandsForAPackedOne(t *testing.T) {
	files := texts{"a/main.go": otherWork, "b/main.go": work, "c.zip": zipped(texts{"starter/main.go": work})}
	checkPrograms(t, files, "b a")
}

func TestPackedProgramIsNamedByItsArchive(t *testing.T) {
	inner := texts{"c/d.zip": zipped(texts{"e/main.go": otherWork})}
	t.Chdir(writeFolder(t, texts{"a/main.go": work, "a/b.zip": zipped(inner)}))

	u := mustOpen(t, ".")
	checkNames(t, []string{u.Programs[0].OnDisk(), u.Programs[1].OnDisk()}, "a a/b.zip")
}

func TestWhatIsNoSecondProgram(t *testing.T) {
	for l := range Other {
		dir, other := l.StarterFolder(), (l+1)%Other

		for name, beside := range map[string]texts{
			"samples of editors": {
				"main.py": "print(1)", "main.go": "package main\nfunc main() {}", "src/Main.java": "class Main {}",
			},
			"an unused starter":   in(other.StarterFolder(), reformatted(other)),
			"a sample in starter": handout(texts{"starter/main.py": "print(1)", "starter/notes.c": ""}),
			"a hidden folder":     in(".history", halfFinished(l, nil)),
			"the grader's source": {"tools.zip": zipped(texts{
				"main.go": work, "e2e/a": "", "languages/python/a": "", "languages/languages.go": "",
			})},
			"an environment":      {"pyvenv.cfg": ""},
			"an unrelated script": {"kafka/run": "docker compose up"},
		} {
			t.Run(fmt.Sprint(l, " and ", name), func(t *testing.T) {
				checkPrograms(t, in("grader", merged(in(dir, finished(l)), beside)), "grader/"+dir)
			})
		}
	}
}

func TestOnlyAnImportedFolderIsAPackage(t *testing.T) {
	for l, imports := range map[Language]string{
		Python:     "from k.assign import *",
		JavaScript: `module.exports = require("./k/assign");`,
	} {
		_, file := l.Function(group.Assign)
		checkPrograms(t, halfFinished(l, texts{
			file: imports, "k/" + file: code(l, group.Assign, "New"), "old/" + file: code(l, group.Assign, "Old"),
		}), ". old")
	}
}

func TestEditedMainFileMayImportTheWork(t *testing.T) {
	main := gradertest.WithoutStamp(string(Python.Starter()["main.py"]))
	main = strings.ReplaceAll(main, "import assign", "from k import assign")
	checkPrograms(t, merged(reformatted(Python), texts{"main.py": main, "k/assign.py": python}), ". k")
}

func TestImportMayReplaceAStub(t *testing.T) {
	for l, imports := range map[Language]string{
		Python:     "from k.mine import *",
		JavaScript: `module.exports = require("./k/mine");`,
	} {
		_, file := l.Function(group.Assign)
		files := texts{
			file: string(l.Starter()[file]) + imports, "k/mine" + path.Ext(file): code(l, group.Assign, "New"),
		}
		checkPrograms(t, merged(in("a", files), in("b", halfFinished(l, nil))), "a b")
	}
}

func TestStubMayReplaceAnImport(t *testing.T) {
	stub := "from k.assign import *\n" + string(Python.Starter()["assign.py"])
	checkPrograms(t, texts{"assign.py": stub, "k/assign.py": python}, ". k")
}

func TestScriptThatImportsTheWorkDoesNotStandForIt(t *testing.T) {
	checkPrograms(t, texts{"main.py": "from src.assign import *", "src/assign.py": python}, ". src")
}

// The program could import a solution, and submit would pack one.
func TestProgramGetsNoSolutionOfTheCourse(t *testing.T) {
	clone := texts{
		"grader/main.go": work, "solution/main.go": work, "solution/solution_test.go": "", "grader/e2e/a": "",
		"grader/languages/languages.go": "", "grader/languages/python/solution/assign.py": python,
	}
	for _, c := range []struct {
		own  texts
		want string
	}{
		{texts{"main.py": "op", "vendor/a.py": ""}, "main.py vendor/a.py"},
		{texts{"main.go": otherWork}, "main.go"},
	} {
		checkNames(t, mustRead(t, writeFolder(t, merged(clone, c.own))).Files.Names(), c.want)
	}
}

func TestFilesOfAnInnerProgramAreNotNeeded(t *testing.T) {
	backup := in("old", halfFinished(Python, texts{"assign.py": "import reader", "reader.py": ""}))
	mustRead(t, writeFolder(t, merged(finished(Python), texts{"reader-1.py": ""}, backup)))
}

// Without its main file, the backup would not be told from a package, and so be compiled.
func TestInnerJavaProgramKeepsItsIdenticalFiles(t *testing.T) {
	backup := in("backup", halfFinished(Java, texts{"util/Old.java": "package util;"}))
	s := mustRead(t, writeFolder(t, merged(finished(Java), backup)))
	if !s.IsInInnerProgram("backup/util/Old.java") {
		t.Errorf("the program has %v", s.Files.Names())
	}
}

func TestImportsOfAnInnerGoProgramDoNotCount(t *testing.T) {
	s := mustRead(t, writeFolder(t, texts{
		"go.mod":              "module m",
		"starter/main.go":     `package main; import "m/starter/a"; var op int`,
		"starter/a/a.go":      `package a; import "fmt"`,
		"starter/old/main.go": `package main; import "m/wire"`,
	}))
	checkNames(t, append(s.GoImports(), path.Base(s.Dir)), "fmt m/starter/a starter")
}

func TestProgramsThatDifferInOneNameAreTwo(t *testing.T) {
	const assignor = "def assign_range(a, b): return %s(b)"
	files := texts{"a/assign.py": fmt.Sprintf(assignor, "list"), "b/assign.py": fmt.Sprintf(assignor, "set")}
	checkPrograms(t, files, "a b")
}

func TestHugeArchiveDoesNotSpoilTheNext(t *testing.T) {
	const depth = maxDepth / 2
	huge := texts{}
	for i := range archive.MaxEntries / depth {
		huge[fmt.Sprint(i, strings.Repeat("/a", depth+1))] = ""
	}
	checkPrograms(t, texts{"data.zip": zipped(huge), "a/work.zip": zipped(finished(Go))}, "a/work.zip")
}

func TestInnerJavaProgramDoesNotTakeOver(t *testing.T) {
	s := mustRead(t, writeFolder(t, texts{
		"Assign.java": code(Java, group.Assign, "Assign"), "old/app/Main.java": "package app; // op",
	}))
	if !s.UsesStarter() {
		t.Errorf("the program starts in %s", s.MainPackage)
	}
}

func TestSearchForProgramsEnds(t *testing.T) {
	different, identical := texts{}, texts{}
	for i := range 300 {
		name := fmt.Sprintf("%03d/main.go", i)
		different[name], identical[name] = work+"// "+name, work
	}

	for want, files := range map[string]texts{"8 and 292": different, "1 and 44": identical} {
		u := mustOpen(t, writeArchive(t, zipped(files)))
		if got := fmt.Sprint(len(u.Programs), " and ", len(u.Untried)); got != want {
			t.Errorf("to be tried, and only named: got %s, want %s", got, want)
		}
	}
}

// Each folder may use the whole limit on bytes, but not all of them together.
func TestSearchEndsAfterSoManyBytes(t *testing.T) {
	const size = maxBytes * 3 / 4
	top := writeFolder(t, texts{"a/run": "a", "b/run": "b", "c/run": "c", "d/run": "d"})
	for _, dir := range []string{"a", "b", "c"} {
		if err := os.Truncate(path.Join(top, dir, "run"), size); err != nil {
			t.Fatal(err)
		}
	}

	u := mustOpen(t, top)
	checkNames(t, u.Untried, path.Join(top, "d"))
	for _, program := range u.Programs {
		if program.Err != nil {
			t.Errorf("%s: %v", program.Dir, program.Err)
		}
	}
}

// Grading an unrelated program instead would put 0 points into the gradebook.
func TestSearchThatEndsBeforeTheWorkGivesNoScore(t *testing.T) {
	files := in("work", finished(Python))
	for i := range maxExamined {
		files[fmt.Sprintf("%03d/main.py", i)] = "print(1)"
	}
	checkNoProgram(t, writeArchive(t, zipped(files)), "upload/work. The limit is 256 folders with code")
}

func TestHomeTakesTheWorkThatWasSavedLast(t *testing.T) {
	t.Chdir(writeFolder(t, merged(
		in("starter", finished(Go)), in("starter-python", finished(Python)), in("starter-java", reformatted(Java)),
		in("mine", finished(JavaScript)), in("copy", finished(Go)),
	)))
	checkNames(t, WorkBesideStarters(), "mine")

	for i, save := range []struct{ file, want string }{
		{"starter/assign.go", "starter starter-python"},
		{"starter-python/decode.py", "starter-python starter"},
		{"starter/main.go", "starter-python starter"}, // An update of the handout rewrites this file.
		{"starter-java/Assign.java", "starter-python starter"},
		{"mine/assign.js", "starter-python starter"},
	} {
		if err := os.Chtimes(save.file, time.Time{}, time.Now().Add(time.Duration(i+1)*time.Hour)); err != nil {
			t.Fatal(err)
		}
		dir, others, _ := FindFolder("")
		checkNames(t, append([]string{dir}, others...), save.want)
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
			checkPrograms(t, files, "starter starter-python")
		})
	}
}

func TestBinaryMayBeAProgram(t *testing.T) {
	files := merged(in("starter", finished(Go)), texts{"mine/run": "java -jar a.jar", "mine/a.jar": "PK\x00"})
	checkPrograms(t, files, "starter mine")
}

func TestUnusedStarterDoesNotCompeteWithOtherFolders(t *testing.T) {
	for l := range Other {
		top := writeFolder(t, merged(in(l.StarterFolder(), reformatted(l)), in("mine", finished(l))))
		if got := describeFirst(t, top); got != "Graded the program in "+top+"/mine." {
			t.Errorf("got %s", got)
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

func TestCommentDoesNotDecideWhatIsTried(t *testing.T) {
	for l, comments := range map[Language][]string{
		Python:     {"import struct  # see final\n", "\"\"\"\nfrom final, but shorter\n\"\"\"\n"},
		JavaScript: {"// require('./final/decode');\n", "/*\nimport it from final\n*/\n"},
	} {
		_, decoder := l.Function(group.Decode)
		_, assignor := l.Function(group.Assign)
		for _, comment := range comments {
			files := halfFinished(l, texts{"final/" + assignor: code(l, group.Assign, "")})
			files[decoder] = comment + files[decoder]
			checkPrograms(t, files, ". final")
		}
	}

	checkPrograms(t, merged(in("mine", finished(Go)), texts{
		"a/main.py": "print(1)  # a no-op", "b/main.go": "package main // no-op\nfunc main() {}",
		"c/run": "# Start Kafka to try assign_range.\ndocker compose up",
	}), "mine")
}

func TestCompleteProgramWinsATieWithASingleFile(t *testing.T) {
	for l := range Other {
		_, file := l.Function(group.Assign)
		for _, suffix := range []string{"", " (1)", "-1"} {
			name := strings.Replace(file, ".", suffix+".", 1)
			corrected := code(l, group.Assign, "Assign") + "\n"
			t.Chdir(writeFolder(t, texts{name: corrected, ZipFile: zipped(in("program", finished(l)))}))

			u := mustOpen(t, ".")
			first, packed := u.Programs[0], u.Programs[len(u.Programs)-1]
			if first != packed && !packed.WinsTie(first) || first.WinsTie(packed) {
				t.Errorf("%s wins the tie", name)
			}
			others, _ := u.OtherVersions(packed, lessonOps)
			checkNames(t, others, name)
		}
	}
}

func TestImportedProgramIsOwnCode(t *testing.T) {
	for l, imports := range map[Language]string{
		Go:         "package main\nimport \"m/lib\"\n",
		Python:     "from lib.assign import *",
		JavaScript: `module.exports = require("./lib/assign");`,
		Java:       "class Assign extends lib.Assign {}",
	} {
		_, file := l.Function(group.Assign)
		inner := texts{l.MainFile(): string(l.Starter()[l.MainFile()]), file: code(l, group.Assign, "Assign")}
		s := Submission{Language: l, MainPackage: ".", Files: Files{}}
		for name, content := range merged(texts{file: imports}, in("lib", inner), in("backup", inner)) {
			s.Files[name] = []byte(content)
		}
		s.findOrigins()
		checkNames(t, s.OwnFiles().Names(), file+" lib/"+file)
	}
}

func TestWhatIsUnusableWork(t *testing.T) {
	const requests = `request["op"], request["memberId"]`

	begun := in("starter", halfFinished(Go, nil))
	for name, content := range map[string]string{
		"hw2.rar": "Rar!", "hw2.zip": "cut off", "work.ipynb": "{}", "assign-1.py": python, "hw2.py": python,
		"starter/assign (1).go": assignor, "src/main.rs": requests, "main-1.py": requests,
	} {
		err := mustOpen(t, writeFolder(t, merged(begun, texts{name: content}))).WhyUnusable(true)
		if !strings.Contains(fmt.Sprint(err), name) {
			t.Errorf("%s: got %v", name, err)
		}
	}

	for name, content := range map[string]string{
		"hw1/calc.c": "char op;", "starter/wire/wire.go": "package wire; var userData int",
		"starter/decode (1).go": begun["starter/decode.go"], "starter/assign.go~": assignor,
		"assign (1).py": string(Python.Starter()["assign.py"]), "main-1.py": string(Python.Starter()["main.py"]),
		"tests/try.py": "print(assign_range([], []))", "tests/test_it.py": requests, "test/it.test.js": requests,
		"golden/golden_test.go": requests, "test/LeaderTest.java": requests,
		"hw1/app.js": "const userData = {};", "hw1/app.ts": "const userData = {};", "hw1/calc.rb": `json["op"]`,
	} {
		if err := mustOpen(t, writeFolder(t, merged(begun, texts{name: content}))).WhyUnusable(true); err != nil {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

func TestNewestProgramOfAStarterFolder(t *testing.T) {
	t.Chdir(writeFolder(t, in("starter", halfFinished(Python, texts{"final/assign.py": python}))))

	for i, file := range []string{"starter/final/assign.py", "starter/decode.py"} {
		if err := os.Chtimes(file, time.Time{}, time.Now().Add(time.Duration(i+1)*time.Hour)); err != nil {
			t.Fatal(err)
		}
		u := mustOpen(t, "starter")
		if got := slices.MaxFunc(u.Programs, u.CompareDates).Dir; got != path.Dir(file) {
			t.Errorf("after %s: got %s", file, got)
		}
	}
}

// A student keeps the comments with which the course began.
func TestStarterWithOtherCommentsIsUntouched(t *testing.T) {
	code := JavaScript.WithoutComments(JavaScript.Starter()["assign.js"])
	s := starterWith(t, JavaScript, texts{"assign.js": "// An older comment.\n" + string(code)})
	if !s.IsUntouched() {
		t.Error("the starter counts as touched")
	}
	checkNames(t, s.OwnFiles().Names(), "")
}
