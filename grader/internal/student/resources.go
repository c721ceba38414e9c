package student

import (
	"fmt"
	"regexp"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// This file names the limit that a program has met, apart from the limits on time. Either the sandbox has
// killed the program, or the system has refused it something, which the program's error message quotes.
// starter/contract.md states the same limits.

// These patterns match the messages of the system and of the four runtimes.
var (
	noMoreFiles   = regexp.MustCompile(`(?i)too many open files`)
	noMoreDisk    = regexp.MustCompile(`(?i)no space left on device|(?:: |\] )file too large`)
	noMoreThreads = regexp.MustCompile(`can't start new thread|unable to create native thread`)
	noMoreStack   = regexp.MustCompile(`^fatal error: stack overflow`)
)

// limitMet returns a sentence that states the limit which has ended a process, or "". excess is the
// sandbox's word, and message the program's. The sentence is true even if the machine has run out first.
func (p *Program) limitMet(limits Limits, excess sandbox.Excess, message string) string {
	resources := p.resources(limits)
	memory := fmt.Sprintf("%d MiB of memory", resources.Memory>>20)
	threads := fmt.Sprintf("%d threads", resources.Threads)

	var limit string
	switch {
	case excess == sandbox.OutOfMemory:
		limit = memory
	case excess == sandbox.TooManyThreads:
		limit = threads
	case excess == sandbox.OutOfDisk, noMoreDisk.MatchString(message):
		limit = fmt.Sprintf("%d MiB of files", resources.Disk>>20)
	case noMoreFiles.MatchString(message):
		limit = fmt.Sprintf("%d open files", resources.OpenFiles)
	case noMoreThreads.MatchString(message): // Each thread's stack takes memory.
		limit = threads + ", within " + memory
	case noMoreStack.MatchString(message):
		limit = fmt.Sprintf("%d MiB of stack", goStack>>20)
	case outOfMemory.MatchString(message) && p.Language == submission.Java:
		limit = fmt.Sprintf("%d MiB of heap", javaHeap>>20)
	case outOfMemory.MatchString(message):
		limit = memory
	default:
		return ""
	}
	return "The limit is " + limit + "."
}

// CheckUlimit returns an error if the system has refused a program something of which the grader's own shell
// allows less than the exercise promises. The program may then be within its limits.
func CheckUlimit(a group.Answer) error {
	var flags []string
	switch {
	case a.Fault == nil, a.ExceedsLimit():
	case a.HasCause(group.OutOfMemory):
		flags = []string{"-d", "-v"}
	case noMoreFiles.MatchString(a.Fault.Quote):
		flags = []string{"-n"}
	case noMoreDisk.MatchString(a.Fault.Quote):
		flags = []string{"-f"}
	case noMoreThreads.MatchString(a.Fault.Quote): // Each thread's stack takes memory.
		flags = []string{"-u", "-d", "-v"}
	}

	if i := slices.IndexFunc(flags, sandbox.IsLowered); i >= 0 {
		return fmt.Errorf("the program has met a limit, and this machine's \"ulimit %s\" is below what the "+
			"exercise promises; raise it, or grade on another machine", flags[i])
	}
	return nil
}

// isExhausted reports whether the limit that limitMet finds is one on files or threads.
func isExhausted(excess sandbox.Excess, message string) bool {
	if excess != "" {
		return excess != sandbox.OutOfMemory
	}
	return noMoreFiles.MatchString(message) || noMoreDisk.MatchString(message) || noMoreThreads.MatchString(message)
}
