package submission

import (
	"path"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
)

func TestIdenticalCopyIsNotCompiled(t *testing.T) {
	inGo := merged(finished(Go), texts{
		"helpers.go":      "package main\n\nfunc share() {}",
		"wire/wire.go":    "package wire",
		"v2/wire/wire.go": "package wire",
	})
	inJava := texts{
		"src/app/Main.java":    "package app;\nclass Main {}",
		"src/app/Assign.java":  "package app;\n" + code(Java, group.Assign, "Assign"),
		"src/util/Helper.java": "package util;\npublic class Helper {}",
	}

	for _, c := range []struct {
		files            texts
		original, copied string
	}{
		{files: inGo, original: "assign.go", copied: "assign - Kopie.go"},
		{files: inGo, original: "main.go", copied: "a.go"},
		{files: inGo, original: "helpers.go", copied: "Copy of helpers.go"},
		{files: inGo, original: "helpers.go", copied: "h_js.go"},
		{files: inGo, original: "assign.go", copied: "wire/assign.go"},
		{files: inGo, original: "wire/wire.go", copied: "wire/wire_old.go"},
		{files: inGo, original: "wire/wire.go", copied: "wire.go"},
		{files: finished(Java), original: "Assign.java", copied: "Assign-LAPTOP-4K2J9QF.java"},
		{files: finished(Java), original: "Replay.java", copied: "Replay (1).java"},
		{files: inJava, original: "src/util/Helper.java", copied: "src/util/A.java"},
		{files: inJava, original: "src/util/Helper.java", copied: "src/Helper.java"},
		{files: inJava, original: "src/app/Assign.java", copied: "src/app copy/Assign.java"},
	} {
		want := mustRead(t, writeFolder(t, c.files))
		fromWindows := strings.ReplaceAll(c.files[c.original], "\n", "\r\n")
		got := mustRead(t, writeFolder(t, merged(c.files, texts{c.copied: fromWindows})))
		checkNames(t, got.Files.Names(), strings.Join(want.Files.Names(), " "))
	}
}

func TestIdenticalCopyIsNeitherAProgramNorAVersion(t *testing.T) {
	for l := range Other {
		_, file := l.Function(group.Assign)
		want := mustRead(t, writeFolder(t, finished(l))).OwnFiles().Fingerprint()

		_, decoder := l.Function(group.Decode)
		twoFiles := texts{file: finished(l)[file], decoder: finished(l)[decoder]}

		for name, copied := range map[string]texts{
			"a folder":  in("old", finished(l)),
			"within":    in("mine/old", finished(l)),
			"a zip":     {ZipFile: zipped(in("program", finished(l)))},
			"two files": in("old", twoFiles),
			"one file":  {"mine/x" + path.Ext(file): finished(l)[file]},
		} {
			t.Chdir(writeFolder(t, merged(in("mine", finished(l)), copied)))
			u, said := mustOpen(t, "."), describeFirst(t, ".")
			isSame := u.Programs[0].OwnFiles().Fingerprint() == want
			if len(u.Programs) != 1 || said != "Graded the program in mine." || !isSame {
				t.Errorf("%v, %s: %d programs. %s", l, name, len(u.Programs), said)
			}
		}
	}
}

// With the copy, the program would not compile.
func TestEditedCopyIsLeftOutAndNamed(t *testing.T) {
	for _, l := range []Language{Go, Java} {
		for original, content := range l.Starter() {
			copied := strings.Replace(original, ".", " (1).", 1)
			for _, content := range []string{string(content) + "// edited", ""} {
				s := mustRead(t, writeNearby(t, halfFinished(l, texts{copied: content})))
				if s.Files[copied] != nil || !strings.Contains(describeFirst(t, s.Dir), "and not "+s.Dir+"/"+copied) {
					t.Errorf("the program has %v. %s", s.Files.Names(), describeFirst(t, s.Dir))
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
			t.Errorf("the program has %v. %s", s.Files.Names(), describeFirst(t, s.Dir))
		}
	}
}

// Only the copy without the starter's file runs.
func TestCopyThatLacksAFileThatMattersIsAProgram(t *testing.T) {
	for _, c := range []struct {
		language             Language
		edited, code, absent string
	}{
		{Go, "assign.go", assignor + "func AssignSticky() {}", "strategies.go"},
		{JavaScript, "assign.js", "export function assignRange() {}", "package.json"},
	} {
		whole := merged(finished(c.language), texts{c.edited: c.code})
		files := merged(in("a", whole), in("b", whole))
		delete(files, "b/"+c.absent)
		checkPrograms(t, files, "a b")
	}
}
