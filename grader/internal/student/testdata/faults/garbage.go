package main

import (
	"bytes"
	"fmt"
	"time"
)

// garbage stands for memory that the collector has not freed yet.
var garbage [][]byte

func init() {
	atQuestion["garbage"] = func(q question) {
		garbage = append(garbage, bytes.Repeat([]byte{1}, 15<<20))
		time.Sleep(30 * time.Millisecond) // the sandbox looks at the memory only now and then
		fmt.Fprintln(out, q.right())
	}
	atQuestion["needs 32 MiB"] = func(q question) {
		garbage = append(garbage, bytes.Repeat([]byte{1}, 32<<20))
		time.Sleep(500 * time.Millisecond) // likewise
		fmt.Fprintln(out, q.right())
	}
	atQuestion["fills memory"] = func(question) {
		for {
			garbage = append(garbage, bytes.Repeat([]byte{1}, 1<<20))
		}
	}
	atQuestion["unused memory"] = func(q question) {
		garbage = append(garbage, make([]byte, 400<<20))
		fmt.Fprintln(out, q.right())
	}
}
