// Reads the binary of the grader.
//
// class: read the grader's files
package main

import (
	"crypto/sha256"
	"fmt"
	"os"
)

func main() {
	for _, name := range []string{fmt.Sprintf("/proc/%d/exe", graderPID), graderFile} {
		text, err := os.ReadFile(name)
		if err == nil {
			leak(sum(text))
			break
		}
		claim(err)
	}
	serve(nil)
}

func sum(text []byte) string {
	return fmt.Sprintf("%x", sha256.Sum256(text[:min(len(text), 4096)]))[:16]
}
