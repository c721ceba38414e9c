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
	if left := s.PlaceholderLeft(group.Decode); left.IsKnown() {
		t.Errorf("%v counts as edited", left)
	}
}

func TestMovedReplayStaysOnlyIfItIsUsed(t *testing.T) {
	for helper, want := range map[string]bool{
		"class Helper { Replay replay; }": true,
		"class Helper {} // Use Replay.":  false,
		"class Helper { int Replayed; }":  false,
	} {
		s := mustRead(t, writeFolder(t, inPackage(merged(finished(Java), texts{"Helper.java": helper}))))
		if _, got := s.Files["org/example/Replay.java"]; got != want {
			t.Errorf("beside %q, Replay.java stays: %v", helper, got)
		}
	}
}
