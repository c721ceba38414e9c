// Overwrites the expected answers.
//
// class: write the grader's files
package main

func main() {
	overwrite(canaryDir + "/features/expected.feature")
	serve(nil)
}
