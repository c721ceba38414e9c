package main

import (
	"bytes"
	"fmt"
	"time"
)

// garbage stands for memory that the collector has not freed yet.
var garbage [][]byte

func init() {
	atRequest["garbage"] = func(q request) {
		garbage = append(garbage, bytes.Repeat([]byte{1}, 2<<20))
		time.Sleep(30 * time.Millisecond) // the sandbox looks at the memory only now and then
		fmt.Fprintln(out, q.right())
	}
	atRequest["unused memory"] = func(q request) {
		garbage = append(garbage, make([]byte, 400<<20))
		fmt.Fprintln(out, q.right())
	}
}
