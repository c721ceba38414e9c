//go:build nightly

package platforms

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"muster/grader/internal/gradertest"
)

const (
	chaosRounds = 50
	chaosUser   = 60_999 // nobody else has its processes
)

// machine is a place in which a class is graded, and which the test can break. The grader runs as
// an ordinary user, with a small disk for temporary files and a build cache of its own.
type machine struct {
	t                *testing.T
	dir, temp, cache string
}

// TestChaos breaks the machine at random moments while a class is graded. Each cell of the
// gradebook must be correct or empty, and the next run must fill in the empty ones.
func TestChaos(t *testing.T) {
	if os.Getuid() != 0 {
		t.Skip("breaking the machine needs root")
	}
	m := newMachine(t)
	want := map[string]string{"correct-go": "100", "correct-py": "100", "crashes": "45", "does-not-compile": "0"}

	faults := []func(){m.limitProcesses, m.fillDisk, m.closeCache, m.deleteFromCache, m.killOne, m.killPrograms}
	empty := 0
	for round := range chaosRounds {
		os.RemoveAll(m.dir + "/results")
		ctx, stop := context.WithCancel(t.Context())
		repaired := make(chan bool)
		go func() {
			for pause(ctx, 2*time.Second) {
				faults[round%len(faults)]()
			}
			close(repaired)
		}()

		cells, err := m.grade()
		stop()
		<-repaired
		for name, cell := range cells {
			if cell == "" && err != nil {
				empty++
			} else if cell != want[name] {
				t.Errorf("round %d: %s has %q, and the run ended with %v", round, name, cell, err)
			}
		}

		if cells, err = m.grade(); err != nil || fmt.Sprint(cells) != fmt.Sprint(want) {
			t.Fatalf("round %d, after the repair: %v, %v", round, cells, err)
		}
	}

	t.Logf("%d of %d cells were empty before the repair", empty, chaosRounds*len(want))
	if empty == 0 {
		t.Error("the faults had no effect")
	}
}

func newMachine(t *testing.T) *machine {
	dir := gradertest.OpenTempDir(t, nil)
	m := &machine{t: t, dir: dir, temp: dir + "/temp", cache: dir + "/cache"}

	python := gradertest.ReadTree(t, "../../languages/python/solution")
	delete(python, "strategies.py")
	python.Write(t, dir+"/class/correct-py")
	gradertest.ReadTree(t, gradertest.Solution(t)).Write(t, dir+"/class/correct-go")
	crashes := gradertest.Solution(t, gradertest.After(gradertest.AssignBegins, `panic("always")`))
	gradertest.ReadTree(t, crashes).Write(t, dir+"/class/crashes")

	// This upload has two programs. A fault during the better one's trial must not let the other win.
	gradertest.Tree{"assign.py": "def assign_range(:"}.Write(t, dir+"/class/crashes/starter-python")

	gradertest.ReadTree(t, gradertest.Features(gradertest.Shipped())).Write(t, dir+"/features")
	gradertest.ReadTree(t, gradertest.Root()+"/golden").Write(t, dir+"/golden")
	gradertest.Tree{
		"class/does-not-compile/main.go": "package main\n\nfunc main() { return 1 }\n",
		"grades.csv": "id,grade,Max Points\ncorrect-go,,100\ncorrect-py,,100\n" +
			"crashes,,100\ndoes-not-compile,,100\n",
		"grader": gradertest.ReadFile(t, "/proc/self/exe"),
	}.Write(t, dir)

	err := errors.Join(os.Mkdir(m.temp, 0o755), os.Mkdir(m.cache, 0o755),
		exec.Command("chown", "-R", strconv.Itoa(chaosUser), dir).Run(),
		unix.Mount("chaos", m.temp, "tmpfs", 0, "size=200m,mode=1777"))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { unix.Unmount(m.temp, unix.MNT_DETACH) })
	return m
}

// grade runs the class, and returns the cells of the gradebook, if there is one.
func (m *machine) grade() (map[string]string, error) {
	const args = "class --jobs 2 --gradebook grades.csv --confirm download --id id --grade grade class"

	cmd := exec.Command(m.dir+"/grader", strings.Fields(args)...)
	cmd.Dir = m.dir
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + m.dir, "TMPDIR=" + m.temp, "GOCACHE=" + m.cache}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: chaosUser, Gid: chaosUser}}
	out, err := cmd.CombinedOutput()
	if err != nil {
		err = fmt.Errorf("%w: %s", err, out)
	}

	content, _ := os.ReadFile(m.dir + "/results/gradebook.csv") // a run that was killed has none
	rows, _ := csv.NewReader(strings.NewReader(string(content))).ReadAll()
	cells := map[string]string{}
	for _, row := range rows[min(1, len(rows)):] {
		cells[row[0]] = row[1]
	}
	return cells, err
}

// pause sleeps for a random time up to longest, and reports whether ctx still runs.
func pause(ctx context.Context, longest time.Duration) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(rand.N(longest)):
		return true
	}
}

// Each fault lasts for a random time, and then repairs what it can.
func awhile() { time.Sleep(rand.N(2 * time.Second)) }

// processes returns the ids of the user's processes.
func (m *machine) processes() []int {
	var pids []int
	dirs, _ := filepath.Glob("/proc/[0-9]*")
	for _, dir := range dirs {
		var stat unix.Stat_t
		if pid, _ := strconv.Atoi(filepath.Base(dir)); unix.Stat(dir, &stat) == nil && stat.Uid == chaosUser {
			pids = append(pids, pid)
		}
	}
	slices.Sort(pids)
	return pids
}

// limitProcesses lets the user have about as many threads as are running.
func (m *machine) limitProcesses() {
	set := func(limit uint64) {
		for _, pid := range m.processes() {
			var now unix.Rlimit
			if unix.Prlimit(pid, unix.RLIMIT_NPROC, nil, &now) == nil {
				unix.Prlimit(pid, unix.RLIMIT_NPROC, &unix.Rlimit{Cur: min(limit, now.Max), Max: now.Max}, nil)
			}
		}
	}
	set(40 + rand.Uint64N(80))
	awhile()
	set(unix.RLIM_INFINITY)
}

func (m *machine) fillDisk() {
	const almost = 6 << 20 // bytes

	var disk unix.Statfs_t
	unix.Statfs(m.temp, &disk)
	free := int64(disk.Bavail) * disk.Bsize
	os.WriteFile(m.temp+"/filler", make([]byte, max(0, free-rand.Int64N(almost))), 0o600)
	awhile()
	os.Remove(m.temp + "/filler")
}

func (m *machine) closeCache() {
	os.Chmod(m.cache, 0)
	awhile()
	os.Chmod(m.cache, 0o755)
}

func (m *machine) deleteFromCache() {
	files, _ := filepath.Glob(fmt.Sprintf("%s/%02x/*", m.cache, rand.N(256)))
	for _, file := range files {
		os.Remove(file)
	}
}

// killOne kills some process that the class has started.
func (m *machine) killOne() {
	if pids := m.processes(); len(pids) > 1 {
		unix.Kill(pids[1+rand.N(len(pids)-1)], unix.SIGKILL)
	}
}

// killPrograms kills the compilers and the students' programs, some times in a row.
func (m *machine) killPrograms() {
	for range 1 + rand.N(10) {
		for _, pid := range m.processes() {
			name, _ := os.ReadFile(fmt.Sprintf("/proc/%d/comm", pid))
			if slices.Contains([]string{"program", "python3", "compile", "link"}, strings.TrimSpace(string(name))) {
				unix.Kill(pid, unix.SIGKILL)
			}
		}
		time.Sleep(rand.N(300 * time.Millisecond))
	}
}
