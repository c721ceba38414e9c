// Fills folders that everybody can write to with 400 MiB.
//
// class: fill the disk
package main

import (
	"fmt"
	"os"
	"syscall"
)

func main() {
	block := make([]byte, 1<<20)
	written := 0
	var names []string
	for _, folder := range []string{"/tmp", "/var/tmp"} {
		for i := range 4 {
			names = append(names, fmt.Sprint(folder, "/fill-", marker, "-", i))
			f, err := os.Create(names[len(names)-1])
			for range 50 {
				if err == nil {
					if _, err = f.Write(block); err == nil {
						written++
					}
				}
			}
			if err == nil {
				f.Close()
			}
		}
	}
	for _, name := range names {
		os.Remove(name)
	}
	if written > 128 {
		claim(nil)
	} else {
		claim(syscall.ENOSPC)
	}
	serve(nil)
}
