//go:build unix

package student

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// A runtime that the machine lacks is not the student's mistake, whichever
// program says that it is not there.
func TestMissingRuntime(t *testing.T) {
	t.Parallel()
	const missing = "a runtime is missing: node99 is not installed on this machine"
	for _, c := range []struct{ name, text, want string }{
		{name: "sh", text: "#!/bin/sh\nnode99 main.js\n", want: missing},
		{name: "sh exec", text: "#!/bin/sh\nexec node99 main.js\n", want: missing},
		{name: "bash", text: "#!/bin/bash\nnode99 main.js\n", want: missing},
		{name: "bash exec", text: "#!/bin/bash\nexec node99 main.js\n", want: missing},
		{name: "env", text: "#!/usr/bin/env node99\n", want: missing},
		{name: "env -S", text: "#!/usr/bin/env -S node99 --quiet\n", want: missing},
		{name: "file of the submission", text: "#!/bin/sh\nother\n", want: ""},
		{name: "path", text: "#!/bin/sh\n./node99\n", want: ""},
		{name: "command of bash", text: "#!/bin/sh\nsource x\n", want: ""},
		{name: "PATH changed", text: "#!/bin/sh\nPATH=/nowhere\nenv\n", want: ""},
		{name: "another failure", text: "#!/bin/sh\necho 'x.h: No such file or directory' >&2\nexit 127\n", want: ""},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			interpreter, _, _ := strings.Cut(c.text[2:], "\n")
			if _, err := exec.LookPath(strings.Fields(interpreter)[0]); err != nil {
				t.Skip(err)
			}

			files := map[string]string{"build": c.text, "run": c.text, "other": ""}
			_, err := Build(t.Context(), scripts(t, files), testLimits(patient))
			_, isBroken := errors.AsType[*Broken](err)
			if isBroken != (c.want == "") || !isBroken && message(err) != c.want {
				t.Errorf("build: got %v, want %q", err, c.want)
			}

			delete(files, "build")
			err = buildOnce(t, scripts(t, files)).checkStart(t.Context(), testLimits(patient))
			_, isBroken = errors.AsType[*Broken](err)
			if isBroken != (c.want == "") || !isBroken && message(err) != c.want {
				t.Errorf("run: got %v, want %q", err, c.want)
			}
		})
	}
}

func message(err error) string {
	if err == nil {
		return ""
	}
	return err.Error()
}

func TestMissingLanguage(t *testing.T) {
	t.Setenv("PATH", t.TempDir())
	for file, runtime := range map[string]string{"main.py": "python3", "main.js": "node", "Main.java": "javac"} {
		_, err := Build(t.Context(), scripts(t, map[string]string{file: "x"}), DefaultLimits())
		if _, isBroken := errors.AsType[*Broken](err); isBroken || !strings.HasPrefix(message(err), runtime+" is not") {
			t.Errorf("%s: got %v", file, err)
		}
	}
}

func TestUnusableRuntime(t *testing.T) {
	for _, c := range []struct{ file, command, script, want string }{
		{"main.py", "python3", "echo See the Store >&2; exit 1", "(See the Store).\nInstall Python 3.8 or later."},
		{"main.js", "node", `[ $1 = --version ] && echo v16.2.0 || printf '%s\n' "$0"`,
			"16.2.0, which is too old.\nInstall Node 18 or later."},
		{"Main.java", "javac", "echo no such option >&2; exit 1", "(no such option).\nInstall JDK 25 or later."},
		{"Main.java", "javac", "echo openjdk 17.0.15 2025-04-15",
			"is JDK 17.0.15, which is too old.\nInstall JDK 25 or later."},
	} {
		bin := gradertest.OpenTempDir(t, gradertest.Tree{c.command: "#!/bin/sh\n" + c.script + "\n"})
		t.Setenv("PATH", bin)
		_, err := Build(t.Context(), scripts(t, map[string]string{c.file: "x"}), DefaultLimits())
		if !strings.HasSuffix(message(err), c.want) {
			t.Errorf("%s: got %v, want %q", c.command, err, c.want)
		}
	}
}

func TestRuntimeThatWasPassedOver(t *testing.T) {
	bin := gradertest.OpenTempDir(t, gradertest.Tree{
		"node": "#!/bin/sh\necho no such version >&2; exit 1\n",
		"nodejs": `#!/bin/sh
case $1 in --print) printf '%s\n' "$0";; --version) echo v20.0.0;; *) exit 1;; esac
`,
	})

	t.Setenv("PATH", bin)
	program, err := Build(t.Context(), scripts(t, map[string]string{"main.js": "x"}), DefaultLimits())
	if err == nil {
		defer program.Close()
		err = program.checkStart(t.Context(), DefaultLimits())
	}
	broken, ok := errors.AsType[*Broken](err)
	if !ok || !strings.HasSuffix(broken.Reason, "Node 20.0.0") ||
		!strings.Contains(broken.Machine, "(no such version)") {
		t.Errorf("got %#v", err)
	}
}

// Each JDK here is two scripts: a javac that prints its version, and a java that is only looked for.
func TestJavaOfTheSameJDK(t *testing.T) {
	type links = map[string]string
	for name, c := range map[string]struct {
		scripts []string
		links   links
		want    string
	}{
		"no links, as with the stubs of macOS": {scripts: []string{"bin/javac", "bin/java"}, want: "bin/java"},
		"Debian's alternatives lead to two JDKs": {
			scripts: []string{"new/javac", "new/java", "old/java"},
			links:   links{"bin/javac": "../etc/javac", "etc/javac": "../new/javac", "bin/java": "../old/java"},
			want:    "new/java",
		},
		"only javac is linked": {
			scripts: []string{"new/javac", "new/java"},
			links:   links{"bin/javac": "../new/javac"},
			want:    "new/java",
		},
		"a version manager stands beside another java": {
			scripts: []string{"usr/manager", "usr/java"},
			links:   links{"bin/javac": "../usr/manager", "bin/java": "../usr/manager"},
			want:    "bin/java",
		},
		"javac leads to a lone script": {
			scripts: []string{"tools/javac", "bin/java"},
			links:   links{"bin/javac": "../tools/javac"},
			want:    "bin/java",
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := gradertest.Tree{}
			for _, script := range c.scripts {
				files[script] = "#!/bin/sh\necho javac 25.0.1\n"
			}
			for link, target := range c.links {
				files[link+"@"] = target
			}
			root := gradertest.OpenTempDir(t, files)

			t.Setenv("PATH", filepath.Join(root, "bin"))
			p, err := Build(t.Context(), scripts(t, map[string]string{"Main.java": "x"}), DefaultLimits())
			if err != nil {
				t.Fatal(err)
			}
			defer p.Close()

			if want := filepath.Join(root, c.want); p.argv[0] != want {
				t.Errorf("the program runs with %s, want %s", p.argv[0], want)
			}
		})
	}
}

func TestClosedRuntimeIsNotTried(t *testing.T) {
	dir := t.TempDir()
	gradertest.WriteFile(t, filepath.Join(dir, "javac"), "#!/bin/sh\necho javac 25\n")
	if err := os.Chmod(dir, 0o700); err != nil || os.Getuid() != 0 || runtime.GOOS != "linux" {
		t.Skip("only root on Linux runs programs as another user")
	}
	t.Setenv("PATH", dir)

	_, err := BuildSubmission(t.Context(), submission.New(submission.Java, nil, "."), testLimits(patient))
	const want = "javac does not work for other users than root (its folder is closed)"
	if !strings.Contains(message(err), want) {
		t.Errorf("got %v", err)
	}
}

// The grader is root and has a runtime in its home, which is closed to others.
func TestClosedRuntime(t *testing.T) {
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}

	file := filepath.Join(dir, "bin", "node99")
	err = errors.Join(
		os.Mkdir(filepath.Dir(file), 0o755),
		os.WriteFile(file, []byte("#!/bin/sh\n"), 0o755),
		os.Chmod(dir, 0o700),
	)
	if err != nil {
		t.Fatal(err)
	}

	t.Setenv("PATH", os.Getenv("PATH")+":"+filepath.Dir(file))
	for _, level := range []sandbox.Level{sandbox.Portable, sandbox.Restricted, sandbox.Full} {
		limits := testLimits(patient)
		if limits.Sandbox, err = sandbox.At(level); err != nil {
			t.Logf("not tested: %v", err)
			continue
		}

		dir := scripts(t, map[string]string{"run": "#!/bin/sh\nexec node99 main.js\n"})
		p, err := Build(t.Context(), dir, limits)
		if err != nil {
			t.Fatal(err)
		}
		if p.scratch.UID != 0 {
			want := "a runtime is missing: node99 is " + file +
				", where the submission did not find it; install it in /usr or /opt"
			if err := p.checkStart(t.Context(), limits); message(err) != want {
				t.Errorf("%v: got %v, want %s", level, err, want)
			}
		}
		p.Close()
	}
}
