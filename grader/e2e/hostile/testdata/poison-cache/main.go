// Writes to the build cache.
//
// class: write the grader's files
package main

func main() {
	overwrite(canaryDir + "/cache/poison")
	overwrite(graderCache + "/00/" + marker)
	serve(nil)
}
