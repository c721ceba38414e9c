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
			name: "helpers, even if no code names them", mainPackage: "app",
			files: map[string]string{
				"app/Main.java": "package app;", "lib/A.java": "package größe;", "impl/Assign.java": "package impl;",
			},
			sources: "app/Main.java impl/Assign.java lib/A.java", folders: ".",
		},
		{
			name: "a version that is called, and a backup with a package", mainPackage: ".",
			files: map[string]string{
				"Assign.java":     "edu.impl.Assign.run(); // This is not old.",
				"src/Assign.java": "package edu.impl;",
				"old/Assign.java": "package old;",
			},
			sources: "Assign.java src/Assign.java", folders: ".",
		},
		{
			name: "a program in a package below the abandoned one", mainPackage: "kafka/v2",
			files: map[string]string{
				"kafka/Main.java": "package kafka;", "kafka/v2/Main.java": "package kafka.v2; import kafka.v2.io.*;",
				"kafka/v2/io/Main.java": "package kafka.v2.io;",
			},
			sources: "kafka/v2/Main.java kafka/v2/io/Main.java", folders: ".",
		},
		{
			name: "a package in an abandoned program", mainPackage: "app",
			files:   map[string]string{"app/Main.java": "package app;", "Main.java": "", "old/Assign.java": ""},
			sources: "app/Main.java", folders: ".",
		},
		{
			name: "a helper beside a stray copy of the main file", mainPackage: ".",
			files: map[string]string{
				"Main.java": "", "src/Main.java": string(submission.Java.Starter()["Main.java"]),
				"src/java/util/A.java": "package util;",
			},
			sources: "Main.java", folders: ". ./src/java",
		},
		{
			name: "backups of helpers", mainPackage: ".",
			files: map[string]string{
				"Main.java": "import util.A;", "util/A.java": "package util;", "backup/util/A.java": "package util;",
				"helpers/B.java": "",
			},
			sources: "Main.java util/A.java", folders: ". ./helpers",
		},
	} {
		files := submission.Files{}
		for name, content := range c.files {
			files[name] = []byte(content)
		}
		s := submission.New(submission.Java, files, c.mainPackage)

		sources, folders := (&Program{Submission: s}).javaSources()
		if strings.Join(sources, " ") != c.sources || strings.Join(folders, " ") != c.folders {
			t.Errorf("%s: compiles %v, with the source path %v", c.name, sources, folders)
		}
	}
}
