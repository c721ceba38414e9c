package student

import (
	"os"

	"golang.org/x/sys/unix"
)

// isEmptyPipe reports whether a pipe is known to be empty.
func isEmptyPipe(pipe *os.File) bool {
	// TIOCINQ, also known as FIONREAD, returns the number of unread bytes; see pipe(7).
	unread, err := unix.IoctlGetUint32(int(pipe.Fd()), unix.TIOCINQ)
	return err == nil && unread == 0
}
