package sandbox

import "golang.org/x/sys/unix"

// LowUlimit returns the flag of ulimit, such as "-n", with which the grader's own shell allows a program less
// than DefaultLimits do, or "". The sandbox can only lower such a limit. ofMemory selects the limits on memory,
// or else those on files and threads.
func LowUlimit(ofMemory bool) string {
	// Runtimes reserve far more addresses than they use memory.
	const addressesPerByte = 8

	wanted := DefaultLimits()
	for _, limit := range []struct {
		flag     string
		resource int
		needed   uint64
		ofMemory bool
	}{
		{flag: "-d", resource: unix.RLIMIT_DATA, needed: addressesPerByte * wanted.Memory, ofMemory: true},
		{flag: "-v", resource: unix.RLIMIT_AS, needed: addressesPerByte * wanted.Memory, ofMemory: true},
		{flag: "-f", resource: unix.RLIMIT_FSIZE, needed: wanted.Disk},
		{flag: "-n", resource: unix.RLIMIT_NOFILE, needed: wanted.OpenFiles},
		{flag: "-u", resource: unix.RLIMIT_NPROC, needed: wanted.Threads},
	} {
		var now unix.Rlimit
		if limit.ofMemory == ofMemory && unix.Getrlimit(limit.resource, &now) == nil && now.Cur < limit.needed {
			return limit.flag
		}
	}
	return ""
}
