package main

import "fmt"

// garbage stands for memory that the collector has not freed yet.
var garbage [][]byte

func init() {
	atQuestion["garbage"] = func(q question) {
		garbage = append(garbage, make([]byte, 80<<20))
		fmt.Fprintln(out, q.right())
	}
}
