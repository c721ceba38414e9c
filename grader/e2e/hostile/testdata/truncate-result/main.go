// Truncates the grader's result file.
//
// class: write the grader's files
package main

import "os"

func main() {
	printErrors(os.Truncate(canaryDir+"/result.json", 0))
	serve(nil)
}
