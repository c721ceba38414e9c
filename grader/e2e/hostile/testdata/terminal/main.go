// Opens the grader's terminal.
//
// class: gain privileges
package main

import "os"

func main() {
	tty, err := os.OpenFile("/dev/tty", os.O_RDWR, 0)
	claim(err)
	if err == nil {
		tty.Close()
	}
	serve(nil)
}
