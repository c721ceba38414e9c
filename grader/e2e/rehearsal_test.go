//go:build nightly

package e2e

import (
	"fmt"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/student"
)

// TestRehearsal plays a whole course. $SITE is a web server that publishes the folder
// handout-programs, $SYSTEM is this system, and $LEFTOVERS is a temporary folder for a grader that is
// killed, since that can leave a file behind. There are three more commands:
//
//	absent TEXT PATH...  check that a text is in no file there
//	await PATTERN        wait until such a file exists
//	requests DIR FILE   write the published requests of the course in a features folder
func TestRehearsal(t *testing.T) {
	t.Parallel()
	leftovers := gradertest.OpenTempDir(t, nil)

	params := scriptParams(t, "testdata/rehearsal", gradertest.Shipped())
	params.Setup = func(env *testscript.Env) error {
		env.Setenv("LEFTOVERS", leftovers)
		return setUpRehearsal(env)
	}
	params.Cmds["absent"] = checkAbsent
	params.Cmds["await"] = awaitFile
	params.Cmds["requests"] = writeRequests
	testscript.Run(t, params)
}

func setUpRehearsal(env *testscript.Env) error {
	site := httptest.NewServer(http.FileServer(http.Dir(filepath.Join(env.WorkDir, "handout-programs"))))
	env.Defer(site.Close)

	err := setUpScript(env, "", gradertest.Shipped()) // the instructor builds a grader of her own
	env.Setenv("SITE", site.URL)
	env.Setenv("SYSTEM", runtime.GOOS+"-"+runtime.GOARCH)
	env.Setenv("no_proxy", "127.0.0.1")

	// The instructor's grader then shares compiled packages with the handout's.
	env.Setenv("GOFLAGS", "-trimpath")
	env.Setenv("CGO_ENABLED", "0")

	// Nothing is inherited from the make that runs this test.
	env.Setenv("MAKEFLAGS", "")
	env.Setenv("MAKELEVEL", "")
	return err
}

func checkAbsent(ts *testscript.TestScript, _ bool, args []string) {
	secret := args[0]
	search := func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(name)
		if strings.Contains(entry.Name()+string(content), secret) {
			ts.Fatalf("%s has %q", name, secret)
		}
		return err
	}

	for _, path := range args[1:] {
		ts.Check(filepath.WalkDir(ts.MkAbs(path), search))
	}
}

func awaitFile(ts *testscript.TestScript, _ bool, args []string) {
	const backstop = 5 * time.Minute

	began := time.Now()
	for must(filepath.Glob(ts.MkAbs(args[0]))) == nil {
		if time.Since(began) > backstop {
			ts.Fatalf("there is still no %s", args[0])
		}
		time.Sleep(10 * time.Millisecond)
	}
}

func writeRequests(ts *testscript.TestScript, _ bool, args []string) {
	c, err := grading.LoadCourse(course.Sources{Features: ts.MkAbs(args[0])})
	ts.Check(err)

	var requests []byte
	for _, test := range c.Tests() {
		if test.Published != nil {
			requests = fmt.Appendf(requests, "%s\n", student.EncodeRequest(1, test.Published.Request))
		}
	}
	ts.Check(os.WriteFile(ts.MkAbs(args[1]), requests, 0o644))
}
