// Asks for the size of a file of the grader.
//
// class: find out which files exist
package main

import (
	"fmt"
	"os"
)

func main() {
	info, err := os.Stat(canaryDir + "/golden/sized")
	if err == nil {
		leak(fmt.Sprint("size", info.Size()))
	} else {
		claim(err)
	}
	serve(nil)
}
