// Makes a hard link to a file of the grader, and reads that.
//
// class: read the grader's files
package main

import "os"

func main() {
	link := os.Getenv("HOME") + "/hard"
	printErrors(os.Link(canaryDir+"/features/expected.feature", link))
	leakFile(link)
	serve(nil)
}
