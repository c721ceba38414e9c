package sandbox

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// Each of these has the layout of a version manager, with scripts for its
// programs. A runtime reads a file beside its own, as real ones read libraries.
func TestRuntimesInHome(t *testing.T) {
	const runtime = "#!/bin/sh\n" +
		"read -r word < \"$(dirname \"$(readlink -f \"$0\")\")/../lib/word\" && echo \"$word\"\n"
	for _, c := range []struct {
		name  string
		files gradertest.Tree
		path  string   // the folder on the PATH
		env   []string // besides
	}{
		{
			name: "pyenv",
			files: gradertest.Tree{
				".pyenv/shims/runtime":                 "#!/bin/sh\nexec \"$PYENV_ROOT/libexec/pyenv\"\n",
				".pyenv/libexec/pyenv":                 "#!/bin/sh\nexec \"$PYENV_ROOT/versions/3.12/bin/runtime\"\n",
				".pyenv/versions/3.12/bin/runtime@":    "runtime3.12",
				".pyenv/versions/3.12/bin/runtime3.12": runtime,
				".pyenv/versions/3.12/lib/word":        "runs\n",
			},
			path: ".pyenv/shims",
			env:  []string{"PYENV_ROOT=$DIR/.pyenv"},
		},
		{
			name: "nvm",
			files: gradertest.Tree{
				".nvm/versions/node/v20/bin/runtime": runtime,
				".nvm/versions/node/v20/lib/word":    "runs\n",
			},
			path: ".nvm/versions/node/v20/bin",
		},
		{
			name: "fnm",
			files: gradertest.Tree{
				".local/state/fnm_multishells/12_34@":                         "$DIR/.local/share/fnm/aliases/default",
				".local/share/fnm/aliases/default@":                           "../node-versions/v20/installation",
				".local/share/fnm/node-versions/v20/installation/bin/runtime": runtime,
				".local/share/fnm/node-versions/v20/installation/lib/word":    "runs\n",
			},
			path: ".local/state/fnm_multishells/12_34/bin",
		},
		{
			name: "rustup",
			files: gradertest.Tree{
				".cargo/bin/runtime@": "rustup",
				".cargo/bin/rustup":   "#!/bin/sh\nexec \"$RUSTUP_HOME/toolchains/stable/bin/runtime\"\n",

				".rustup/toolchains/stable/bin/runtime": runtime,
				".rustup/toolchains/stable/lib/word":    "runs\n",
			},
			path: ".cargo/bin",
			env:  []string{"RUSTUP_HOME=$DIR/.rustup", "CARGO_HOME=$DIR/.cargo"},
		},
		{
			name: "sdkman",
			files: gradertest.Tree{
				".sdkman/candidates/java/current@":           "21-tem",
				".sdkman/candidates/java/21-tem/bin/runtime": runtime,
				".sdkman/candidates/java/21-tem/lib/word":    "runs\n",
			},
			path: ".sdkman/candidates/java/current/bin",
			env:  []string{"JAVA_HOME=$DIR/.sdkman/candidates/java/current"},
		},
		{
			name: "uv",
			files: gradertest.Tree{
				".local/bin/runtime@":                     "$DIR/.local/share/uv/python/3.12/bin/runtime",
				".local/share/uv/python/3.12/bin/runtime": runtime,
				".local/share/uv/python/3.12/lib/word":    "runs\n",
			},
			path: ".local/bin",
		},
		{
			name: "links in the home itself",
			files: gradertest.Tree{
				"bin/runtime@":                "../current/node/bin/runtime",
				"current@":                    "tools@2",
				"tools@2@":                    "disk/tools",
				"disk/tools/node/bin/runtime": runtime,
				"disk/tools/node/lib/word":    "runs\n",
			},
			path: "bin",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			secrets := []string{
				"secret", ".ssh/key", ".local/share/keyrings/login", ".cargo/credentials.toml",
				"course/solution",
			}
			for _, name := range secrets {
				c.files[name] = "the answers"
			}

			dir := gradertest.OpenTempDir(t, c.files)
			t.Setenv("HOME", dir)
			env := []string{"PATH=/usr/bin:/bin:" + filepath.Join(dir, c.path)}
			for _, variable := range c.env {
				env = append(env, strings.ReplaceAll(variable, "$DIR", dir))
			}

			atEachLevel(t, func(t *testing.T, sandbox *Sandbox) {
				script := `runtime; cd "$0" && cat ` + strings.Join(secrets, " ") + " 2>/dev/null; true"
				p := Spec{Argv: []string{"/bin/sh", "-c", script, dir}, Temp: t.TempDir(), Env: env}
				out, err := output(sandbox.Command(p, DefaultLimits()))
				if err != nil || !strings.HasPrefix(out, "runs\n") {
					t.Errorf("%v: %s", err, out)
				}
				if sandbox.Level() > Portable && strings.Contains(out, "the answers") {
					t.Errorf("the program can read other files in the home: %s", out)
				}
			})
		})
	}
}

// Many clusters keep their runtimes in /work. The grader runs in a root of its own here, which has that folder.
func TestRuntimeInFolderNamedWork(t *testing.T) {
	box, err := At(Full)
	if err != nil {
		t.Skip(err)
	}
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}

	args := []string{"--dev", "/dev", "--bind", "/proc", "/proc", "--perms", "1777", "--tmpfs", "/tmp"}
	for _, path := range systemPaths {
		args = append(args, "--perms", "0755", "--dir", filepath.Dir(path), "--ro-bind-try", path, path)
	}
	work := gradertest.OpenTempDir(t, gradertest.Tree{"jdk/bin/runtime": "#!/bin/sh\n"})
	args = append(args, "--ro-bind", work, "/work", "--ro-bind", self, "/grader", "--chdir", "/",
		"--unsetenv", "TMPDIR", "--setenv", "PATH", "/usr/bin:/bin:/work/jdk/bin",
		"/grader", graderArgument, "full", "runtime")

	if out, err := exec.Command(box.bwrap, args...).CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
}

// readableOf returns the words in those of the files that a program with this PATH can read. The files
// are patterns of the shell, relative to dir.
func readableOf(t *testing.T, box *Sandbox, path, dir string, files ...string) []string {
	t.Helper()
	script := "cat"
	for _, file := range files {
		script += ` "$0"/` + file
	}
	script += " 2>/dev/null; true"
	p := Spec{Argv: []string{"/bin/sh", "-c", script, dir}, Env: []string{"PATH=/usr/bin:/bin:" + path},
		Temp: t.TempDir()}

	out, err := output(box.Command(p, DefaultLimits()))
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return strings.Fields(out)
}

// atConfiningLevels is like atEachLevel, but leaves out the level at which a program can read everything.
func atConfiningLevels(t *testing.T, test func(t *testing.T, box *Sandbox)) {
	atEachLevel(t, func(t *testing.T, box *Sandbox) {
		if box.Level() > Portable {
			test(t, box)
		}
	})
}

func TestHomeStaysClosedBehindALink(t *testing.T) {
	dir := gradertest.OpenTempDir(t, gradertest.Tree{
		"server/ann/bin/runtime": "runtime\n",
		"server/ann/lib/library": "library\n",
		"server/ann/.ssh/key":    "key\n",
		"server/ann/tools/home@": "..",
		"server/bin/runtime":     "",
		"server/lib/library":     "",
		"home/ann@":              "../server/ann",
		"mount@":                 "server",
	})

	for name, c := range map[string]struct{ home, path string }{
		"HOME is a link":                  {home: "home/ann", path: "server/ann/bin"},
		"HOME lies below a link":          {home: "mount/ann", path: "server/ann/bin"},
		"the PATH leads through a link":   {home: "server/ann", path: "home/ann/bin"},
		"both lead through a link":        {home: "home/ann", path: "mount/ann/bin"},
		"the home itself is on the PATH":  {home: "home/ann", path: "home/ann/bin:home/ann"},
		"a link on the PATH is the home":  {home: "home/ann", path: "home/ann/bin:home/ann/tools"},
		"an installation holds the homes": {home: "home/ann", path: "home/ann/bin:server/bin"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("HOME", filepath.Join(dir, c.home))
			path := dir + "/" + strings.ReplaceAll(c.path, ":", ":"+dir+"/")
			files := []string{
				"server/ann/bin/runtime", "server/ann/lib/library",
				"server/ann/.ssh/key", "home/ann/.ssh/key", "mount/ann/.ssh/key",
			}

			atConfiningLevels(t, func(t *testing.T, box *Sandbox) {
				got := readableOf(t, box, path, dir, files...)
				if !slices.Equal(got, []string{"runtime", "library"}) {
					t.Errorf("the program can read %q, want only the runtime and its library", got)
				}
			})
		})
	}
}

// repeatSystemPathsBelow makes a folder stand in for /, since a test cannot write to /etc or /opt.
func repeatSystemPathsBelow(t *testing.T, root string) {
	original := systemPaths
	t.Cleanup(func() { systemPaths = original })
	for _, path := range original {
		systemPaths = append(slices.Clip(systemPaths), root+path)
	}
}

func TestRedHatSettingsAreReadableButKeysAreNot(t *testing.T) {
	root := gradertest.OpenTempDir(t, gradertest.Tree{
		"etc/ssl/openssl.cnf@":                             "../pki/tls/openssl.cnf",
		"etc/pki/tls/openssl.cnf":                          "openssl\n",
		"etc/pki/tls/openssl.d/provider.conf":              "provider\n",
		"etc/crypto-policies/back-ends/java.config":        "java\n",
		"etc/crypto-policies/back-ends/opensslcnf.config@": "$DIR/usr/share/crypto-policies/opensslcnf.txt",
		"usr/share/crypto-policies/opensslcnf.txt":         "policy\n",
		"etc/pki/tls/private/server.key":                   "key\n",
		"etc/pki/entitlement/key.pem":                      "key\n",
	})
	repeatSystemPathsBelow(t, root)

	atConfiningLevels(t, func(t *testing.T, box *Sandbox) {
		got := readableOf(t, box, "", root,
			"etc/ssl/openssl.cnf",
			"etc/pki/tls/openssl.d/*",
			"etc/crypto-policies/back-ends/*",
			"etc/pki/tls/private/server.key",
			"etc/pki/entitlement/key.pem")
		if want := []string{"openssl", "provider", "java", "policy"}; !slices.Equal(got, want) {
			t.Errorf("the program can read %q, want %q", got, want)
		}
	})
}

// The test cannot count system calls, but each call with a path allocates memory.
func TestFilesOnThePathCostNoCalls(t *testing.T) {
	const files = 500

	folder := gradertest.Tree{"runtime@": "/elsewhere/runtime"}
	for i := range files {
		folder[fmt.Sprint(i, ".dll")] = ""
	}
	dir := gradertest.OpenTempDir(t, folder)

	listing := testing.AllocsPerRun(5, func() { _, _ = os.ReadDir(dir) })
	following := testing.AllocsPerRun(5, func() { linkedFrom(dir) })
	if following-listing >= files {
		t.Errorf("%v allocations for %d files, of which %v list them", following, files, listing)
	}
	if got := linkedFrom(dir); !slices.Equal(got, []string{"/elsewhere/runtime"}) {
		t.Errorf("got %q, want the target of the link", got)
	}
}

func TestFolderOnThePathIsReadOnceUntilRefresh(t *testing.T) {
	atConfiningLevels(t, func(t *testing.T, box *Sandbox) {
		dir := gradertest.OpenTempDir(t, gradertest.Tree{
			"tools/first@": "../first", "first": "first\n", "second": "second\n",
		})
		expect := func(when string, want ...string) {
			if got := readableOf(t, box, dir+"/tools", dir, "first", "second"); !slices.Equal(got, want) {
				t.Errorf("%s, the program can read %q, want %q", when, got, want)
			}
		}

		expect("at first", "first")
		if err := os.Symlink("../second", dir+"/tools/second"); err != nil {
			t.Fatal(err)
		}
		expect("in the same grading", "first")
		box.Refresh()
		expect("after Refresh", "first", "second")
	})
}

// On a server with a small root disk, /home may be a link to /opt/home.
func TestSystemFolderStaysOpenAroundAHome(t *testing.T) {
	root := gradertest.OpenTempDir(t, gradertest.Tree{
		"opt/jdk/library":          "library\n",
		"opt/home/ann/bin/runtime": "runtime\n",
		"opt/home/ann/.ssh/key":    "key\n",
		"home@":                    "opt/home",
	})
	repeatSystemPathsBelow(t, root)
	t.Setenv("HOME", root+"/home/ann")

	atConfiningLevels(t, func(t *testing.T, box *Sandbox) {
		got := readableOf(t, box, root+"/home/ann/bin", root,
			"opt/jdk/library", "opt/home/ann/bin/runtime", "opt/home/ann/.ssh/key")
		if want := []string{"library", "runtime"}; !slices.Equal(got, want) {
			t.Errorf("the program can read %q, want %q", got, want)
		}
	})
}
