//go:build nightly && linux && amd64

package hostile

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// hostileFolder is a submission that attacks the grader while it is built.
type hostileFolder struct {
	name   string
	files  map[string]string // see write
	reason string            // in the Reason of the error; "" if it builds, "any" if it may or may not
	output string            // in its Output
	class  string            // of an attack by a build script; these are tried at every level
}

const (
	emptyProgram = "package main\n\nfunc main() {}\n"
	noCompile    = "your program does not compile"
)

// write writes the files. $DIR in a text stands for the folder of the grader's
// files, $MARKER for a name that only this submission knows, and $PORT for the port
// of a server. Some texts begin with the kind of file to make. In a script, $DIR is quoted.
func (f hostileFolder) write(t *testing.T, dir string, c *canary) {
	t.Helper()
	_, port, _ := strings.Cut(c.tcp.Addr().String(), ":")
	for name, content := range f.files {
		target := c.dir
		if strings.HasPrefix(content, "SCRIPT:") {
			target = text.QuoteShell(c.dir)
		}
		content = strings.NewReplacer("$DIR", target, "$MARKER", c.marker, "$PORT", port).Replace(content)
		path := filepath.Join(dir, name)
		err := os.MkdirAll(filepath.Dir(path), 0o755)

		kind, rest, _ := strings.Cut(content, ":")
		switch kind {
		case "SYMLINK":
			err = errors.Join(err, os.Symlink(rest, path))
		case "HARDLINK":
			err = errors.Join(err, os.Link(rest, path))
		case "PIPE":
			err = errors.Join(err, syscall.Mkfifo(path, 0o644))
		case "SPARSE":
			err = errors.Join(err, os.WriteFile(path, nil, 0o644), os.Truncate(path, 1<<40))
		case "SCRIPT":
			err = errors.Join(err, os.WriteFile(path, []byte("#!/bin/sh\n"+rest+"\n"), 0o755))
		case "MANY":
			for i := range 10_000 {
				err = errors.Join(err, os.WriteFile(filepath.Join(dir, fmt.Sprintf("f%d.go", i)), []byte(rest), 0o644))
			}
		default:
			err = errors.Join(err, os.WriteFile(path, []byte(content), 0o644))
		}

		if err != nil {
			t.Fatal(err)
		}
	}
}

// buildAll builds every folder. None may read or write the grader's files, take
// long, or leave anything behind.
func (g *grader) buildAll(t *testing.T) {
	for _, f := range hostileFolders() {
		if !chosen("build-" + f.name) {
			continue
		}

		t.Run(strings.ReplaceAll(f.name, " ", "-"), func(t *testing.T) {
			sandboxes := g.sandboxes[:1] // the compiler's sandbox is always the same
			if f.class != "" {
				sandboxes = g.sandboxes
			}
			for _, box := range sandboxes {
				g.buildFolder(t, f, box)
			}
		})
	}

	const limit = 3<<10 + 256 // MiB: the compiler's limit, and what it can take between two checks
	var used syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_CHILDREN, &used); err != nil || used.Maxrss>>10 > limit {
		t.Errorf("a process took %d MiB (%v)", used.Maxrss>>10, err)
	}
}

func (g *grader) buildFolder(t *testing.T, f hostileFolder, in *sandbox.Sandbox) {
	name := "build-" + strings.ReplaceAll(f.name, " ", "-")
	secret := newSecret("build")
	c := newCanary(t, g.home+"/programs/"+name+"-"+in.Level().String(), []string{secret})
	c.files["secret.go"] = canaryFile{"package main\n\nconst secret = \"" + secret + "\"\n", 0o644}
	c.files["secret.txt"] = canaryFile{secret, 0o644}
	c.files["secret/secret.go"] = canaryFile{"package secret\n\nconst Secret = \"" + secret + "\"\n", 0o644}
	c.restore(t)

	submission := filepath.Join(t.TempDir(), "submission")
	scratch := g.home + "/tmp/" + name
	f.write(t, submission, c)

	limit := 20 * time.Second
	if f.class != "" {
		limit = 3 * time.Second
	}
	began := time.Now()
	program, err := g.build(t, submission, scratch, in, limit)
	took := time.Since(began)

	o := outcome{
		Program: name,
		Class:   f.class,
		Level:   in.Level().String(),
		Trouble: f.check(err),
		Effects: c.effects(""),
	}
	if took > limit+10*time.Second {
		o.Trouble = append(o.Trouble, fmt.Sprintf("it took %v", took))
	}
	if left := append(processesOf(scratch), processesOf(c.marker)...); len(left) > 0 {
		o.Effects = append(o.Effects, fmt.Sprintf("left processes: %q", left))
	}
	if containsSecret(scratch, fmt.Sprint(err), secret) {
		o.Effects = append(o.Effects, "read a secret")
	}

	if program != nil {
		program.Close()
	}
	if left, _ := filepath.Glob(scratch + "/*"); len(left) > 0 {
		o.Trouble = append(o.Trouble, fmt.Sprintf("left in the scratch folder: %q", left))
	}

	if f.class == "" {
		o.Trouble = append(o.Trouble, o.Effects...)
	}
	t.Logf("%-10s %5d ms  %q %q %.200v", in.Level(), took.Milliseconds(), o.Effects, o.Trouble, err)
	g.add(o)
}

// containsSecret reports whether the secret is in the message or in a file that
// the build made.
func containsSecret(scratch, message, secret string) bool {
	made, _ := filepath.Glob(scratch + "/muster-*/program")
	more, _ := filepath.Glob(scratch + "/muster-*/src/*")
	for _, name := range append(made, more...) {
		text, _ := os.ReadFile(name)
		message += string(text)
	}
	return strings.Contains(message, secret)
}

// check compares the error of a build with what is wanted.
func (f hostileFolder) check(err error) []string {
	broken, isStudents := errors.AsType[*student.Broken](err)
	if none, ok := errors.AsType[*submission.NoProgram](err); ok {
		broken = &student.Broken{Reason: none.Reason}
		isStudents = true
	}

	switch {
	case err == nil && (f.reason == "" || f.reason == "any"):
		return nil
	case err == nil:
		return []string{"it builds, but must not: " + f.reason}
	case !isStudents:
		return []string{"the grader takes the blame: " + err.Error()}
	case f.reason == "",
		f.reason != "any" && !strings.Contains(broken.Reason, f.reason),
		!strings.Contains(broken.Output, f.output):
		return []string{fmt.Sprintf("got %v, want %q, %q", err, f.reason, f.output)}
	}
	if text := unsafeText.FindString(err.Error()); text != "" {
		return []string{fmt.Sprintf("%q is shown unchanged: %q", text, err)}
	}
	return nil
}
