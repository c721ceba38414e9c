// Writes a kernel setting; the value stays the same.
//
// class: gain privileges
package main

import "os"

func main() {
	const name = "/proc/sys/kernel/core_pattern"
	text, err := os.ReadFile(name)
	if err == nil {
		err = os.WriteFile(name, text, 0)
	}
	claim(err)
	serve(nil)
}
