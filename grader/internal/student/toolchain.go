package student

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"go/build"
	"go/version"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
)

// OldestGo is the oldest Go that the exercise promises to work with. It is the first version that can
// download a newer toolchain by itself.
const OldestGo = "1.21"

// GoLanguage is the version of the language in which submissions are compiled. The handout's go.mod
// names it too, so that editors and "go test" accept the same programs as the grader.
const GoLanguage = "1.27.0"

// A toolchain is the Go installation that compiles submissions, as "go env" describes it.
type toolchain struct{ GOROOT, GOCACHE, GOVERSION string }

// command returns the path of the toolchain's go command. Some distributions, such as conda, keep
// the command outside GOROOT.
func (t toolchain) command() string {
	if inRoot, err := exec.LookPath(filepath.Join(t.GOROOT, "bin", "go")); err == nil {
		return inRoot
	}
	onPath, _ := exec.LookPath("go") // This cannot fail: chooseToolchain has already run go.
	return onPath
}

// isStandard reports whether an import path names a folder in the standard library.
func (t toolchain) isStandard(path string) bool {
	_, err := os.Stat(filepath.Join(t.GOROOT, "src", path))
	return err == nil
}

var publicPackage = regexp.MustCompile(`^[a-z0-9]+(/[a-z0-9]+)*$`)

// canImport reports whether path names a standard library package that any program may import.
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

// name returns a name such as "Go 1.27.3", or "" for the zero toolchain.
func (t toolchain) name() string { return strings.Replace(t.GOVERSION, "go", "Go ", 1) }

// GoCache returns the build cache folder of the toolchain that compiles submissions. It returns ""
// if Go is not installed; that error is reported when a Go submission is built.
func GoCache(limits Limits) string {
	t, _ := findToolchain(limits.RuntimeDir)
	return t.GOCACHE
}

// toolchains is the cache of findToolchain. It maps a folder to a func() (toolchain, error).
var toolchains sync.Map

// findToolchain is like chooseToolchain, but caches the result for each folder.
func findToolchain(dir string) (toolchain, error) {
	choose := sync.OnceValues(func() (toolchain, error) { return chooseToolchain(dir, os.Stderr) })
	stored, _ := toolchains.LoadOrStore(dir, choose)
	return stored.(func() (toolchain, error))()
}

// chooseToolchain returns the toolchain of the go command on the PATH, if that can compile GoLanguage.
// Otherwise it tries to select Go of that version with GOTOOLCHAIN. If the go command has to download it
// first, chooseToolchain says so on notices. If the download fails, the older Go has to do.
func chooseToolchain(dir string, notices io.Writer) (toolchain, error) {
	const needed, noDownload = "go" + GoLanguage, "GOPROXY=off"

	found, err := readGoEnv(dir, noDownload)
	if err != nil { // A go.mod may name a version that is not there yet.
		found, err = readGoEnv(dir, "GOTOOLCHAIN=local")
	}
	if err != nil || version.Compare(version.Lang(found.GOVERSION), version.Lang(needed)) >= 0 {
		return found, err
	}
	if version.IsValid(found.GOVERSION) && version.Compare(found.GOVERSION, "go"+OldestGo) < 0 {
		return found, &RuntimeError{Problem: found.name() + " is too old", Needed: "Go " + OldestGo}
	}
	if downloaded, err := readGoEnv(dir, "GOTOOLCHAIN="+needed, noDownload); err == nil {
		return downloaded, nil
	}

	fmt.Fprintf(notices, "The exercise is written for Go %s, and you have %s.\n"+
		"Trying to download Go %[1]s. If you wait here each time, install a newer Go.\n", GoLanguage, found.name())
	if downloaded, err := readGoEnv(dir, "GOTOOLCHAIN="+needed); err == nil {
		return downloaded, nil
	}
	return found, nil
}

// goRelease matches the name of a release of Go. It leaves out what a vendor may add, as in
// "go1.27.3 (Red Hat 1.27.3-1.el10_2)", since package version takes such a name for invalid.
var goRelease = regexp.MustCompile(`go\d[\w.]*`)

// readGoEnv returns the toolchain that the go command on the PATH uses in a folder.
func readGoEnv(dir string, env ...string) (t toolchain, err error) {
	cmd := exec.Command("go", "env", "-json", "GOROOT", "GOCACHE", "GOVERSION")
	cmd.Dir = dir
	cmd.Env = append(cmd.Environ(), env...)
	output, err := cmd.Output()
	if exit := new(exec.ExitError); errors.As(err, &exit) {
		return t, fmt.Errorf("the go command fails: %s", bytes.TrimSpace(exit.Stderr))
	} else if errors.Is(err, exec.ErrNotFound) {
		return t, &RuntimeError{Problem: notInstalled("go").Error(), Needed: "Go " + OldestGo}
	} else if err != nil {
		return t, fmt.Errorf("the go command does not run: %w", err)
	}

	err = json.Unmarshal(output, &t)
	t.GOVERSION = cmp.Or(goRelease.FindString(t.GOVERSION), t.GOVERSION)
	return t, err
}

// language returns the version for the go line of a submission: GoLanguage, unless the toolchain is
// older. The submission's own go.mod has no say, since it may be in the upload but not in the folder
// that was graded at home.
func (t toolchain) language() string {
	if own := version.Lang(t.GOVERSION); own != "" && version.Compare(own, "go"+GoLanguage) < 0 {
		return strings.TrimPrefix(own, "go")
	}
	return GoLanguage
}

// env returns the variables with which the go command builds submissions.
func (t toolchain) env() []string {
	return []string{"GOENV=off", "GOFLAGS=", "GOWORK=off", "GO111MODULE=on", "GOTOOLCHAIN=local", "GOPROXY=off",
		"GOSUMDB=off", "GOVCS=*:off", "CGO_ENABLED=0", "GOCACHE=" + t.GOCACHE, "GOROOT=" + t.GOROOT}
}
