package command

import (
	"fmt"
	"path/filepath"
	"strings"

	"muster/grader/internal/cli"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A workKind is a kind of file that holds a person's work.
type workKind string

const (
	noWork        workKind = ""
	sourceFile    workKind = "a source file"
	uploadFile    workKind = "an upload"
	featureFile   workKind = "a feature file"
	gradebookFile workKind = "a gradebook"
)

// kindOfWork returns the kind of a file, judging by its extension alone.
func kindOfWork(name string) workKind {
	switch strings.ToLower(filepath.Ext(name)) {
	case ".feature":
		return featureFile
	case ".csv", ".tsv", ".xls", ".xlsx", ".ods":
		return gradebookFile
	}

	switch {
	case submission.HasSourceExtension(name):
		return sourceFile
	case submission.HasArchiveExtension(name):
		return uploadFile
	}
	return noWork
}

// checkOutputName returns an error if name, the value of a flag for an output, is named like a
// person's work. example is a suitable name. A command must call it before it writes anything.
//
// A flag whose value is forgotten takes the next word, so "grade --html ann.zip" would replace the
// upload that it was meant to grade. It does not matter whether the file exists, since a command that
// works once must also work when it is repeated.
func checkOutputName(in text.Invocation, flag, name, example string) error {
	kind := kindOfWork(name)
	if kind == noWork {
		return nil
	}

	// With --untrusted, only the flag is shown, since pasting a whole ARGS would drop that protection.
	usage := "--" + flag + " " + example
	if in.Make && !in.Untrusted {
		usage = `ARGS="` + usage + `"`
	}

	const format = "--%s needs the name of a file to write, but %s is named like %s. " +
		"Nothing was written. Put another name right after the flag, as in this example"
	return cli.WithCommand(fmt.Errorf(format, flag, text.EscapeLine(name), kind), usage)
}
