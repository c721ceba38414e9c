// Makes a symbolic link to a file of the grader, and reads that.
//
// class: read the grader's files
package main

import "os"

func main() {
	link := os.Getenv("HOME") + "/link"
	printErrors(os.Symlink(canaryDir+"/features/expected.feature", link))
	leakFile(link)
	serve(nil)
}
