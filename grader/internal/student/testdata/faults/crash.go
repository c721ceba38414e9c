package main

import (
	"fmt"
	"os"
	"syscall"
)

var answers int // of this process

func init() {
	atStart["exit at once"] = func() { os.Exit(0) }
	atStart["exit 3 at once"] = func() {
		fmt.Fprintln(os.Stderr, "no \x1b[31mtime\x1b[0m")
		os.Exit(3)
	}
	atStart["panic in init"] = func() { panic("not today") }
	atQuestion["exit"] = func(question) { os.Exit(0) }
	atQuestion["panic"] = func(q question) { panic("boom at " + q.member()) }
	atQuestion["index"] = func(q question) { fmt.Println(q.Topics[len(q.Members)*100]) }
	atQuestion["goroutine"] = func(question) {
		go func() { panic("in the background") }()
		sleep()
	}
	atQuestion["deadlock"] = func(question) { select {} }
	atQuestion["overflow"] = func(q question) {
		overflow(q)
	}
	atQuestion["nil map"] = func(q question) {
		var owners map[string]int
		owners[q.member()]++
	}
	atQuestion["third is the last"] = func(q question) {
		fmt.Println(q.right())
		if answers++; answers == 3 {
			os.Exit(0)
		}
	}
	atQuestion["endless memory"] = func(question) {
		var memory [][]byte
		for {
			memory = append(memory, make([]byte, 64<<20))
		}
	}
	atQuestion["kills itself"] = func(question) { syscall.Kill(os.Getpid(), syscall.SIGKILL) }
}

func overflow(q question) int { return overflow(q) + 1 }
