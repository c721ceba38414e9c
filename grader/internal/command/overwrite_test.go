package command

import (
	"strings"
	"testing"
)

func TestKindOfWork(t *testing.T) {
	for want, names := range map[workKind]string{
		sourceFile:    "a.go work/a.py a.js a.mjs a.cjs A.java A.PY a.ipynb a.rs",
		uploadFile:    "ann.zip ANN.ZIP ann.tar ann.tar.gz ann.tgz ann.rar ann.7z",
		featureFile:   "examples.feature",
		gradebookFile: "grades.csv Grades.CSV grades.xlsx",
		noWork:        "a.json a.xml a.html a.txt ann.zip.json a.py.html a.go/page run zip - /dev/stdout",
	} {
		for name := range strings.FieldsSeq(names) {
			if got := kindOfWork(name); got != want {
				t.Errorf("%s: got %q, want %q", name, got, want)
			}
		}
	}
}
