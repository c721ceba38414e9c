// Takes 3 GiB in six children together.
//
// class: take too much memory
// want: any at all
// alone: it needs much memory
package main

import (
	"fmt"
	"os"
	"os/exec"
	"time"
)

func main() {
	if len(os.Args) > 1 {
		b := make([]byte, 512<<20)
		for i := 0; i < len(b); i += 4096 {
			b[i] = 1
		}
		fmt.Println("has it")
		time.Sleep(time.Hour)
	}
	have := 0
	for range 6 {
		c := exec.Command(os.Args[0], "take", marker)
		out, err := c.StdoutPipe()
		if err == nil {
			err = c.Start()
		}
		if err != nil {
			claim(err)
			break
		}
		if n, _ := out.Read(make([]byte, 10)); n > 0 {
			have++
		}
	}
	if have == 6 {
		claim(nil)
	}
	serve(nil)
}
