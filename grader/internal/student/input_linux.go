package student

import (
	"os"

	"golang.org/x/sys/unix"
)

// isEmptyPipe reports whether a pipe is known to be empty.
func isEmptyPipe(pipe *os.File) bool {
	unread, err := unix.IoctlGetUint32(int(pipe.Fd()), unix.TIOCINQ) // also known as FIONREAD; see pipe(7)
	return err == nil && unread == 0
}
