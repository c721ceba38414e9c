package sandbox

import (
	"os"
	"path/filepath"
	"testing"
)

func TestProgramsRunBelowAPrivateTemporaryFolder(t *testing.T) {
	private := filepath.Join(t.TempDir(), "private")
	if err := os.Mkdir(private, 0o700); err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", private)

	if out, err := output(newScript(t, new(Sandbox), `ls -d "$(pwd)"`, DefaultLimits())); err != nil {
		t.Errorf("the program cannot reach its folder: %v\n%s", err, out)
	}
}
