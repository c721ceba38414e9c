package sandbox

import (
	"fmt"
	"os"
	"strconv"
	"strings"
)

// A small container runs out of memory before a program reaches its limit. Linux's OOM killer then ends the
// largest process. If a program has spread its memory over many small ones, that is the grader, or another
// student's program. So the sandbox ranks the processes with oom_score_adj, which adds thousandths of all memory
// to a process's size: any program goes before the grader, and a greedy one before the others.
const (
	programLead = 500 // This is added to the grader's rank, which Kubernetes, for one, may have raised.
	greedyRank  = 1000

	// greedyMemory is the number of bytes, in all its processes, from which a program is greedy.
	greedyMemory = 256 << 20
)

// programRank returns the rank for a program, in a process that still has the grader's.
func programRank() int {
	content := string(readProc("/proc/self/oom_score_adj"))
	inherited, _ := strconv.Atoi(strings.TrimSpace(content)) // After an error, this is Linux's default, 0.
	return min(inherited+programLead, greedyRank)
}

// rank sets the oom_score_adj of some processes, which their children inherit. It ignores errors, since a process
// may have ended, and a container may forbid this.
func rank(adjustment int, pids ...int) {
	for _, pid := range pids {
		_ = os.WriteFile(fmt.Sprintf("/proc/%d/oom_score_adj", pid), []byte(strconv.Itoa(adjustment)), 0)
	}
}
