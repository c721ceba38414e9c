//go:build unix

package student

import (
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"muster/grader/internal/text"
)

// The go command on the PATH can be an old one. It runs a newer Go in the grader's
// folder, as go.mod says, and elsewhere only if it is told to. Submissions are compiled
// with the newer one in both places.
func TestOldGoCommand(t *testing.T) {
	newer, err := exec.LookPath("go")
	if err != nil {
		t.Fatal(err)
	}
	newer = text.QuoteShell(newer)

	path := os.Getenv("PATH")
	for place, script := range map[string]string{
		"in the grader's folder": `[ "$1" = env ] && exec ` + newer + ` "$@"`,
		"outside GOROOT, as in conda": `[ "$1" = env ] || exec ` + newer + ` "$@"
echo '{"GOROOT": "/no/bin/here", "GOVERSION": "go1.99.0"}' && exit`,
		"without network": `[ "$GOTOOLCHAIN" = local ] && exec ` + newer + ` "$@"`,
		"elsewhere": `case "$GOTOOLCHAIN" in go1.*) GOTOOLCHAIN=local exec ` + newer + ` "$@" ;; esac
[ "$1" = env ] && echo '{"GOROOT": "/old", "GOCACHE": "/old/cache", "GOVERSION": "go1.21.13"}' && exit`,
	} {
		bin := t.TempDir()
		err := os.WriteFile(bin+"/go", []byte("#!/bin/sh\n"+script+"\necho too old >&2\nexit 1\n"), 0o755)
		if err != nil {
			t.Fatal(err)
		}

		t.Setenv("PATH", bin+":"+path)
		tools, err := chooseToolchain("", io.Discard)
		if err != nil {
			t.Fatal(err)
		}
		output, err := exec.Command(tools.command(), "version").CombinedOutput()
		if err != nil || strings.Contains(string(output), "go1.21") {
			t.Errorf("%s: %s: %v: %s", place, tools.command(), err, output)
		}
	}
}

// Whichever Go has built the grader, only a Go that is too old for the exercise downloads another.
func TestDownloadIsRareAndExplained(t *testing.T) {
	const script = `#!/bin/sh
version=$INSTALLED
case "$GOTOOLCHAIN" in go1.*)
	[ "$GOPROXY" != off ] || [ "$GOTOOLCHAIN" = "$CACHED" ] || exit 1
	version=$GOTOOLCHAIN
esac
echo "{\"GOVERSION\": \"$version\"}"
`
	bin := t.TempDir()
	if err := os.WriteFile(bin+"/go", []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)
	t.Setenv("GOTOOLCHAIN", "auto")
	t.Setenv("GOPROXY", "")

	for _, c := range []struct {
		installed, cached, want string
		isTold                  bool
	}{
		{installed: "go1.27.1", want: "go1.27.1"},
		{installed: "go1.27.5 (Red Hat 1.27.5-1.el10_2)", want: "go1.27.5"},
		{installed: "go1.28rc1-X:nodwarf5", want: "go1.28rc1"},
		{installed: "go1.22.0", cached: "go1.27.0", want: "go1.27.0"},
		{installed: "go1.26.8", want: "go1.27.0", isTold: true},
	} {
		t.Setenv("INSTALLED", c.installed)
		t.Setenv("CACHED", c.cached)

		var notices strings.Builder
		got, err := chooseToolchain("", &notices)
		if got.GOVERSION != c.want || strings.Contains(notices.String(), "download Go 1.27.0") != c.isTold {
			t.Errorf("%+v: got %s, %v, %q", c, got.GOVERSION, err, &notices)
		}
	}
}

// If the download fails, an older Go compiles submissions in its own version of the language.
func TestOlderGoOfAVendor(t *testing.T) {
	const script = `#!/bin/sh
case "$GOTOOLCHAIN" in go1.*) exit 1 ;; esac
echo '{"GOVERSION": "go1.25.11 X:nodwarf5"}'
`
	bin := t.TempDir()
	if err := os.WriteFile(bin+"/go", []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)
	t.Setenv("GOTOOLCHAIN", "auto")

	got, err := chooseToolchain("", io.Discard)
	if err != nil || got.name() != "Go 1.25.11" || got.language() != "1.25" {
		t.Errorf("got %q with the language %q, and %v", got.name(), got.language(), err)
	}
}
