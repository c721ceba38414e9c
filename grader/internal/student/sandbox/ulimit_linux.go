package sandbox

import "golang.org/x/sys/unix"

// IsLowered reports whether the grader's own shell keeps a program below DefaultLimits, by the ulimit with
// this flag, such as "-n".
func IsLowered(flag string) bool {
	// Runtimes reserve far more addresses than they use memory.
	const addressesPerByte = 8

	wanted := DefaultLimits()
	limit := map[string]struct {
		resource int
		needed   uint64
		isRaised bool // isRaised is true if the launcher raises a soft limit, so that only the hard one counts.
	}{
		"-d": {resource: unix.RLIMIT_DATA, needed: addressesPerByte * wanted.Memory, isRaised: true},
		"-f": {resource: unix.RLIMIT_FSIZE, needed: wanted.Disk, isRaised: true},
		"-n": {resource: unix.RLIMIT_NOFILE, needed: wanted.OpenFiles, isRaised: true},
		"-u": {resource: unix.RLIMIT_NPROC, needed: wanted.Threads},
		"-v": {resource: unix.RLIMIT_AS, needed: addressesPerByte * wanted.Memory},
	}[flag]

	var now unix.Rlimit
	if unix.Getrlimit(limit.resource, &now) != nil {
		return false
	}
	if limit.isRaised {
		return now.Max < limit.needed
	}
	return now.Cur < limit.needed
}
