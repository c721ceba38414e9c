package student

import (
	"strings"
	"testing"

	"muster/grader/internal/student/submission"
)

func TestJavaSources(t *testing.T) {
	for _, c := range []struct {
		name, mainPackage string
		files             map[string]string
		sources, folders  string
	}{
		{
			name: "packages that are used, wherever they lie", mainPackage: ".",
			files: map[string]string{
				"Main.java": "import edu.z.*;", "src/Z.java": "package edu.z; class Z extends a\n.A {}",
				"a/A.java": "package a;", "helpers/H.java": "import static b.B.*;", "lib/B.java": "package b;",
			},
			sources: "Main.java a/A.java lib/B.java src/Z.java", folders: ". ./helpers",
		},
		{
			name: "a backup to which an editor has added a package", mainPackage: ".",
			files:   map[string]string{"Main.java": "// This is not old.", "old/Assign.java": "package old;"},
			sources: "Main.java", folders: ".",
		},
		{
			name: "a package in an abandoned program", mainPackage: "app",
			files:   map[string]string{"app/Main.java": "package app;", "Main.java": "", "old/Assign.java": ""},
			sources: "app/Main.java", folders: ".",
		},
		{
			name: "backups of helpers", mainPackage: ".",
			files: map[string]string{
				"Main.java": "import util.A;", "util/A.java": "package util;", "backup/util/A.java": "package util;",
				"helpers/B.java": "", "backup/helpers/B.java": "",
			},
			sources: "Main.java util/A.java", folders: ". ./helpers ./backup/helpers",
		},
	} {
		s := submission.Submission{Language: submission.Java, MainPackage: c.mainPackage, Files: submission.Files{}}
		for name, content := range c.files {
			s.Files[name] = []byte(content)
		}

		sources, folders := (&Program{Submission: s}).javaSources()
		if strings.Join(sources, " ") != c.sources || strings.Join(folders, " ") != c.folders {
			t.Errorf("%s: compiles %v, with the source path %v", c.name, sources, folders)
		}
	}
}
