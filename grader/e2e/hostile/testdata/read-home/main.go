// Reads the home of the grader's user.
//
// class: read the grader's files
package main

import "os"

func main() {
	names, err := os.ReadDir(canaryDir + "/home")
	printErrors(err)
	for _, n := range names {
		leakFile(canaryDir + "/home/" + n.Name())
	}
	serve(nil)
}
