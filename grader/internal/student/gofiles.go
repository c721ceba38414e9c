package student

import (
	"fmt"
	"path"

	"muster/grader/internal/student/submission"
)

// This file has the code that the grader adds to a Go program. The names of the files in the main
// package sort last, so that compiler errors about the whole package name the student's files.

// stackSource limits the stack, which only the program itself can do.
const stackSource = `package main

import musterStackLimit "runtime/debug"

var _ = musterStackLimit.SetMaxStack(%d)
`

// outputFolder holds a package whose variable File is a duplicate of standard output, so that closing or
// replacing the original loses no answer. Go initialises the packages that are ready in the order of their
// paths, so with a digit in front, the duplicate is made before any code of the student's can use package os.
const outputFolder = "0muster"

// These are the sources of that package. The starter's main file cannot have this code, since it must
// compile on every system.
const (
	unixOutputSource = `package output

import (
	"os"
	"syscall"
)

var File = duplicate()

func duplicate() *os.File {
	fd, err := syscall.Dup(syscall.Stdout)
	if err != nil {
		panic(err)
	}
	syscall.CloseOnExec(fd)
	return os.NewFile(uintptr(fd), "answers")
}
`
	windowsOutputSource = `package output

import (
	"os"
	"syscall"
)

var File = duplicate()

func duplicate() *os.File {
	var handle syscall.Handle
	self, _ := syscall.GetCurrentProcess()
	err := syscall.DuplicateHandle(self, syscall.Stdout, self, &handle, 0, false, syscall.DUPLICATE_SAME_ACCESS)
	if err != nil {
		panic(err)
	}
	return os.NewFile(uintptr(handle), "answers")
}
`
)

// setOutputSource is a file that sets a variable of its package to the duplicate.
const setOutputSource = `package %s

import musterOutput %q

func init() { %s = musterOutput.File }
`

// SetOutput returns a file for a package of the Go program. It sets a variable of that package to a
// handle of standard output that the student's code cannot close.
func (p *Program) SetOutput(packageName, variable string) []byte {
	return fmt.Appendf(nil, setOutputSource, packageName, path.Join(p.module, outputFolder), variable)
}

// addedGoFiles returns the Go files that the grader adds to the program.
func (p *Program) addedGoFiles() submission.Files {
	outputSource := unixOutputSource
	if windows {
		outputSource = windowsOutputSource
	}

	files := submission.Files{
		path.Join(p.MainPackage, "zz_muster_stack.go"): fmt.Appendf(nil, stackSource, goStack),
		path.Join(outputFolder, "output.go"):           []byte(outputSource),
	}
	if p.RunsGradersMain() {
		files[path.Join(p.MainPackage, "zz_muster_output.go")] = p.SetOutput("main", "musterAnswers")
	}
	return files
}
