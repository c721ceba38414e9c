package e2e

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/sandbox"
)

// fakeNode takes the place of Node, and runs spies. A spy is a submission that tells a test what it can
// read, or what it has been sent. It cannot be a Go program, since the sandbox shows those no file at all,
// and make test may need no other language. So a spy is a shell script in a file assign.js, which begins
// with the line "# A spy". It runs for each $request, and may set the fields of the $answer. The
// sandbox does not pass on the transcript's $WORK, so a spy has that folder in $work.
//
// Like the shim of a version manager, fakeNode obeys a file .nvmrc when the grader asks for its path.
// It neither checks a program's syntax, nor runs the recorder of traces.
const fakeNode = `#!/bin/sh
case "$*" in
--print*) [ ! -f .nvmrc ] || . ./.nvmrc; printf '%s\n' "$0" ;;
--version) echo v20.0.0 ;;
*--check* | *--expose-internals*) ;;
*)
	work=${0%/bin/node}
	read -r title < assign.js
	while IFS=:, read -r _ id request; do
		answer='"error": "not written yet"'
		[ "$title" != "# A spy" ] || . ./assign.js
		echo "{\"id\": $id, $answer}"
	done
esac
`

// The grader takes the strongest level whose trial succeeds. A trial runs the command true, which the
// full level starts with bwrap. So a command that fails takes levels away.
const failingCommand = "#!/bin/sh\nexit 1\n"

func TestConfinedSpies(t *testing.T) {
	t.Parallel()
	for _, level := range []sandbox.Level{sandbox.Restricted, sandbox.Full} {
		t.Run(level.String(), func(t *testing.T) { runSpies(t, "testdata/spies/confined", level) })
	}
}

func TestPortableSpies(t *testing.T) { runSpies(t, "testdata/spies/portable", sandbox.Portable) }

// runSpies runs the transcripts in a folder as if the machine had no stronger sandbox than level.
// Besides what scriptParams describes, they have $LEVEL, the test's own $PID, and the folder bin, which
// is first on the PATH. If the tests run as root, a spy has a user of its own, for whom each transcript
// opens its files with chmod.
func runSpies(t *testing.T, dir string, level sandbox.Level) {
	t.Parallel()
	if _, err := sandbox.At(level); err != nil {
		t.Skip(err)
	}

	bin := gradertest.Tree{"node": fakeNode}
	switch level {
	case sandbox.Portable:
		bin["true"] = failingCommand
	case sandbox.Restricted:
		bin["bwrap"] = failingCommand
	}

	params := scriptParams(t, dir, gradertest.Course())
	params.WorkdirRoot = gradertest.OpenTempDir(t, nil)
	addSetup(&params, func(env *testscript.Env) error {
		env.Setenv("LEVEL", level.String())
		env.Setenv("PID", strconv.Itoa(os.Getpid()))
		env.Setenv("PATH", bin.Write(t, filepath.Join(env.WorkDir, "bin"))+":"+os.Getenv("PATH"))
		return nil
	})
	testscript.Run(t, params)
}
