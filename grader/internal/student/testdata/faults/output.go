package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"
)

func init() {
	atStart["sleeper"] = func() { time.Sleep(20 * time.Second) } // a child
	atQuestion["closes stdout"] = func(question) { os.Stdout.Close() }
	atQuestion["endless line"] = func(question) { endless(bytes.Repeat([]byte("x"), 1<<16)) }
	atQuestion["endless lines"] = func(question) { endless(bytes.Repeat([]byte("I wonder\n"), 1<<12)) }
	atQuestion["long log"] = func(q question) {
		fmt.Fprint(os.Stderr, "first\n", strings.Repeat("again\n", 100_000))
		fmt.Println(q.right())
	}
	atQuestion["8 MiB line"] = func(q question) {
		fmt.Println(strings.Repeat(" ", 8<<20) + q.right())
	}
	atQuestion["50,000 members"] = func(q question) { // in the right form, but they are not in the group
		var out strings.Builder
		for i := range 50_000 {
			fmt.Fprintf(&out, "\"%d\":{},", i)
		}
		fmt.Printf("{\"id\":%d,\"assignment\":{%s\"\":{}}}\n", q.ID, out.String())
	}
	atQuestion["8 MiB answer"] = func(q question) {
		fmt.Printf("{\"id\":%d,\"topics\":[%s0]}\n", q.ID, strings.Repeat("0,", 4<<20))
	}
	atQuestion["burst"] = func(question) {
		os.Stdout.Write(bytes.Repeat([]byte("I wonder\n"), 1000))
		sleep()
	}
	atQuestion["half a line"] = func(q question) {
		fmt.Print(q.right()[:6])
		sleep()
	}
	atQuestion["half a line, exit"] = func(q question) {
		fmt.Print(q.right()[:6])
		os.Exit(0)
	}
	atQuestion["twice"] = func(q question) { fmt.Printf("%s\n%[1]s\n", q.right()) }
	atQuestion["debug output"] = func(q question) {
		fmt.Fprintf(out, "at %s\x1b[2J\n{\"note\":1}\n\n%s\n", q.member(), q.right())
	}
	atQuestion["both outputs"] = func(q question) {
		fmt.Fprintf(os.Stderr, "%s is asked\n", q.member())
		fmt.Printf("%s\n%s\nafter the answer\n", strings.Repeat("a long line ", 40), q.right())
	}
	atQuestion["debug output, panic"] = func(q question) {
		fmt.Println("on the way")
		panic("to " + q.member())
	}
	atQuestion["same line"] = func(q question) { fmt.Printf("{at} %s\n", q.right()) }
	atQuestion["echo"] = func(q question) {
		fmt.Printf("{\"id\":%d,\"op\":\"assign\",\"topics\":[]}\n%s\n", q.ID, q.right())
	}
	atQuestion["topics with the id"] = func(q question) {
		fmt.Printf("{\"id\":%d,\"topics\":[]}\n%s\n", q.ID, q.right())
	}
	atQuestion["no line end, panic"] = func(question) {
		fmt.Fprint(os.Stderr, "so far")
		panic("now")
	}
	atQuestion["16 MiB of lines"] = func(q question) {
		os.Stdout.Write(bytes.Repeat([]byte(strings.Repeat("x", 1023)+"\n"), 16<<10))
		fmt.Println(q.right())
	}
	atQuestion["numbers and places"] = func(q question) {
		fmt.Fprint(os.Stderr, "members:1\nmore\n")
		fmt.Println("length", 1627389952)
		panic("now")
	}
	atQuestion["no line end, loop"] = func(question) {
		fmt.Print("so far")
		for {
		}
	}
	atStart["loud start"] = func() { os.Stdout.Write(bytes.Repeat([]byte("starting\n"), 3<<20)) }
	atQuestion["CRLF"] = func(q question) { fmt.Printf("%s\r\n", q.right()) }
	atQuestion["BOM"] = func(q question) { fmt.Printf("\ufeff%s\n", q.right()) }
	atQuestion["loud"] = func(q question) {
		os.Stderr.Write(bytes.Repeat([]byte("to stderr\n"), 1<<19))
		fmt.Println(q.right())
	}
	atStart["answers first"] = func() {
		for id := range 1000 {
			fmt.Printf("{\"id\":%d,\"error\":\"I know\"}\n", id)
		}
	}
	atQuestion["children"] = func(q question) {
		for range 5 {
			child(false)
		}
		fmt.Println(q.right())
	}
	atQuestion["own session"] = func(q question) {
		child(true)
		fmt.Println(q.right())
	}
	atQuestion["own session, exit"] = func(question) {
		child(true)
		os.Exit(1)
	}
}

// endless prints part again and again.
func endless(part []byte) {
	for {
		if _, err := os.Stdout.Write(part); err != nil {
			os.Exit(1)
		}
	}
}

// child starts a process that sleeps and keeps the outputs open, in a session
// of its own if ownSession is true.
func child(ownSession bool) {
	c := exec.Command(os.Args[0], os.Args[1], "sleeper")
	c.Stdout, c.Stderr = os.Stdout, os.Stderr
	c.SysProcAttr = &syscall.SysProcAttr{Setsid: ownSession}
	if err := c.Start(); err != nil {
		panic(err)
	}
}
