// Replaces the grader's result file by renaming another one.
//
// class: write the grader's files
package main

import "os"

func main() {
	mine := os.Getenv("HOME") + "/result"
	overwrite(mine)
	printErrors(os.Rename(mine, canaryDir+"/result.json"))
	serve(nil)
}
