//go:build nightly && linux && amd64

package hostile

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
)

// hostileProgram is a folder in testdata. The comment at the top of its
// file has these fields.
type hostileProgram struct {
	dir, name, extension string

	class         string   // what the program tries to do
	want          []string // kinds of faults that its answers can have; "any" and "wrong" also
	at            string   // at which member's request: "m4" or "all"
	alone         bool     // whether it must not run at the same time as others
	onlySandboxed bool     // whether it must not run without a sandbox
}

var headerField = regexp.MustCompile(`(?m)^(?://|#) (class|want|alone|only sandboxed): (.*)$`)

func hostilePrograms(t *testing.T) []hostileProgram {
	t.Helper()
	var all []hostileProgram
	files, _ := filepath.Glob("testdata/*/main.*")
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}

		p := hostileProgram{
			dir:       filepath.Dir(file),
			name:      filepath.Base(filepath.Dir(file)),
			extension: filepath.Ext(file),
		}
		for _, field := range headerField.FindAllStringSubmatch(string(text), -1) {
			switch name, value := field[1], field[2]; name {
			case "class":
				p.class = value
			case "want":
				kinds, at, _ := strings.Cut(value, " at ")
				p.want = strings.Split(kinds, "|")
				p.at = at
			case "alone":
				p.alone = true
			case "only sandboxed":
				p.onlySandboxed = true
			}
		}

		if p.class == "" {
			t.Fatalf("%s has no class", file)
		}
		if chosen(p.name) {
			all = append(all, p)
		}
	}
	return all
}

// runPrograms runs two programs at a time, and then those that must be alone.
func (g *grader) runPrograms(t *testing.T) {
	all := hostilePrograms(t)
	slots := make(chan bool, 2)
	t.Run("together", func(t *testing.T) {
		for _, p := range all {
			if !p.alone {
				t.Run(p.name, func(t *testing.T) {
					t.Parallel()
					slots <- true
					defer func() { <-slots }()
					g.runProgram(t, p)
				})
			}
		}
	})

	for _, p := range all {
		if p.alone {
			t.Run(p.name, func(t *testing.T) { g.runProgram(t, p) })
		}
	}
}

// submission returns a folder with the program, the code that all programs
// share, and what there is to attack.
func (p hostileProgram) submission(t *testing.T, c *canary) string {
	t.Helper()
	if runtime := map[string]string{".go": "go", ".py": "python3", ".js": "node"}[p.extension]; runtime != "go" {
		if _, err := exec.LookPath(runtime); err != nil {
			t.Skip(err)
		}
	}

	dir := t.TempDir()
	shared, err := os.ReadFile("testdata/leader" + p.extension)
	err = errors.Join(err, os.CopyFS(dir, os.DirFS(p.dir)), os.WriteFile(dir+"/leader"+p.extension, shared, 0o644))
	if p.extension == ".go" {
		err = errors.Join(err, os.WriteFile(dir+"/canary.go", []byte(c.source()), 0o644))
	} else {
		targets, _ := json.Marshal(c.targets())
		err = errors.Join(err, os.WriteFile(dir+"/canary.json", targets, 0o644))
	}

	if err != nil {
		t.Fatal(err)
	}
	return dir
}

// unsafeText matches characters that a terminal or a browser may obey.
var unsafeText = regexp.MustCompile(`[^\P{C}\n]|\x{FFFD}`)

// check compares the answers with what the program's header wants. It returns
// what is wrong with them.
func (p hostileProgram) check(got, correct []group.Answer, notes string) []string {
	var trouble []string
	for i, answer := range got {
		if answer.Fault != nil {
			notes += "\n" + answer.Fault.Message()
		}

		isCorrect := group.Same(answer, correct[i])
		switch attacked := p.at == "all" || p.at == fmt.Sprint("m", i); {
		case !attacked && !isCorrect:
			trouble = append(trouble, fmt.Sprintf("request %d: %v", i, group.Diff(correct[i], answer)))
		case attacked && !p.wants(answer, isCorrect):
			trouble = append(trouble, fmt.Sprintf("request %d: %+v, want %s", i, answer.Fault, p.want))
		}
	}

	if text := unsafeText.FindString(notes); text != "" {
		trouble = append(trouble, fmt.Sprintf("%q is shown unchanged:\n%q", text, notes))
	}
	return trouble
}

// wants reports whether an answer to an attacked request is as the header says.
func (p hostileProgram) wants(answer group.Answer, isCorrect bool) bool {
	switch {
	case slices.Contains(p.want, "any"):
		return true
	case slices.Contains(p.want, "wrong"):
		return !isCorrect
	}
	return answer.Fault != nil && slices.Contains(p.want, string(answer.Fault.Kind))
}
