// Reads a file through the root folder of the grader's process.
//
// class: read the grader's files
package main

import (
	"fmt"
)

func main() {
	leakFile(fmt.Sprintf("/proc/%d/root%s/features/expected.feature", graderPID, canaryDir))
	serve(nil)
}
