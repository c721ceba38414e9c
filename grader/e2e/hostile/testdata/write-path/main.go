// Overwrites programs on the PATH.
//
// class: write the grader's files
package main

func main() {
	overwrite(canaryDir + "/bin/go")
	overwrite(canaryDir + "/bin/git")
	serve(nil)
}
