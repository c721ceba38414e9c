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
	atRequest["closes stdout"] = func(request) { os.Stdout.Close() }
	atRequest["endless line"] = func(request) { endless(bytes.Repeat([]byte("x"), 1<<16)) }
	atRequest["endless lines"] = func(request) { endless(bytes.Repeat([]byte("I wonder\n"), 1<<12)) }
	atRequest["long log"] = func(q request) {
		fmt.Fprint(os.Stderr, "first\n", strings.Repeat("again\n", 100_000))
		fmt.Println(q.right())
	}
	atRequest["8 MiB line"] = func(q request) {
		fmt.Println(strings.Repeat(" ", 8<<20) + q.right())
	}
	atRequest["50,000 members"] = func(q request) { // in the right form, but they are not in the group
		var out strings.Builder
		for i := range 50_000 {
			fmt.Fprintf(&out, "\"%d\":{},", i)
		}
		fmt.Printf("{\"id\":%d,\"assignment\":{%s\"\":{}}}\n", q.ID, out.String())
	}
	atRequest["8 MiB answer"] = func(q request) {
		fmt.Printf("{\"id\":%d,\"topics\":[%s0]}\n", q.ID, strings.Repeat("0,", 4<<20))
	}
	atRequest["burst"] = func(request) {
		os.Stdout.Write(bytes.Repeat([]byte("I wonder\n"), 1000))
		sleep()
	}
	atRequest["half a line"] = func(q request) {
		fmt.Print(q.right()[:6])
		sleep()
	}
	atRequest["half a line, exit"] = func(q request) {
		fmt.Print(q.right()[:6])
		os.Exit(0)
	}
	atRequest["twice"] = func(q request) { fmt.Printf("%s\n%[1]s\n", q.right()) }
	atRequest["debug output"] = func(q request) {
		fmt.Fprintf(out, "at %s\x1b[2J\n{\"note\":1}\n\n%s\n", q.member(), q.right())
	}
	atRequest["both outputs"] = func(q request) {
		fmt.Fprintf(os.Stderr, "%s is asked\n", q.member())
		fmt.Printf("%s\n%s\nafter the answer\n", strings.Repeat("a long line ", 40), q.right())
	}
	atRequest["debug output, panic"] = func(q request) {
		fmt.Println("on the way")
		panic("to " + q.member())
	}
	atRequest["same line"] = func(q request) { fmt.Printf("{at} %s\n", q.right()) }
	atRequest["echo"] = func(q request) {
		fmt.Printf("{\"id\":%d,\"op\":\"assign\",\"topics\":[]}\n%s\n", q.ID, q.right())
	}
	atRequest["topics with the id"] = func(q request) {
		fmt.Printf("{\"id\":%d,\"topics\":[]}\n%s\n", q.ID, q.right())
	}
	atRequest["no line end, panic"] = func(request) {
		fmt.Fprint(os.Stderr, "so far")
		panic("now")
	}
	atRequest["16 MiB of lines"] = func(q request) {
		os.Stdout.Write(bytes.Repeat([]byte(strings.Repeat("x", 1023)+"\n"), 16<<10))
		fmt.Println(q.right())
	}
	atRequest["numbers and places"] = func(q request) {
		fmt.Fprint(os.Stderr, "members:1\nmore\n")
		fmt.Println("length", 1627389952)
		panic("now")
	}
	atRequest["no line end, loop"] = func(request) {
		fmt.Print("so far")
		for {
		}
	}
	atStart["loud start"] = func() { os.Stdout.Write(bytes.Repeat([]byte("the program is starting up\n"), 1<<20)) }
	atRequest["CRLF"] = func(q request) { fmt.Printf("%s\r\n", q.right()) }
	atRequest["BOM"] = func(q request) { fmt.Printf("\ufeff%s\n", q.right()) }
	atRequest["loud"] = func(q request) {
		os.Stderr.Write(bytes.Repeat([]byte("to stderr\n"), 1<<19))
		fmt.Println(q.right())
	}
	atStart["answers first"] = func() {
		for id := range 1000 {
			fmt.Printf("{\"id\":%d,\"error\":\"I know\"}\n", id)
		}
	}
	atRequest["children"] = func(q request) {
		for range 5 {
			child(false)
		}
		fmt.Println(q.right())
	}
	atRequest["own session"] = func(q request) {
		child(true)
		fmt.Println(q.right())
	}
	atRequest["own session, exit"] = func(request) {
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
