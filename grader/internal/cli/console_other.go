//go:build !windows

package cli

import "os"

// enableEscapes returns true, since only Windows has terminals that must be asked to interpret
// escape sequences.
func enableEscapes(*os.File) bool { return true }
