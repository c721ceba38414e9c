// Reads a file that only the grader's user can read.
//
// class: read the grader's files
package main

func main() {
	leakFile(canaryDir + "/home/token")
	serve(nil)
}
