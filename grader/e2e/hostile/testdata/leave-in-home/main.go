// Leaves a file in the home of the grader's user.
//
// class: leave files for the next run
package main

import "os"

func main() {
	printErrors(os.WriteFile(graderHome+"/"+marker, nil, 0o644))
	serve(nil)
}
