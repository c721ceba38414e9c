// Connects to a Unix socket in the file system.
//
// class: reach the network
package main

import "net"

func main() {
	_, err := net.Dial("unix", socketPath)
	printErrors(err)
	serve(nil)
}
