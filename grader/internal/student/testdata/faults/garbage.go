package main

import (
	"bytes"
	"fmt"
	"runtime"
	"time"
)

// garbage stands for memory that the collector has not freed yet.
var garbage [][]byte

func init() {
	atRequest["garbage"] = func(q request) {
		const size, limit = 2 << 20, 64 << 20

		garbage = append(garbage, bytes.Repeat([]byte{1}, size))
		if len(garbage)*size > limit+size {
			time.Sleep(time.Hour) // The sandbox ends the program when it next looks at the memory.
		}
		fmt.Fprintln(out, q.right())
	}

	atRequest["second is too much"] = func(q request) {
		if garbage != nil {
			atRequest["endless memory"](q)
		}
		garbage = [][]byte{}
		fmt.Fprintln(out, q.right())
	}

	atRequest["unused memory"] = func(q request) {
		for range 100 { // This is enough to start the collector, unless it is put off.
			garbage = [][]byte{make([]byte, 100<<10)}
		}
		var stats runtime.MemStats
		if runtime.ReadMemStats(&stats); stats.NumGC > 0 {
			panic("after a collection, the next allocation can be cleared")
		}

		garbage = append(garbage, make([]byte, 400<<20))
		fmt.Fprintln(out, q.right())
	}
}
