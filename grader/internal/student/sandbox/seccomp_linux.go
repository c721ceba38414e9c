package sandbox

import (
	"math"
	"slices"
	"unsafe"

	"github.com/elastic/go-seccomp-bpf"
	"github.com/elastic/go-seccomp-bpf/arch"
	"golang.org/x/net/bpf"
	"golang.org/x/sys/unix"
)

// This file builds the seccomp filter, which forbids system calls that no program of the exercise
// needs. Landlock does not cover most of those calls.
//
// A list of forbidden calls cannot cover the calls that Linux adds later. For example, setxattrat,
// added in Linux 6.13, does the same as the older setxattr. So the filter fails closed, as runc's
// does: any call that is newer than the lists fails with ENOSYS. That looks like an older kernel,
// so runtimes fall back on the older call.

// The lists in this file cover the system call numbers up to lastOwnCall, and those from
// firstCommonCall to lastCommonCall. Since Linux 5.1, new calls have the same numbers on all
// architectures, and the numbers before firstCommonCall are left for calls that only one
// architecture has.
const (
	lastOwnCall     = unix.SYS_RSEQ              // Linux 4.18
	firstCommonCall = unix.SYS_PIDFD_SEND_SIGNAL // Linux 5.1
	lastCommonCall  = unix.SYS_MSEAL             // Linux 6.10
)

// metadataCalls change the mode, owner, times and labels of files. Compilers use some of them, so
// they are allowed during a build. Landlock does not restrict them, so at level Restricted a build
// can apply them to any file that its user owns.
var metadataCalls = []string{
	"chmod", "fchmod", "fchmodat", "fchmodat2", "chown", "fchown", "lchown", "fchownat",
	"utime", "utimes", "utimensat", "futimesat", "setxattr", "lsetxattr", "fsetxattr",
	"removexattr", "lremovexattr", "fremovexattr",
}

var forbiddenCalls = []string{
	"bind", "listen", "connect", "mknod", "mknodat",
	// These calls reveal which files of the runtimes another program opens.
	"inotify_init", "inotify_init1", "cachestat",
	// These calls inspect or influence other processes.
	"ptrace", "process_vm_readv", "process_vm_writev", "pidfd_getfd", "kcmp", "process_madvise",
	"sched_setscheduler", "sched_setattr", "sched_setparam", "setpriority", "ioprio_set",
	"sched_setaffinity", "migrate_pages", "move_pages", "process_mrelease",
	// These calls deal with namespaces and mounts.
	"mount", "umount2", "move_mount", "open_tree", "fsopen", "fsmount", "fspick", "mount_setattr",
	"pivot_root", "chroot", "setns", "unshare", "name_to_handle_at", "open_by_handle_at",
	"fsconfig", "statmount", "listmount",
	// These calls provide memory that no limit counts, or queues that outlive a process.
	"memfd_create", "memfd_secret", "shmget", "shmat", "shmctl", "msgget", "msgsnd", "msgrcv",
	"msgctl", "semget", "semop", "semctl", "mq_open", "mq_unlink",
	// These calls administer the kernel, or expose large parts of it to attack.
	"bpf", "perf_event_open", "userfaultfd", "io_uring_setup", "io_uring_enter",
	"io_uring_register", "keyctl", "add_key", "request_key", "init_module", "finit_module",
	"delete_module", "kexec_load", "kexec_file_load", "reboot", "swapon", "swapoff", "acct",
	"quotactl", "syslog", "settimeofday", "clock_settime", "clock_adjtime", "fanotify_init",
	"lookup_dcookie", "personality", "vhangup", "sethostname", "setdomainname",
	"quotactl_fd", "lsm_set_self_attr",
}

// newNamespaces are the flags with which clone makes a namespace.
var newNamespaces = []uint64{
	unix.CLONE_NEWUSER, unix.CLONE_NEWNS, unix.CLONE_NEWPID, unix.CLONE_NEWNET,
	unix.CLONE_NEWIPC, unix.CLONE_NEWUTS, unix.CLONE_NEWCGROUP,
}

// pretend is the action that makes a call report success without doing anything, by returning errno
// 0. The seccomp library cannot express errno 0, so this value is a placeholder, which
// systemCallFilter replaces.
const pretend = seccomp.ActionErrno | seccomp.Action(unix.SECCOMP_RET_DATA)

// policy returns the rules of the filter. A system call can be in only one group.
func policy(info *arch.Info, static, build bool) seccomp.Policy {
	forbidden := forbiddenCalls
	if static { // A static program needs no child process.
		forbidden = slices.Concat(forbidden, []string{"fork", "vfork"})
	}

	// Libraries make these calls when they write a log or a temporary file, and give up if a call
	// fails. So the filter pretends that the calls succeed.
	pretended := []string{"flock"}
	if !build {
		pretended = append(pretended, metadataCalls...)
	}

	return seccomp.Policy{
		DefaultAction: seccomp.ActionAllow,
		Syscalls: []seccomp.SyscallGroup{
			{Names: existing(info, forbidden), Action: seccomp.ActionErrno},
			{Names: existing(info, pretended), Action: pretend},
			{NamesWithCondtions: fileLocks(info), Action: pretend},
			// Runtimes cope with a system that supports no sockets. socketpair stays allowed: Java
			// needs it, and it cannot reach another program.
			{Names: []string{"socket"}, Action: seccomp.ActionErrno | seccomp.Action(unix.EAFNOSUPPORT)},
			// fallocate could fill the disk between two of the supervisor's measurements. When it
			// is unsupported, the C library writes zeros instead.
			{Names: []string{"fallocate"}, Action: seccomp.ActionErrno | seccomp.Action(unix.EOPNOTSUPP)},
			{NamesWithCondtions: forbiddenArguments(static), Action: seccomp.ActionErrno},
			{NamesWithCondtions: fileControls(), Action: seccomp.ActionErrno | seccomp.Action(unix.ENOTTY)},
			// A filter cannot read the flags of clone3. When clone3 is missing, the C library falls
			// back on clone, whose flags the filter checks.
			{Names: []string{"clone3"}, Action: seccomp.ActionErrno | seccomp.Action(unix.ENOSYS)},
		},
	}
}

// existing returns the names in calls that exist on the given architecture.
func existing(info *arch.Info, calls []string) []string {
	var names []string
	for _, name := range calls {
		if _, ok := info.SyscallNames[name]; ok {
			names = append(names, name)
		}
	}
	return names
}

// fileLocks returns the uses of fcntl that lock or watch a file. Everybody who can read a file can
// lock it and see the locks of others, so two submissions could signal to each other by locking a
// shared file such as /dev/urandom.
func fileLocks(info *arch.Info) []seccomp.NameWithConditions {
	const command = 1 // The command is the second argument of fcntl.

	// Linux ignores the upper 32 bits of the command, but the filter compares all 64, so a program
	// could evade the filter by setting an upper bit. Match all such commands too.
	conditions := []seccomp.Condition{{Argument: command, Operation: seccomp.GreaterThan, Value: math.MaxUint32}}
	for _, value := range []uint64{
		unix.F_SETLK, unix.F_SETLKW, unix.F_SETLK64, unix.F_SETLKW64, unix.F_OFD_SETLK, unix.F_OFD_SETLKW,
		unix.F_SETLEASE, unix.F_NOTIFY,
	} {
		conditions = append(conditions, seccomp.Condition{Argument: command, Operation: seccomp.Equal, Value: value})
	}

	var calls []seccomp.NameWithConditions
	for _, name := range existing(info, []string{"fcntl", "fcntl64"}) {
		for _, c := range conditions {
			calls = append(calls, seccomp.NameWithConditions{Name: name, Conditions: []seccomp.Condition{c}})
		}
	}
	return calls
}

// fileControls returns the uses of ioctl that are not for terminals or pipes. Each file system has
// commands of its own, and some change the attributes of a file that is only open for reading.
func fileControls() []seccomp.NameWithConditions {
	const command = 1                  // The command is the second argument of ioctl.
	const first, last = 0x5400, 0x54ff // Terminals and pipes use this range of commands, such as FIONREAD.

	below := seccomp.Condition{Argument: command, Operation: seccomp.LessThan, Value: first}
	above := seccomp.Condition{Argument: command, Operation: seccomp.GreaterThan, Value: last}
	return []seccomp.NameWithConditions{
		{Name: "ioctl", Conditions: []seccomp.Condition{below}},
		{Name: "ioctl", Conditions: []seccomp.Condition{above}},
	}
}

// forbiddenArguments returns the calls that a program cannot make with certain arguments.
func forbiddenArguments(static bool) []seccomp.NameWithConditions {
	const cloneFlags, mmapFlags, prlimitProcess = 0, 3, 0 // These are the positions of the arguments.

	var calls []seccomp.NameWithConditions
	forbid := func(name string, conditions ...seccomp.Condition) {
		calls = append(calls, seccomp.NameWithConditions{Name: name, Conditions: conditions})
	}

	if static {
		newProcess := seccomp.Condition{Argument: cloneFlags, Operation: seccomp.BitsNotSet, Value: unix.CLONE_THREAD}
		forbid("clone", newProcess)
	}
	for _, flag := range newNamespaces {
		forbid("clone", seccomp.Condition{Argument: cloneFlags, Operation: seccomp.BitsSet, Value: flag})
	}

	// Forbid anonymous shared memory, because the memory limit does not count it.
	forbid("mmap",
		seccomp.Condition{Argument: mmapFlags, Operation: seccomp.BitsSet, Value: unix.MAP_SHARED},
		seccomp.Condition{Argument: mmapFlags, Operation: seccomp.BitsSet, Value: unix.MAP_ANONYMOUS})

	// Forbid access to the limits of other processes, such as the grader. Process 0 is the caller.
	forbid("prlimit64", seccomp.Condition{Argument: prlimitProcess, Operation: seccomp.NotEqual, Value: 0})
	return calls
}

// systemCallFilter returns the seccomp filter as a BPF program for the kernel.
func systemCallFilter(static, build bool) ([]bpf.RawInstruction, error) {
	info, err := arch.GetInfo("")
	if err != nil {
		return nil, err
	}

	rules := policy(info, static, build)
	program, err := rules.Assemble()
	if err != nil {
		return nil, err
	}

	for i, instruction := range program {
		if instruction == (bpf.RetConstant{Val: uint32(pretend)}) {
			program[i] = bpf.RetConstant{Val: unix.SECCOMP_RET_ERRNO}
		}
	}

	return bpf.Assemble(append(refuseUnknown(info), program...))
}

// refuseUnknown returns the first instructions of the filter. They refuse the calls that the policy
// does not cover: new ones, and those of other architectures. On amd64, a program could use the
// calls of i386, whose numbers mean something else.
func refuseUnknown(info *arch.Info) []bpf.Instruction {
	// These are the offsets of two fields of struct seccomp_data, and the size of each, in bytes.
	const number, architecture, size = 0, 4, 4

	return []bpf.Instruction{
		bpf.LoadAbsolute{Off: architecture, Size: size},
		bpf.JumpIf{Cond: bpf.JumpEqual, Val: uint32(info.ID), SkipTrue: 1},
		bpf.RetConstant{Val: unix.SECCOMP_RET_ERRNO | uint32(unix.EPERM)},

		bpf.LoadAbsolute{Off: number, Size: size},
		bpf.JumpIf{Cond: bpf.JumpLessOrEqual, Val: lastOwnCall, SkipTrue: 3},
		bpf.JumpIf{Cond: bpf.JumpLessThan, Val: firstCommonCall, SkipTrue: 1},
		bpf.JumpIf{Cond: bpf.JumpLessOrEqual, Val: lastCommonCall, SkipTrue: 1},
		bpf.RetConstant{Val: unix.SECCOMP_RET_ERRNO | uint32(unix.ENOSYS)},
	}
}

// loadFilter applies a filter to this process, which cannot be undone.
func loadFilter(filter []bpf.RawInstruction) error {
	if err := unix.Prctl(unix.PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0); err != nil {
		return err
	}

	// A RawInstruction has the same fields as a SockFilter.
	program := unix.SockFprog{
		Len:    uint16(len(filter)),
		Filter: (*unix.SockFilter)(unsafe.Pointer(&filter[0])),
	}

	const setFilter, allThreads = unix.SECCOMP_SET_MODE_FILTER, unix.SECCOMP_FILTER_FLAG_TSYNC
	_, _, errno := unix.Syscall(unix.SYS_SECCOMP, setFilter, allThreads, uintptr(unsafe.Pointer(&program)))
	if errno != 0 {
		return errno
	}
	return nil
}
