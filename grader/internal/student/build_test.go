package student

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

const (
	emptyMain = "package main\n\nfunc main() {}\n"
	noCompile = "your program does not compile"
)

// buildCase is a submission and the error that building it returns.
type buildCase struct {
	name   string
	files  map[string]string // main.go is added if it is missing, with an empty program
	reason string            // of the *Broken, with $ for the submission's path; "" if it can be built
	output string            // of the *Broken, likewise; "" if it does not matter
}

func (c buildCase) write(t *testing.T) string {
	dir := filepath.Clean(t.TempDir()) // TMPDIR may have a double slash, which messages do not repeat.
	files := map[string]string{"main.go": emptyMain}
	maps.Copy(files, c.files)
	for name, text := range files {
		file := filepath.Join(dir, filepath.FromSlash(name))
		err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o755), os.WriteFile(file, []byte(text), 0o644))
		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

func runBuilds(t *testing.T, cases []buildCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			dir := c.write(t)
			paths := strings.NewReplacer("$", filepath.ToSlash(dir))
			wantBuild(t, dir, paths.Replace(c.reason), paths.Replace(c.output))
		})
	}
}

// wantBuild builds the submission in dir and compares the error.
func wantBuild(t *testing.T, dir, reason, output string) {
	t.Helper()
	p, err := Build(t.Context(), dir, DefaultLimits())
	if err == nil {
		if err := p.Close(); err != nil {
			t.Error(err)
		}
	}

	if reason == noCompile {
		reason += " with " + Runtime(t.Context(), submission.Go, DefaultLimits())
	}

	var broken *Broken
	switch {
	case err == nil && reason == "":
		return
	case !errors.As(err, &broken):
		t.Fatalf("got %v, want %s", err, reason)
	case broken.Reason != reason || output != "" && broken.Output != output:
		t.Errorf("got\n%v\nwant\n%s\n%s", broken, reason, output)
	}

	temp, err := filepath.EvalSymlinks(os.TempDir()) // A scratch folder's path has no link in it.
	if err != nil {
		t.Fatal(err)
	}
	if strings.Contains(broken.Error(), filepath.Join(temp, "muster-")) {
		t.Errorf("the scratch folder is shown: %v", broken)
	}
}

// The error can be printed on a terminal.
func TestBuildErrorIsEscaped(t *testing.T) {
	t.Parallel()
	dir := buildCase{
		files: map[string]string{"main.go": "package main\n\nimport \"\u202eab/\u001b[2J\"\n\nvar \u202e\x1b[2J\n"},
	}.write(t)
	_, err := Build(t.Context(), dir, DefaultLimits())
	if err == nil || text.Escape(err.Error()) != err.Error() {
		t.Errorf("got %q", err)
	}
}

// The paths in errors begin with the path that was given, relative or not.
func TestPathsAreAsGiven(t *testing.T) {
	t.Chdir(buildCase{files: map[string]string{"mine/main.go": "package main\n\nfunc main() { foo() }\n"}}.write(t))
	for _, given := range []string{"./mine/", "mine/../mine"} {
		wantBuild(t, given, noCompile, "mine/main.go:3:15: undefined: foo")
	}
	t.Chdir("mine")
	wantBuild(t, ".", noCompile, "main.go:3:15: undefined: foo")
}

func TestOnlyNotesOnOwnFilesGetTheStudentsPath(t *testing.T) {
	p := &Program{Submission: submission.Submission{Dir: "mine", Files: tracedFiles()}}

	for note, want := range map[string]string{
		"sub/f.go:2:6: previous case":              "mine/sub/f.go:2:6: previous case",
		"fmt/print.go:9:6: other declaration of F": "fmt/print.go:9:6: other declaration of F",
	} {
		err := p.goError("./a.go:1:1: error\n    " + note)
		if !strings.HasSuffix(err.Error(), "\nmine/a.go:1:1: error\n    "+want) {
			t.Errorf("got %v, want the note %s", err, want)
		}
	}
}

func TestMainFileThatImportsCIsNamed(t *testing.T) {
	t.Parallel()
	files := map[string]string{"main.go": "package main\n\nimport \"C\"\n", "assign.go": "package main\n"}

	_, err := Build(t.Context(), buildCase{files: files}.write(t), DefaultLimits())
	if got := fmt.Sprint(err); !strings.HasPrefix(got, "C code") || !strings.Contains(got, "main.go imports it") {
		t.Errorf("got %s", got)
	}
}

// A grader that is stopped does not blame the student.
func TestBuildIsStopped(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	if _, err := Build(ctx, buildCase{}.write(t), DefaultLimits()); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

// The starter completes a single file, and BuildFiles uses the files that it is given.
func TestBuildFiles(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	decoder := append(submission.Go.Starter()["decode.go"], "// begun\n"...)
	if err := os.WriteFile(filepath.Join(dir, "decode.go"), decoder, 0o644); err != nil {
		t.Fatal(err)
	}

	p, err := Build(t.Context(), dir, DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()

	files := maps.Clone(p.Files)
	files["more.go"] = []byte("package main\n\nvar _ = foo\n")
	_, err = p.BuildFiles(t.Context(), files, DefaultLimits())
	want := filepath.ToSlash(filepath.Join(dir, "more.go")) + ":3:9: undefined: foo"
	if !strings.HasSuffix(fmt.Sprint(err), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}
