package class

import (
	"fmt"
	"os"
	"os/exec"
	"syscall"
	"testing"
)

// BenchmarkMemory measures the most memory that a class takes, without the
// processes that grade. It should hardly grow with the size of the class.
func BenchmarkMemory(b *testing.B) {
	for _, n := range []int{200, 2000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			dir := fakeClass(b, n)
			var bytes int64
			for b.Loop() {
				cmd := exec.Command(os.Args[0], "fake-class", dir, b.TempDir())
				if out, err := cmd.CombinedOutput(); err != nil {
					b.Fatalf("%v\n%s", err, out)
				}
				bytes = max(bytes, cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss<<10)
			}
			b.ReportMetric(float64(bytes)/(1<<20), "MiB")
		})
	}
}
