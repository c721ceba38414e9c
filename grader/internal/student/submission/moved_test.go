package submission

import (
	"path"
	"testing"

	"muster/grader/internal/kafka/group"
)

// inPackage returns the files of a Java program as an IDE leaves them after a move to org.example.
func inPackage(files texts) texts {
	moved := texts{}
	for name, content := range files {
		if path.Ext(name) == ".java" {
			content = "package org.example;\n\n" + content
		}
		moved[name] = content
	}
	return in("src/main/java/org/example", moved)
}

func TestPackageLineIsNoWork(t *testing.T) {
	starter := texts{}
	for name, content := range Java.NewFolder() {
		starter[name] = string(content)
	}

	s := mustRead(t, writeFolder(t, inPackage(starter)))
	checkNames(t, s.OwnFiles().Names(), "")
	checkNames(t, s.overridden.Names(), "")
	if left := s.PlaceholderLeft(group.Decode); left.IsKnown() {
		t.Errorf("%v counts as edited", left)
	}
}

func TestMovedReplayStaysOnlyIfItMayBeNeeded(t *testing.T) {
	for _, c := range []struct {
		changes texts
		stays   bool
	}{
		{changes: texts{"Helper.java": "class Helper { Replay replay; }"}, stays: true},
		{changes: texts{"Replay.java": "class Replay {}\nclass Helper {}"}, stays: true},
		{changes: texts{"Helper.java": "class Helper { int Replayed; } // Use Replay."}},
		{changes: texts{"Replay.java": "class Replay { // This class lacks a bracket."}},
	} {
		s := mustRead(t, writeFolder(t, inPackage(merged(finished(Java), c.changes))))
		if _, stays := s.Files["org/example/Replay.java"]; stays != c.stays {
			t.Errorf("with %q, Replay.java stays: %v", c.changes, stays)
		}
	}
}

func TestGradersCopiesJoinThePackage(t *testing.T) {
	files := merged(finished(Java), texts{"Json.java": "// " + stamp + "\nint myTest;"})
	delete(files, "Main.java")
	s := mustRead(t, writeFolder(t, inPackage(files)))

	for _, file := range []string{"Main.java", "Json.java"} {
		want := "package org.example; " + string(Java.Starter()[file])
		if got := string(s.Files["org/example/"+file]); got != want {
			t.Errorf("%s is %.80q", file, got)
		}
	}
	checkNames(t, s.overridden.Names(), "org/example/Json.java")
}

func TestPackageOfAStampedFileOrInACommentIsNone(t *testing.T) {
	s := mustRead(t, writeFolder(t, texts{
		"Assign.java": "/*\npackage edu;\n*/\nclass Assign {}", "Main.java": "package kafka;\n// " + stamp,
	}))
	if got := JavaPackage(s.Files["Main.java"]); got != "" {
		t.Errorf("Main.java is in package %s", got)
	}
}

// The decoder may be in any other package, where a stub would hide it.
func TestMovedMainFileGetsNoStubs(t *testing.T) {
	files := finished(Java)
	files["codec/Decode.java"] = files["Decode.java"]
	delete(files, "Decode.java")
	checkNames(t, mustRead(t, writeFolder(t, inPackage(files))).Added, "")
}

func TestExamplesOfAMovedProgram(t *testing.T) {
	program := inPackage(finished(Java))
	delete(program, "src/main/java/org/example/"+ExamplesFile)

	for _, dir := range []string{".", "src/main/java", "src/main/java/org/example"} {
		s := mustRead(t, writeFolder(t, merged(program, in(dir, texts{ExamplesFile: "mine\r\n"}))))
		if got := string(s.Examples); got != "mine\n" {
			t.Errorf("in %s: got %q", dir, got)
		}
	}
}
