package cli

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/spf13/pflag"
)

// echo runs a command that prints its flag --out and its folder, and returns all output.
func echo(t *testing.T, home, line string) string {
	t.Setenv("HOME", home)
	t.Setenv("USERPROFILE", home)

	var out string
	app := App{Name: "grader", Commands: []Command{{
		Name:  "echo",
		Args:  OwnFolder,
		Flags: func(f *pflag.FlagSet) { f.StringVar(&out, "out", "", "") },
		Run: func(_ context.Context, std Streams, _ []string) error {
			_, err := fmt.Fprintln(std.Out, out, std.Invocation.Folder)
			return err
		},
	}}}

	var printed strings.Builder
	app.Run(t.Context(), Streams{Out: &printed, Err: &printed}, strings.Fields("echo "+line))
	return strings.TrimSpace(printed.String())
}

func TestTildeIsTheHomeFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("~old", 0o755); err != nil {
		t.Fatal(err)
	}

	for line, want := range map[string]string{
		"--out=~/a ~/b":    "/home/ann/a /home/ann/b",
		"--out ~/a/ -- ~/": "/home/ann/a/ /home/ann/",
		"--out=~ ~":        "/home/ann ~",
		"--out ~@a/b ~b":   "~@a/b ~b",
		"--out=./~/a b=~/": "./~/a b=~/",
		"~old/a":           "~old/a",
		"--out=~bob/a":     `grader echo: your shell has not replaced the ~bob/ in "~bob/a": write the full path`,
	} {
		if got := echo(t, "/home/ann", line); got != want {
			t.Errorf("%s: got %q, want %q", line, got, want)
		}
	}

	if got := echo(t, "", "--out=~/a"); !strings.HasSuffix(got, "write the full path") {
		t.Errorf("without a home folder: got %q", got)
	}
}
