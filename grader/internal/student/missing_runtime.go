package student

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
)

// ErrNoRuntime means that a build or run script needs a program that is not available on this
// machine.
//
// A Control cannot detect a missing program, because nobody knows beforehand what a script will
// start. So for scripts, and only for scripts, the grader trusts the shell's error message.
var ErrNoRuntime = errors.New("a runtime is missing")

// notFound matches what shells, env and make print if they cannot run a program.
var notFound = regexp.MustCompile(`(?m)(?:` +
	`(?:\d\]?: (?:exec: )?|pyenv: )([\w.+-]+): (?:command not found|not found|Permission denied)|` +
	`\d: command not found: ([\w.+-]+)|` +
	`env: (?:can't execute )?['‘"]?([\w.+-]+)['’"]?: (?:No such file or directory|Permission denied)|` +
	`^make(?:\[\d+\])?: ([\w.+-]+): (?:No such file or directory|Permission denied)` +
	`)$`)

// bashOnly are commands that bash has and sh does not. A script that uses them
// must begin with #!/bin/bash.
var bashOnly = []string{
	"source", "function", "declare", "typeset", "let", "shopt", "pushd", "popd", "mapfile", "readarray", "select",
}

// missingRuntime returns an ErrNoRuntime if a script failed because a program that it needs, such
// as cargo, is not installed, or is installed where submissions cannot reach it. Otherwise it
// returns nil. output is what the script printed.
func (p *Program) missingRuntime(output string) error {
	for _, match := range notFound.FindAllStringSubmatch(output, -1) {
		name := match[1] + match[2] + match[3] + match[4]
		if _, err := os.Lstat(filepath.Join(p.dir, name)); err == nil || slices.Contains(bashOnly, name) {
			continue
		}

		file, err := exec.LookPath(name)
		if err != nil {
			return fmt.Errorf("%w: %w", ErrNoRuntime, notInstalled(name))
		}
		if real, err := filepath.EvalSymlinks(file); err != nil || !inSystem.MatchString(real) {
			return fmt.Errorf("%w: %s is %s, where the submission did not find it; install it in /usr or /opt",
				ErrNoRuntime, name, file)
		}
	}
	return nil
}

// inSystem matches paths in the system folders that every submission can read.
var inSystem = regexp.MustCompile(`^/(usr|opt|bin|sbin|nix/store)/`)

func notInstalled(name string) error { return fmt.Errorf("%s is not installed on this machine", name) }
