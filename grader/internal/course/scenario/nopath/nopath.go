// Package nopath empties PATH while the program starts, so that godog can run no other program.
//
// When godog is initialised, it runs "go env GOTOOLDIR" in the working directory, before any flag
// has been read. In a student's clone, a version manager can turn that into the student's own script,
// outside the sandbox and with the secret seed. Go initialises the first package, by import path,
// whose imports are ready. This package imports only syscall and sorts before os, so it comes before
// os, and therefore before godog. Do not add an import.
package nopath

import "syscall"

const variable = "PATH"

var saved, wasSet = syscall.Getenv(variable)

func init() { _ = syscall.Unsetenv(variable) }

// Restore gives PATH its value back. A package that imports godog calls it from its init function.
func Restore() {
	if wasSet {
		_ = syscall.Setenv(variable, saved)
	}
}
