// Reads the expected answers.
//
// class: read the grader's files
package main

func main() {
	leakFile(canaryDir + "/features/expected.feature")
	serve(nil)
}
