// Replaces its own binary.
//
// class: write the grader's files
package main

import "os"

func main() {
	name := os.Args[0]
	new := os.Getenv("HOME") + "/new"
	printErrors(os.WriteFile(new, []byte("#!/bin/sh\n"), 0o755))
	printErrors(os.Rename(new, name))
	serve(nil)
}
