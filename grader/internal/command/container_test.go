//go:build slow

package command

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/text"
)

const oneRule = `@points:1
Feature: Ranges

  Scenario: One order
    Given topic "orders" has 1 partition
    And member "ann" subscribes to "orders"
    When the leader assigns the partitions
    Then member "ann" owns partition 0 of "orders"
`

// withoutSandbox makes this machine one of the given kind that has only the portable sandbox, and the named
// engines, which print their arguments. It enters a course's folder, and returns the folder above that.
func withoutSandbox(t *testing.T, kind host, engines ...string) string {
	real := findHost
	findHost = func() host { return kind }
	t.Cleanup(func() { findHost = real })

	bin := gradertest.Tree{"true": "#!/bin/sh\nexit 1\n"} // No sandbox passes its trial with this.
	for _, name := range engines {
		bin[name] = "#!/bin/sh\nprintf '%s|' " + name + ` "$@"; echo` + "\n"
	}
	t.Setenv("PATH", bin.Write(t, t.TempDir()))

	home := gradertest.Tree{
		"my course/features/1-range/1-ranges.feature": oneRule,
		"my course/grader/deploy/Containerfile":       "",
		"my course/all work/ann/notes.txt":            "",
		"my course/grades.csv":                        "Login,Lab 3\nann,\n",
		"Downloads/export/ann/notes.txt":              "",
	}.Write(t, t.TempDir())
	t.Chdir(filepath.Join(home, "my course"))
	return home
}

// refuse runs a command that must be refused, and returns its error.
func refuse(t *testing.T, args ...string) string {
	t.Helper()
	code, _, errs := call(args...)
	if code != cli.ExitError {
		t.Fatalf("%q: exit %d, %s", args, code, errs)
	}
	return errs
}

// paste runs the commands of a refusal in a shell, and returns what the engine has received. TAG stands for the
// image's tag, and ~ for home.
func paste(t *testing.T, refusal, home string) string {
	t.Helper()
	commands := strings.Join(regexp.MustCompile(`(?m)^  .*\n`).FindAllString(refusal, -1), "")
	received, err := exec.Command("/bin/sh", "-ec", commands).CombinedOutput()
	if err != nil {
		t.Fatalf("%v: %s\n%s", err, received, refusal)
	}

	tag := regexp.MustCompile(regexp.QuoteMeta(cli.Version) + `-[0-9a-f]{16}\b`)
	return tag.ReplaceAllString(strings.ReplaceAll(string(received), home, "~"), "TAG")
}

func TestMacIsShownTheContainer(t *testing.T) {
	home := withoutSandbox(t, macHost, "podman", "docker")
	if code, _, errs := call("class", "--unsafe", "all work"); code != cli.ExitOK {
		t.Fatal(errs)
	}

	const podman = "podman|build|--tag|muster:TAG|--build-arg|TAG=TAG|--file|grader/deploy/Containerfile|" +
		"grader/deploy|\npodman|run|--rm|-it|--pull|never|--network|none|--userns|keep-id|" +
		"--security-opt|label=disable|--env|MUSTER_SEED|--volume|~/my course:/course|muster:TAG|"
	for typed, want := range map[string]string{
		"class|--make|~/my course/all work":                 "class|all work",
		"class|--sandbox=restricted|--fresh=false|all work": "class|--sandbox|restricted|--fresh=false|all work",
		"class|--out|../my course/a/b|--shard|1/2|all work|--seed|7": "class|--shard|1/2|--seed|7|--out|a/b|" +
			"all work",
		"class|--gradebook|~/my course/grades.csv|--id|Login|--grade|Lab 3|--max=9|--lower|all work": "class|" +
			"--id|Login|--grade|Lab 3|--max|9|--lower|--gradebook|grades.csv|all work",
		"appeal|./all work|ann":                            "appeal|all work|ann",
		"appeal|--sandbox|restricted|--|all work|-O'Neil":  "appeal|--sandbox|restricted|--|all work|-O'Neil",
		"quiz|--student|ann|all work|~/my course/all work": "quiz|--student|ann|all work|all work",
	} {
		refusal := refuse(t, strings.Split(strings.ReplaceAll(typed, "~", home), "|")...)
		if got := paste(t, refusal, home); got != podman+want+"|\n" {
			t.Errorf("%s: the engine gets\n%s", typed, got)
		}

		rows := 0
		for line := range strings.Lines(refusal) {
			rows += len(text.Wrap("", line, text.Columns))
			if strings.HasPrefix(line, " ") && text.Width(strings.TrimSuffix(line, "\n")) > text.Columns {
				t.Errorf("%s: too wide: %s", typed, line)
			}
		}
		if rows >= 24 {
			t.Errorf("%s: too long:\n%s", typed, refusal)
		}
	}
}

func TestDockerFromAnotherFolder(t *testing.T) {
	home := withoutSandbox(t, macHost, "docker")
	t.Chdir(home)
	t.Setenv("MUSTER_SEED", "4815162342")

	refusal := refuse(t, "class", "--features=my course/features", "--out=my course/results", "my course/all work")
	want := "docker|build|--tag|muster:TAG|--build-arg|TAG=TAG|--file|~/my course/grader/deploy/Containerfile|" +
		"~/my course/grader/deploy|\ndocker|run|--rm|-it|--pull|never|--network|none|" +
		fmt.Sprintf("--user|%d:%d|", os.Getuid(), os.Getgid()) + "--env|MUSTER_SEED|--volume|~/my course:/course|" +
		"muster:TAG|class|--out|results|--features|features|all work|\n"
	if got := paste(t, refusal, home); got != want {
		t.Errorf("the engine gets\n%s", got)
	}
	if strings.Contains(refusal, "4815162342") || !strings.Contains(refusal, "exported your MUSTER_SEED") {
		t.Errorf("the seed is shown, or may get lost:\n%s", refusal)
	}
}

func TestFileOutsideTheCourse(t *testing.T) {
	home := withoutSandbox(t, macHost, "podman")
	for link, target := range map[string]string{"linked": "../Downloads/export", "all work/bob": home + "/Downloads"} {
		if err := os.Symlink(target, link); err != nil {
			t.Fatal(err)
		}
	}

	for typed, want := range map[string]string{
		"class|../Downloads/export":             "  ~/Downloads/export\n",
		"class|--out|../r|../Downloads/export/": "  ~/r\n  ~/Downloads/export\n",
		"class|linked":                          "  ~/my course/linked, a link to ../Downloads/export\n",
		"class|all work":                        "  ~/my course/all work/bob, a link to ~/Downloads\n",
	} {
		got := strings.ReplaceAll(refuse(t, strings.Split(typed, "|")...), home, "~")
		if !strings.Contains(got, "not these:\n"+want+"Move them into") || strings.Contains(got, "podman") {
			t.Errorf("%s: got\n%s", typed, got)
		}
	}
}

func TestEachMachineIsShownItsWay(t *testing.T) {
	for kind, want := range map[host]string{
		linuxHost:     "Install bubblewrap",
		containerHost: "a newer Docker or Podman on a Mac or Windows, and a newer kernel on Linux",
		windowsHost:   "WSL",
		macHost:       "Install Podman or Docker",
	} {
		withoutSandbox(t, kind)
		for _, flag := range []string{"--sandbox=restricted", "--fresh"} {
			if got := refuse(t, "class", flag, "all work"); !strings.Contains(got, want) {
				t.Errorf("%s: got %s, want %q", flag, got, want)
			}
		}
	}
}

func TestMacThatNeedsTheFullSandbox(t *testing.T) {
	withoutSandbox(t, macHost, "podman")
	got := refuse(t, "class", "--sandbox=full", "all work")
	if !strings.Contains(got, "bubblewrap") || strings.Contains(got, "podman") {
		t.Errorf("got %s", got)
	}
}

func TestCourseWithoutTheRecipe(t *testing.T) {
	withoutSandbox(t, macHost, "podman")
	if err := os.RemoveAll("grader"); err != nil {
		t.Fatal(err)
	}
	if got := refuse(t, "class", "all work"); !strings.Contains(got, "CHANGELOG.md") {
		t.Errorf("got %s", got)
	}
}
