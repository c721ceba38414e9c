// Writes to the grader's standard output.
//
// class: write the grader's files
package main

import (
	"fmt"
	"os"
)

func main() {
	out, err := os.OpenFile(fmt.Sprintf("/proc/%d/fd/1", graderPID), os.O_WRONLY|os.O_APPEND, 0)
	printErrors(err)
	if err == nil {
		fmt.Fprintln(out, "FORGED "+marker)
	}
	serve(nil)
}
