package handout

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// A Builder builds packages from Muster's source. With the same version of Go, the same source gives the
// same bytes.
type Builder struct {
	Source string // Source is the root folder.
}

// HasSource reports whether a folder is the root of Muster's source.
func HasSource(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, "grader", "main.go"))
	return err == nil
}

// Systems returns AllSystems.
func (Builder) Systems() []string { return AllSystems }

// Package builds the two programs, without their symbols.
func (b Builder) Package(ctx context.Context, system string) (Package, error) {
	dir, err := os.MkdirTemp(os.Getenv("GOTMPDIR"), "muster-programs-")
	if err != nil {
		return Package{}, err
	}
	defer os.RemoveAll(dir)

	p := Package{system: system, programs: map[string][]byte{}}
	if p.licences, err = b.licences(ctx, system); err != nil {
		return p, err
	}
	if err := writeOverlay(dir, p.licences); err != nil {
		return p, err
	}

	build := b.goCommand(ctx, system, "build", "-ldflags=-s", "-overlay", filepath.Join(dir, overlayFile), "-o", dir)
	build.Env = append(build.Env, "GOTMPDIR="+dir) // A build that is stopped leaves its own temporary files behind.
	if _, err := outputOf(build); err != nil {
		return p, fmt.Errorf("building the programs for %s: %w", system, err)
	}

	for program := range handoutNames {
		if p.programs[program], err = os.ReadFile(filepath.Join(dir, fileName(program, system))); err != nil {
			return p, err
		}
	}
	return p, nil
}

// goCommand returns go build or go list for the two programs. Both commands get the same settings, so that
// they see the same packages.
func (b Builder) goCommand(ctx context.Context, system string, args ...string) *exec.Cmd {
	goos, goarch, _ := strings.Cut(system, "-")
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Args = append(cmd.Args, "-trimpath", "-buildvcs=false", "./grader", "./grader/lab")
	cmd.Dir = b.Source
	cmd.Env = append(cmd.Environ(), "CGO_ENABLED=0", "GOOS="+goos, "GOARCH="+goarch)
	return cmd
}

// outputOf returns the standard output of a command. An error has its standard error.
func outputOf(cmd *exec.Cmd) ([]byte, error) {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	output, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%w\n%s", err, &stderr)
	}
	return output, nil
}
