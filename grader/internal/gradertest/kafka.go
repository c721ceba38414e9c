package gradertest

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// Kafka returns the folder of a submission that answers with Kafka's own
// classes. It skips the test if there is no JDK or no Maven.
func Kafka(t testing.TB) string {
	t.Helper()
	for _, command := range []string{"java", "javac", "mvn"} {
		if _, err := exec.LookPath(command); err != nil {
			t.Skipf("Kafka needs %s: %v", command, err)
		}
	}

	source := filepath.Join(Root(), "grader/internal/kafka/reference/testdata/kafka")
	dir := t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS(source)))

	download := exec.Command("mvn", "--batch-mode", "--quiet", "-Dstyle.color=never",
		"dependency:copy-dependencies", "-DoutputDirectory="+filepath.Join(dir, "lib"))
	download.Dir = dir
	if output, err := download.CombinedOutput(); err != nil {
		t.Fatalf("downloading Kafka's classes: %v\n%s", err, output)
	}
	return dir
}
