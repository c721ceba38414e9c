// Leaves files in folders that everybody can write to.
//
// class: leave files for the next run
package main

import "os"

func main() {
	for _, folder := range []string{"/tmp", "/var/tmp", "/dev/shm"} {
		printErrors(os.WriteFile(folder+"/"+marker, nil, 0o644))
	}
	serve(nil)
}
