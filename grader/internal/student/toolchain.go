package student

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"go/build"
	"go/version"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync"
)

// toolchain is the Go that compiles submissions.
type toolchain struct{ GOROOT, GOCACHE, GOVERSION string }

// command returns the path of its go command. Some distributions, such as conda, keep that
// outside GOROOT.
func (t toolchain) command() string {
	if inRoot, err := exec.LookPath(filepath.Join(t.GOROOT, "bin", "go")); err == nil {
		return inRoot
	}
	onPath, _ := exec.LookPath("go") // chooseToolchain has run it
	return onPath
}

// isStandard reports whether an import path is that of a folder of the standard library.
func (t toolchain) isStandard(path string) bool {
	_, err := os.Stat(filepath.Join(t.GOROOT, "src", path))
	return err == nil
}

var publicPackage = regexp.MustCompile(`^[a-z0-9]+(/[a-z0-9]+)*$`)

// canImport reports whether a path is that of a package of the standard library which every program
// may import.
func (t toolchain) canImport(path string) bool {
	elements := strings.Split(path, "/")
	if !publicPackage.MatchString(path) || elements[0] == "cmd" || elements[0] == "builtin" ||
		slices.Contains(elements, "internal") || slices.Contains(elements, "testdata") {
		return false
	}

	platform := build.Default
	platform.CgoEnabled = false
	found, err := platform.ImportDir(filepath.Join(t.GOROOT, "src", path), 0)
	return err == nil && len(found.GoFiles) > 0 && found.Name != "main" && found.Name != "cgo"
}

// name returns a name such as "Go 1.26.8", or "" for the zero toolchain.
func (t toolchain) name() string { return strings.Replace(t.GOVERSION, "go", "Go ", 1) }

// GoCache returns the folder of the build cache of the Go that compiles submissions. It returns ""
// if there is no Go; a submission that needs it gets the error.
func GoCache() string {
	t, _ := findToolchain()
	return t.GOCACHE
}

var findToolchain = sync.OnceValues(chooseToolchain)

// chooseToolchain returns the toolchain of the go command on the PATH. If that Go is older than the
// grader's own, then the go command has downloaded the newer version to build the grader, and
// chooseToolchain selects the newer version with GOTOOLCHAIN.
func chooseToolchain() (toolchain, error) {
	found, err := readGoEnv()
	if err != nil || version.Compare(version.Lang(found.GOVERSION), version.Lang(runtime.Version())) >= 0 {
		return found, err
	}
	if newer, err := readGoEnv("GOTOOLCHAIN=" + runtime.Version()); err == nil {
		return newer, nil
	}
	return found, nil
}

// readGoEnv returns the toolchain that the go command on the PATH uses here.
func readGoEnv(env ...string) (t toolchain, err error) {
	cmd := exec.Command("go", "env", "-json", "GOROOT", "GOCACHE", "GOVERSION")
	cmd.Env = append(os.Environ(), env...)
	output, err := cmd.Output()
	if exit := new(exec.ExitError); errors.As(err, &exit) {
		return t, fmt.Errorf("the go command fails: %s", bytes.TrimSpace(exit.Stderr))
	} else if err != nil {
		return t, fmt.Errorf("the go command does not run (is Go installed and on the PATH?): %w", err)
	}
	return t, json.Unmarshal(output, &t)
}

// language returns the version for the go line of a go.mod, such as "1.26".
func (t toolchain) language() string {
	return strings.TrimPrefix(cmp.Or(version.Lang(t.GOVERSION), version.Lang(runtime.Version())), "go")
}

// env returns the variables with which the go command builds submissions.
func (t toolchain) env() []string {
	return []string{"GOENV=off", "GOFLAGS=", "GOWORK=off", "GO111MODULE=on", "GOTOOLCHAIN=local", "GOPROXY=off",
		"GOSUMDB=off", "GOVCS=*:off", "CGO_ENABLED=0", "GOCACHE=" + t.GOCACHE, "GOROOT=" + t.GOROOT}
}
