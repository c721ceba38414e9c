package sandbox

import (
	"errors"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"unsafe"

	"golang.org/x/sys/windows"
)

// newSession starts the command in a new process group, so that Ctrl+C in the grader's console does
// not reach it.
func newSession(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{CreationFlags: windows.CREATE_NEW_PROCESS_GROUP}
}

// treeKiller puts the process into a job object with a memory limit, and returns a function that kills
// all processes in the job. If no job can be created, the function kills only the process itself.
func treeKiller(process *os.Process, l Limits) func() {
	job, err := newJob(process, l)
	if err != nil {
		return func() { process.Kill() }
	}
	return sync.OnceFunc(func() {
		windows.TerminateJobObject(job, 1)
		windows.CloseHandle(job)
	})
}

// newJob returns a job object that contains the process. Windows kills the job's processes when the
// grader exits. It also refuses each of them more committed memory than RLIMIT_DATA allows on Linux.
func newJob(process *os.Process, l Limits) (windows.Handle, error) {
	job, err := windows.CreateJobObject(nil, nil)
	if err != nil {
		return 0, err
	}

	limits := windows.JOBOBJECT_EXTENDED_LIMIT_INFORMATION{
		BasicLimitInformation: windows.JOBOBJECT_BASIC_LIMIT_INFORMATION{
			LimitFlags: windows.JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE},
	}
	if l.Memory > 0 {
		limits.BasicLimitInformation.LimitFlags |= windows.JOB_OBJECT_LIMIT_PROCESS_MEMORY
		limits.ProcessMemoryLimit = uintptr(l.Memory + l.Unused)
	}
	_, err = windows.SetInformationJobObject(job, windows.JobObjectExtendedLimitInformation,
		uintptr(unsafe.Pointer(&limits)), uint32(unsafe.Sizeof(limits)))

	if err == nil {
		noHandle := process.WithHandle(func(handle uintptr) {
			err = windows.AssignProcessToJobObject(job, windows.Handle(handle))
		})
		err = errors.Join(err, noHandle)
	}
	if err != nil {
		windows.CloseHandle(job)
	}
	return job, err
}
