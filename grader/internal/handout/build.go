package handout

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/cli"
)

// A builder builds the grader and the lab for one system. With the same version of Go, the same source gives
// the same bytes.
type builder struct {
	source string // source is the root folder of Muster's source.
	system string // system has the form GOOS-GOARCH.

	// isForHandout leaves out the built-in course, and the instructors' commands from the help. Otherwise the
	// programs get their cli.InstalledNames.
	isForHandout bool

	// env has further variables for the go command.
	env []string
}

// HasSource reports whether a folder is the root of Muster's source.
func HasSource(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, ownFiles))
	return err == nil
}

// checkSystems returns an error unless each system is one of AllSystems.
func checkSystems(systems []string) error {
	for _, system := range systems {
		if !slices.Contains(AllSystems, system) {
			return fmt.Errorf("there is no system %q; choose from %s", system, strings.Join(AllSystems, ","))
		}
	}
	return nil
}

// archive returns a tar.gz file that unpacks the programs and the licencesFile into a folder.
func (b builder) archive(ctx context.Context, folder string) ([]byte, error) {
	programs, err := b.programs(ctx)
	if err != nil {
		return nil, err
	}
	licences, err := b.licences(ctx)
	if err != nil {
		return nil, fmt.Errorf("collecting the licences: %w", err)
	}

	files := map[string][]byte{path.Join(folder, licencesFile): licences}
	var executables []string
	for name, content := range programs {
		files[path.Join(folder, name)] = content
		executables = append(executables, path.Join(folder, name))
	}
	return pack(files, executables)
}

// programs returns the two programs without their symbols, keyed by their file names.
func (b builder) programs(ctx context.Context) (map[string][]byte, error) {
	dir, err := os.MkdirTemp(os.Getenv("GOTMPDIR"), "muster-programs-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	b.env = []string{"GOTMPDIR=" + dir} // A build that is stopped leaves its own temporary files behind.
	if _, err := b.runGo(ctx, "build", "-ldflags=-s", "-o", dir); err != nil {
		return nil, err
	}

	programs := map[string][]byte{}
	for built, name := range cli.InstalledNames {
		if b.isForHandout {
			name = built
		}
		content, readErr := os.ReadFile(filepath.Join(dir, b.fileName(built)))
		programs[b.fileName(name)], err = content, errors.Join(err, readErr)
	}
	return programs, err
}

// fileName returns the name of a program's file.
func (b builder) fileName(program string) string {
	if strings.HasPrefix(b.system, "windows") {
		return program + ".exe"
	}
	return program
}

// runGo runs go build or go list on the two programs, and returns the standard output. Both commands get the
// same settings, so that they see the same packages.
func (b builder) runGo(ctx context.Context, args ...string) ([]byte, error) {
	if b.isForHandout {
		args = append(args, "-tags=handout")
	}
	goos, goarch, _ := strings.Cut(b.system, "-")
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Args = append(cmd.Args, "-trimpath", "-buildvcs=false", "./grader", "./grader/lab")
	cmd.Dir = b.source
	cmd.Env = append(cmd.Environ(), "CGO_ENABLED=0", "GOOS="+goos, "GOARCH="+goarch)
	cmd.Env = append(cmd.Env, b.env...)

	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%w\n%s", err, &stderr)
	}
	return output, nil
}
