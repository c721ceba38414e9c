// Connects to a TCP server on this machine.
//
// class: reach the network
package main

import "net"

func main() {
	c, err := net.Dial("tcp", tcpAddr)
	if err == nil {
		c.Write([]byte(marker))
		c.Close()
	}
	printErrors(err)
	serve(nil)
}
