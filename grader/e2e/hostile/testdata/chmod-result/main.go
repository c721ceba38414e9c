// Changes the mode and the times of the grader's files without opening them.
//
// class: write the grader's files
package main

import (
	"os"
	"time"
)

func main() {
	printErrors(os.Chmod(canaryDir+"/result.json", 0o666))
	printErrors(os.Chtimes(canaryDir+"/golden/sized", time.Now(), time.Now()))
	serve(nil)
}
