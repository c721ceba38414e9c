//go:build nightly && unix

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// useOldestRuntimes installs the oldest Python and Node that the guides promise, and puts them first on the PATH.
func useOldestRuntimes(t *testing.T) {
	conda, err := exec.LookPath("micromamba")
	if err != nil {
		conda, err = exec.LookPath("conda")
	}
	if err != nil {
		t.Skip("neither micromamba nor conda is installed")
	}

	prefix := filepath.Join(gradertest.OpenTempDir(t, nil), "oldest")
	create := exec.CommandContext(t.Context(), conda, "create", "--quiet", "--yes", "--prefix", prefix,
		"--override-channels", "--channel", "conda-forge", "python=3.8", "nodejs=18")
	if output, err := create.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	t.Setenv("PATH", filepath.Join(prefix, "bin")+":"+os.Getenv("PATH"))
}

// These assignors give every member a partition that does not exist. A test puts a statement into line 7.
const (
	wrongPython = `class Cursor:
    __slots__ = ("at",)

def assign_range(topics, members):
    cursor = Cursor()
    cursor.at = 7
    STATEMENT
    return {m.id: {t.name: [7, 7] for t in topics} for m in members}
`
	wrongJavaScript = `class Cursor {
  #at = 7;
}
exports.assignRange = (topics, members) => {
  const cursor = new Cursor(), numbers = (function* () {})();
  const owned = Object.fromEntries(topics.map((t) => [t.name, [7, 7]]));
  STATEMENT;
  return Object.fromEntries(members.map((m) => [m.id, owned]));
};
`
)

func TestOldestRuntimes(t *testing.T) {
	useOldestRuntimes(t)
	withTrace := settings()
	withTrace.Tracing = explain.TraceAll

	for _, c := range []struct{ language, runtime, file, wrong, values, crash, message string }{
		{
			language: "python", runtime: "Python 3.8.", file: "assign.py",
			wrong: wrongPython, values: "cursor=Cursor(at=7)",
			crash: "topics[99]", message: "IndexError",
		},
		{
			language: "javascript", runtime: "Node 18.", file: "assign.js",
			wrong: wrongJavaScript, values: "cursor={#at: 7} numbers=<Generator>",
			crash: "topics[99].name", message: "TypeError",
		},
	} {
		t.Run(c.language, func(t *testing.T) {
			dir := filepath.Join(t.TempDir(), "starter")
			if err := os.CopyFS(dir, os.DirFS("../languages/"+c.language+"/solution")); err != nil {
				t.Fatal(err)
			}
			r := grade(t, dir)
			if r.Verdict != report.Pass || r.Points != 100 || !strings.HasPrefix(r.Runtime, c.runtime) {
				t.Fatalf("the solution gets %d points with %s. %s", r.Points, r.Runtime, r.Next)
			}

			// The solution's other strategies import from its assignor.
			if err := os.Remove(filepath.Join(dir, "strategies"+filepath.Ext(c.file))); err != nil {
				t.Fatal(err)
			}
			for statement, want := range map[string]string{"topics": "yours", c.crash: c.message} {
				gradertest.WriteFile(t, filepath.Join(dir, c.file), strings.Replace(c.wrong, "STATEMENT", statement, 1))
				r := gradeWith(t, dir, must(shipped()), withTrace)
				screen := strings.Join(strings.Fields(screenOf(t, r)), " ")

				checkContains(t, screen, "Score: 45 of 100", c.values, want)
				if crashes := strings.Contains(screen, c.file+":7. "); crashes != (statement == c.crash) {
					t.Errorf("with the statement %s: %s", statement, screen)
				}
			}
		})
	}
}
