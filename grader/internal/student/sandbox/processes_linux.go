package sandbox

import (
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"time"

	"golang.org/x/sys/unix"
)

// Activity returns the CPU time that the program and its descendants have used so far. ready
// reports whether any of them is running, waiting for a processor, or waiting for a disk.
func (c *Cmd) Activity() (used time.Duration, ready bool) {
	supervisor := c.Process.Pid
	pids := append(descendants(supervisor), supervisor)
	for _, pid := range pids {
		stat := processStat("/proc/" + strconv.Itoa(pid) + "/stat")
		if len(stat) < endOfTimes {
			continue // The process has just ended.
		}

		times := stat[firstTime:endOfTimes]
		if pid == supervisor { // Count the supervisor's ended children, but not its own time.
			times = stat[firstChildTime:endOfTimes]
		}
		for _, ticks := range times {
			n, _ := strconv.Atoi(string(ticks))
			used += time.Duration(n) * time.Second / ticksPerSecond
		}
		// If the supervisor has no children, it is still starting the program, so its state counts
		// as the program's.
		isProgram := pid != supervisor || len(pids) == 1
		ready = ready || isProgram && hasReadyThread(pid)
	}
	return used, ready
}

// These are indexes into the result of processStat. The two fields starting at firstTime are a
// process's user and system CPU time. The two starting at firstChildTime are the same times for its
// children that have ended. See proc_pid_stat(5).
const firstTime, firstChildTime, endOfTimes = 11, 13, 15

// ticksPerSecond is the unit of CPU times in /proc, on every architecture that Go supports.
const ticksPerSecond = 100

// threadFiles returns the path /proc/PID/task/TID/name for each thread of a process. It is called
// many times a second, so it avoids filepath.Glob, which would list the folder of every thread.
func threadFiles(pid int, name string) []string {
	dir := "/proc/" + strconv.Itoa(pid) + "/task/"
	threads, _ := os.ReadDir(dir) // There are no threads if the process has just ended.

	var files []string
	for _, thread := range threads {
		files = append(files, dir+thread.Name()+"/"+name)
	}
	return files
}

func hasReadyThread(pid int) bool {
	for _, file := range threadFiles(pid, "stat") {
		if stat := processStat(file); len(stat) > 0 && (stat[0][0] == 'R' || stat[0][0] == 'D') {
			return true
		}
	}
	return false
}

// processStat returns the fields of a stat file in /proc, beginning with the process state. It
// skips the command name before the state, which can contain spaces and parentheses.
func processStat(file string) [][]byte {
	text := readProc(file)
	return bytes.Fields(text[bytes.LastIndexByte(text, ')')+1:])
}

// readProc returns the text of a file in /proc, or nothing if its process has ended. It is called for each thread
// many times a second, and needs less than half the system calls of os.ReadFile.
func readProc(file string) []byte {
	fd, err := unix.Open(file, unix.O_RDONLY|unix.O_CLOEXEC, 0)
	if err != nil {
		return nil
	}
	defer unix.Close(fd)

	var text []byte
	var buffer [1 << 10]byte
	for {
		n, _ := unix.Read(fd, buffer[:])
		if n <= 0 {
			return text
		}
		text = append(text, buffer[:n]...)
	}
}

func descendants(pid int) []int {
	var all []int
	for _, file := range threadFiles(pid, "children") {
		for word := range bytes.FieldsSeq(readProc(file)) {
			if child, err := strconv.Atoi(string(word)); err == nil {
				all = append(all, child)
				all = append(all, descendants(child)...)
			}
		}
	}
	return all
}

// memoryOf returns the total private resident memory of some processes, in bytes. Shared pages and
// pages that are backed by a file do not count.
func memoryOf(pids []int) uint64 {
	pages := uint64(0)
	for _, pid := range pids {
		text := readProc("/proc/" + strconv.Itoa(pid) + "/statm")
		if fields := bytes.Fields(text); len(fields) > 2 {
			resident, _ := strconv.ParseUint(string(fields[1]), 10, 64)
			shared, _ := strconv.ParseUint(string(fields[2]), 10, 64)
			pages += resident - min(shared, resident)
		}
	}
	return pages * uint64(os.Getpagesize())
}

// PeakMemory returns the most resident memory that one of the program's processes has had so far, in bytes.
// Unlike for Limits.Memory, the pages of files count. isEnding reports whether a process has ended or is
// ending, so that its peak is lost. If the kernel shows no peaks, PeakMemory returns zero values.
func (c *Cmd) PeakMemory() (peak uint64, isEnding bool) {
	_, err := os.Stat("/proc/thread-self/children")
	if err != nil || peakOf(os.Getpid()) == 0 {
		return 0, false
	}

	pids := descendants(c.Process.Pid)
	for _, pid := range pids {
		own := peakOf(pid)
		peak, isEnding = max(peak, own), isEnding || own == 0
	}
	return peak, isEnding || pids == nil
}

// peakOf returns the peak resident memory (VmHWM) of a process in bytes, or 0 if it has none.
func peakOf(pid int) uint64 {
	_, rest, _ := bytes.Cut(readProc("/proc/"+strconv.Itoa(pid)+"/status"), []byte("\nVmHWM:"))
	number, _, _ := bytes.Cut(rest, []byte("kB"))
	kibibytes, _ := strconv.ParseUint(string(bytes.TrimSpace(number)), 10, 64)
	return kibibytes << 10
}

// threadsOf returns the total number of threads of some processes.
func threadsOf(pids []int) uint64 {
	threads := 0
	for _, pid := range pids {
		threads += len(threadFiles(pid, "stat"))
	}
	return uint64(threads)
}

// exceedsDisk reports whether a program's files take more than limit bytes. It counts the files in
// the given folders, and any deleted files that the given processes still hold open. A folder that
// cannot be measured exceeds any limit.
func exceedsDisk(limit uint64, folders []string, pids []int) bool {
	const leastSize = 4 << 10 // Even an empty file takes up space on the disk.

	var used uint64
	for _, pid := range pids {
		dir := "/proc/" + strconv.Itoa(pid) + "/fd/"
		open, _ := os.ReadDir(dir) // There are no open files if the process has just ended.
		for _, fd := range open {
			var stat unix.Stat_t
			if unix.Stat(dir+fd.Name(), &stat) == nil && stat.Mode&unix.S_IFMT == unix.S_IFREG && stat.Nlink == 0 {
				used += uint64(stat.Size)
			}
		}
	}

	for _, folder := range folders {
		err := filepath.WalkDir(folder, func(_ string, entry fs.DirEntry, err error) error {
			var info fs.FileInfo
			if err == nil {
				info, err = entry.Info()
			}
			switch {
			case errors.Is(err, fs.ErrNotExist): // The file has just been deleted.
				return nil
			case err != nil:
				return err
			}

			used += uint64(max(info.Size(), leastSize))
			if used > limit {
				return fs.SkipAll
			}
			return nil
		})
		if err != nil {
			return true
		}
	}
	return used > limit
}
