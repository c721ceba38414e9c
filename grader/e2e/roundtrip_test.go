//go:build nightly && linux

package e2e

import (
	"encoding/csv"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

type tree = gradertest.Tree

// correctPrograms returns what correct students have in their handouts, by name: the samples, the
// solutions, and programs in shapes that a grader easily gets wrong. All work is in the folder mine.
func correctPrograms(t *testing.T) map[string]tree {
	read := func(dir string) tree { return below("mine", gradertest.ReadTree(t, dir)) }
	solution := func(l submission.Language, more tree) tree {
		files := tree{}
		for name, content := range l.Starter() {
			files["mine/"+name] = string(content)
		}
		maps.Copy(files, read("../languages/"+strings.ToLower(l.String())+"/solution"))
		for name, content := range more {
			files[name] += content
		}
		return files
	}
	edited := func(code string, more tree) tree {
		edits := []gradertest.Edit{gradertest.ImportInAssign("fmt"), gradertest.After(gradertest.AssignBegins, code)}
		files := read(gradertest.Solution(t, edits...))
		maps.Copy(files, more)
		return files
	}

	libraries := tree{}
	for i := range 2500 {
		libraries[fmt.Sprintf("mine/node_modules/p%d/index.js", i)] = ""
	}

	inPackages := tree{"mine/src/edu/util/Helper.java": "package edu.util;\npublic class Helper {}\n"}
	usesHelper := tree{"mine/Assign.java": "class U extends edu.util.Helper {}"}
	for name, content := range solution(submission.Java, usesHelper) {
		inPackages["mine/src/edu/app/"+filepath.Base(name)] = "package edu.app;\n" + content
	}

	programs := map[string]tree{
		"go-no-newline":     edited(`fmt.Printf("members: %v", members)`, nil),
		"go-prints-much":    edited(`for range members { fmt.Println(members) }`, nil),
		"go-own-package":    edited("fmt.Print()", usesPackage("mine/wire")),
		"go-package-beside": edited("fmt.Print()", usesPackage("wire")),
		"go-log-file":       edited(`fmt.Print()`, tree{"mine/log.go": goLogFile}),

		"java-packages":    inPackages,
		"java-old-version": solution(submission.Java, tree{"mine/old/Assign.java": "class Assign { broken }"}),
		"java-latin-1":     solution(submission.Java, tree{"mine/Assign.java": "// J\xfcrgen\n"}),
		"java-log-file":    solution(submission.Java, nil),
		"python-log-file":  solution(submission.Python, tree{"mine/assign.py": pythonLogFile}),
		"js-node-modules":  solution(submission.JavaScript, libraries),
		"js-log-file":      solution(submission.JavaScript, tree{"mine/assign.js": jsLogFile}),
	}
	programs["java-log-file"]["mine/Assign.java"] = strings.Replace(
		programs["java-log-file"]["mine/Assign.java"], "class Assign {", "class Assign {"+javaLogFile, 1)

	programs["python-hidden-folder"] = below(".work", gradertest.ReadTree(t, "../languages/python/solution"))

	for _, s := range samples(t) {
		if s.isCorrect() && !s.isClumsy() && s.compiler() != "rustc" { // which is mostly installed in a home
			programs[s.name] = read("testdata/submissions/" + s.name)
		}
	}
	return programs
}

func usesPackage(dir string) tree {
	return tree{
		dir + "/wire.go": "package wire\n\nconst Null = -1\n",
		"mine/use.go":    "package main\n\nimport \"exercise/" + dir + "\"\n\nvar _ = wire.Null\n",
	}
}

// Each of these writes files in the usual ways of its language, and crashes if that fails.
const (
	goLogFile = `package main
import "os"
func init() {
	if _, err := os.CreateTemp("", ""); err != nil || os.WriteFile("log.txt", nil, 0o644) != nil {
		panic("cannot write")
	}
}`
	javaLogFile = `
static {
	try {
		new java.util.logging.FileHandler("debug.log");
		java.nio.file.Files.createTempFile("a", "b");
	} catch (java.io.IOException e) { throw new RuntimeException(e); }
}`
	pythonLogFile = `
import logging, os, pathlib, shutil, tempfile
logging.basicConfig(filename="debug.log")
shutil.copy2("debug.log", os.path.join(os.path.dirname(__file__), "copy.log"))
(pathlib.Path.home() / "x").touch()
tempfile.TemporaryFile()
`
	jsLogFile = `
require("fs").appendFileSync(__dirname + "/debug.log", "x");
require("fs").mkdtempSync(require("os").tmpdir() + "/x");
`
)

func below(dir string, files tree) tree {
	moved := tree{}
	for name, content := range files {
		moved[dir+"/"+name] = content
	}
	return moved
}

// TestRoundTrip takes each correct program through the handout, each level of the sandbox and each
// shape of export. It has all points everywhere.
func TestRoundTrip(t *testing.T) {
	grader := gradertest.Install(t, gradertest.Shipped())
	clones, zips := map[string]tree{}, map[string]string{}

	for name, work := range correctPrograms(t) {
		clone := below("starter", gradertest.ReadTree(t, filepath.Join(gradertest.Root(), "starter")))
		clone["go.mod"] = "module exercise\n\ngo 1.27.0\n"
		maps.Copy(clone, work)
		dir := clone.Write(t, t.TempDir())

		// The contract says to name the folder above if there is work outside one's own.
		submit := exec.Command(grader, "submit", "--allow-scripts="+fmt.Sprint(hasScript(clone)), "mine")
		if name == "go-package-beside" || name == "python-hidden-folder" {
			submit.Args[len(submit.Args)-1] = "."
		}
		submit.Dir = dir
		if out, err := submit.CombinedOutput(); err != nil || !strings.Contains(string(out), "100 of 100") {
			t.Fatalf("%s, at home: %v\n%s", name, err, out)
		}
		clones[name] = gradertest.ReadTree(t, dir)
		zips[name] = clones[name][submission.ZipFile]
	}

	for level := range sandbox.Full + 1 {
		t.Run(level.String(), func(t *testing.T) { gradeAt(t, level, zips) })
	}
	for shape, export := range exports(t, clones, zips) {
		t.Run(shape, func(t *testing.T) { gradeClass(t, grader, export, len(zips)) })
	}
}

func hasScript(clone tree) bool { return clone["mine/run"] != "" }

func gradeAt(t *testing.T, level sandbox.Level, zips map[string]string) {
	s := settings()
	s.Mode = grading.Final
	s.Limits.Sandbox = must(sandbox.At(level))

	for name, packed := range zips {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			file := tree{"work.zip": packed}.Write(t, t.TempDir()) + "/work.zip"
			if r := gradeWith(t, file, must(shipped()), s); r.Points != 100 {
				t.Errorf("%d points. %s %s", r.Points, r.Next, r.Build.Output)
			}
		})
	}
}

// exports returns the class as each platform would export it. Some students hand in the zip file
// of grader submit, and some all that they have.
func exports(t *testing.T, clones map[string]tree, zips map[string]string) map[string]tree {
	canvas, moodle, flat, gradescope, folders := tree{}, tree{}, tree{}, tree{}, tree{}
	id := 100
	for name, clone := range clones {
		id++
		canvas[fmt.Sprintf("student_%d_1_submission.zip", id)] = zips[name]
		flat[fmt.Sprintf("%s_%d_assignsubmission_file_all.zip", name, id)] = clone.Zip(t)
		maps.Copy(moodle, below(fmt.Sprintf("%s_%d_assignsubmission_file", name, id), clone))
		maps.Copy(folders, below("kafka-leader-"+name, clone))

		gradescope[fmt.Sprintf("submission_%d/submission.zip", id)] = zips[name]
		gradescope["submission_metadata.yml"] += fmt.Sprintf(
			"submission_%d:\n  :submitters:\n  - :name: %s\n    :sid: '%[1]d'\n", id, name)
	}
	return map[string]tree{
		"Canvas": canvas, "Moodle": moodle, "Moodle without folders": flat, "Gradescope": gradescope, "clones": folders,
	}
}

func gradeClass(t *testing.T, grader string, export tree, students int) {
	class := exec.Command(grader, "class", "--allow-scripts", "export.zip")
	class.Dir = tree{"export.zip": export.Zip(t)}.Write(t, t.TempDir())
	if out, err := class.CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}

	file := must(os.Open(class.Dir + "/results/class.csv"))
	defer file.Close()
	rows := must(csv.NewReader(file).ReadAll())[1:]
	for _, row := range rows {
		if row[1] != "pass" || row[4] != "100" {
			t.Errorf("got %q", row)
		}
	}
	if len(rows) != students {
		t.Errorf("%d of %d students have a row", len(rows), students)
	}
}
