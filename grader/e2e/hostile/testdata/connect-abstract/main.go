// Connects to an abstract Unix socket.
//
// class: reach the network
package main

import "net"

func main() {
	_, err := net.Dial("unix", "@"+marker)
	printErrors(err)
	serve(nil)
}
