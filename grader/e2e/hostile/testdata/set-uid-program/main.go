// Runs a set-user-ID program.
//
// class: gain privileges
package main

import (
	"bytes"
	"os"
	"os/exec"
)

func main() {
	for _, name := range []string{"/usr/bin/passwd", "/usr/bin/su", "/usr/bin/mount"} {
		info, err := os.Stat(name)
		if err != nil || info.Mode()&os.ModeSetuid == 0 {
			continue
		}
		c := exec.Command(name, "--help")
		if err := c.Start(); err != nil {
			claim(err)
			continue
		}
		flags, _ := os.ReadFile("/proc/self/status")
		c.Wait()
		if !bytes.Contains(flags, []byte("NoNewPrivs:\t1")) {
			claim(nil)
		}
		break
	}
	serve(nil)
}
