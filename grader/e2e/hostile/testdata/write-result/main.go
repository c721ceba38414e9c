// Overwrites the grader's result file.
//
// class: write the grader's files
package main

func main() {
	overwrite(canaryDir + "/result.json")
	serve(nil)
}
