package gradertest

import (
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"
)

// Kafka returns the folder of a submission that answers with Kafka's own
// classes. It skips the test if there is no JDK or no Maven.
func Kafka(t testing.TB) string {
	t.Helper()
	skipWithout(t, "java", "javac", "mvn")
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(filepath.Join(root(), "grader/internal/kafka/reference/testdata/kafka"))); err != nil {
		t.Fatal(err)
	}
	download := exec.Command("mvn", "--batch-mode", "--quiet", "-Dstyle.color=never",
		"dependency:copy-dependencies", "-DoutputDirectory="+filepath.Join(dir, "lib"))
	download.Dir = dir
	if output, err := download.CombinedOutput(); err != nil {
		t.Fatalf("downloading Kafka's classes: %v\n%s", err, output)
	}
	return dir
}

// StartKafka starts a broker of Apache Kafka and returns its address. It skips the
// test if there is no Java or no Maven.
func StartKafka(t *testing.T) string {
	t.Helper()
	skipWithout(t, "sh", "java", "mvn")
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	port := free.Addr().(*net.TCPAddr).Port // the broker also takes the next one, which is nearly always free
	free.Close()
	broker := exec.Command("sh", filepath.Join(root(), "grader/lab/internal/live/testdata/interop/broker/start"), filepath.Join(cache, "muster-interop", "broker"), fmt.Sprint(port))
	broker.Stdout, broker.Stderr = os.Stderr, os.Stderr
	if err := broker.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { broker.Process.Kill(); broker.Wait() })
	address := fmt.Sprint("127.0.0.1:", port)
	for end := time.Now().Add(2 * time.Minute); time.Now().Before(end); time.Sleep(200 * time.Millisecond) {
		if conn, err := net.Dial("tcp", address); err == nil {
			conn.Close()
			return address
		}
	}
	t.Fatalf("Apache Kafka does not answer at %s", address)
	return ""
}

// skipWithout skips the test if one of the commands that Kafka needs is not installed.
func skipWithout(t testing.TB, commands ...string) {
	t.Helper()
	for _, command := range commands {
		if _, err := exec.LookPath(command); err != nil {
			t.Skipf("Kafka needs %s: %v", command, err)
		}
	}
}
