package sandbox

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// A home is a folder with files and links, whose names end with @.
type home map[string]string

// create writes the files and links below a new home, and returns its path. $HOME
// in a file or link is that path.
func (h home) create(t *testing.T) string {
	t.Helper()
	dir, err := os.MkdirTemp("", "home-")
	if err != nil {
		t.Fatal(err)
	}

	t.Cleanup(func() { os.RemoveAll(dir) })
	if err := os.Chmod(dir, 0o755); err != nil {
		t.Fatal(err)
	}

	for name, text := range h {
		text = strings.ReplaceAll(text, "$HOME", dir)
		name, isLink := strings.CutSuffix(filepath.Join(dir, name), "@")
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			t.Fatal(err)
		}
		if isLink {
			err = os.Symlink(text, name)
		} else {
			err = os.WriteFile(name, []byte(text), 0o755)
		}

		if err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// Each of these has the layout of a version manager, with scripts for its
// programs. A runtime reads a file beside its own, as real ones read libraries.
func TestRuntimesInHome(t *testing.T) {
	const runtime = "#!/bin/sh\n" +
		"read -r word < \"$(dirname \"$(readlink -f \"$0\")\")/../lib/word\" && echo \"$word\"\n"
	for _, c := range []struct {
		name  string
		files home
		path  string   // the folder on the PATH
		env   []string // besides
	}{
		{
			name: "pyenv",
			files: home{
				".pyenv/shims/runtime":                 "#!/bin/sh\nexec \"$HOME/.pyenv/libexec/pyenv\"\n",
				".pyenv/libexec/pyenv":                 "#!/bin/sh\nexec \"$HOME/.pyenv/versions/3.12/bin/runtime\"\n",
				".pyenv/versions/3.12/bin/runtime@":    "runtime3.12",
				".pyenv/versions/3.12/bin/runtime3.12": runtime,
				".pyenv/versions/3.12/lib/word":        "runs\n",
			},
			path: ".pyenv/shims",
		},
		{
			name: "nvm",
			files: home{
				".nvm/versions/node/v20/bin/runtime": runtime,
				".nvm/versions/node/v20/lib/word":    "runs\n",
			},
			path: ".nvm/versions/node/v20/bin",
		},
		{
			name: "fnm",
			files: home{
				".local/state/fnm_multishells/12_34@":                         "$HOME/.local/share/fnm/aliases/default",
				".local/share/fnm/aliases/default@":                           "../node-versions/v20/installation",
				".local/share/fnm/node-versions/v20/installation/bin/runtime": runtime,
				".local/share/fnm/node-versions/v20/installation/lib/word":    "runs\n",
			},
			path: ".local/state/fnm_multishells/12_34/bin",
		},
		{
			name: "rustup",
			files: home{
				".cargo/bin/runtime@": "rustup",
				".cargo/bin/rustup":   "#!/bin/sh\nexec \"$RUSTUP_HOME/toolchains/stable/bin/runtime\"\n",

				".rustup/toolchains/stable/bin/runtime": runtime,
				".rustup/toolchains/stable/lib/word":    "runs\n",
			},
			path: ".cargo/bin",
			env:  []string{"RUSTUP_HOME=$HOME/.rustup", "CARGO_HOME=$HOME/.cargo"},
		},
		{
			name: "sdkman",
			files: home{
				".sdkman/candidates/java/current@":           "21-tem",
				".sdkman/candidates/java/21-tem/bin/runtime": runtime,
				".sdkman/candidates/java/21-tem/lib/word":    "runs\n",
			},
			path: ".sdkman/candidates/java/current/bin",
			env:  []string{"JAVA_HOME=$HOME/.sdkman/candidates/java/current"},
		},
		{
			name: "uv",
			files: home{
				".local/bin/runtime@":                     "$HOME/.local/share/uv/python/3.12/bin/runtime",
				".local/share/uv/python/3.12/bin/runtime": runtime,
				".local/share/uv/python/3.12/lib/word":    "runs\n",
			},
			path: ".local/bin",
		},
		{
			name: "links in the home itself",
			files: home{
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

			dir := c.files.create(t)
			t.Setenv("HOME", dir)
			env := []string{"PATH=/usr/bin:/bin:" + filepath.Join(dir, c.path)}
			for _, variable := range c.env {
				env = append(env, strings.ReplaceAll(variable, "$HOME", dir))
			}

			atEachLevel(t, func(t *testing.T, sandbox *Sandbox) {
				script := "runtime; cd " + dir + " && cat " + strings.Join(secrets, " ") + " 2>/dev/null; true"
				p := Spec{Argv: []string{"/bin/sh", "-c", script}, Temp: t.TempDir(), Env: env}
				out, err := output(sandbox.Command(p, DefaultLimits()))
				if err != nil || !strings.HasPrefix(out, "runs\n") {
					t.Errorf("%v: %s", err, out)
				}
				if sandbox.Level > Portable && strings.Contains(out, "the answers") {
					t.Errorf("the program can read other files in the home: %s", out)
				}
			})
		})
	}
}

// readableOf returns the words in those of the files that a program with this PATH can read.
func readableOf(t *testing.T, box *Sandbox, path string, files ...string) []string {
	t.Helper()
	script := "cat " + strings.Join(files, " ") + " 2>/dev/null; true"
	p := Spec{Argv: []string{"/bin/sh", "-c", script}, Temp: t.TempDir(), Env: []string{"PATH=/usr/bin:/bin:" + path}}

	out, err := output(box.Command(p, DefaultLimits()))
	if err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return strings.Fields(out)
}

// atConfiningLevels is like atEachLevel, but leaves out the level at which a program can read everything.
func atConfiningLevels(t *testing.T, test func(t *testing.T, box *Sandbox)) {
	atEachLevel(t, func(t *testing.T, box *Sandbox) {
		if box.Level > Portable {
			test(t, box)
		}
	})
}

func TestHomeStaysClosedBehindALink(t *testing.T) {
	dir := home{
		"server/ann/bin/runtime": "runtime\n",
		"server/ann/lib/library": "library\n",
		"server/ann/.ssh/key":    "key\n",
		"server/ann/tools/home@": "..",
		"server/bin/runtime":     "",
		"server/lib/library":     "",
		"home/ann@":              "../server/ann",
		"mount@":                 "server",
	}.create(t)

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
				dir + "/server/ann/bin/runtime", dir + "/server/ann/lib/library",
				dir + "/server/ann/.ssh/key", dir + "/home/ann/.ssh/key", dir + "/mount/ann/.ssh/key",
			}

			atConfiningLevels(t, func(t *testing.T, box *Sandbox) {
				if got := readableOf(t, box, path, files...); !slices.Equal(got, []string{"runtime", "library"}) {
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
	root := home{
		"etc/ssl/openssl.cnf@":                             "../pki/tls/openssl.cnf",
		"etc/pki/tls/openssl.cnf":                          "openssl\n",
		"etc/pki/tls/openssl.d/provider.conf":              "provider\n",
		"etc/crypto-policies/back-ends/java.config":        "java\n",
		"etc/crypto-policies/back-ends/opensslcnf.config@": "$HOME/usr/share/crypto-policies/opensslcnf.txt",
		"usr/share/crypto-policies/opensslcnf.txt":         "policy\n",
		"etc/pki/tls/private/server.key":                   "key\n",
		"etc/pki/entitlement/key.pem":                      "key\n",
	}.create(t)
	repeatSystemPathsBelow(t, root)

	atConfiningLevels(t, func(t *testing.T, box *Sandbox) {
		got := readableOf(t, box, "",
			root+"/etc/ssl/openssl.cnf",
			root+"/etc/pki/tls/openssl.d/*",
			root+"/etc/crypto-policies/back-ends/*",
			root+"/etc/pki/tls/private/server.key",
			root+"/etc/pki/entitlement/key.pem")
		if want := []string{"openssl", "provider", "java", "policy"}; !slices.Equal(got, want) {
			t.Errorf("the program can read %q, want %q", got, want)
		}
	})
}

// The test cannot count system calls, but each call with a path allocates memory.
func TestFilesOnThePathCostNoCalls(t *testing.T) {
	const files = 500

	folder := home{"runtime@": "/elsewhere/runtime"}
	for i := range files {
		folder[fmt.Sprint(i, ".dll")] = ""
	}
	dir := folder.create(t)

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
		dir := home{"tools/first@": "../first", "first": "first\n", "second": "second\n"}.create(t)
		expect := func(when string, want ...string) {
			if got := readableOf(t, box, dir+"/tools", dir+"/first", dir+"/second"); !slices.Equal(got, want) {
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
	root := home{
		"opt/jdk/library":          "library\n",
		"opt/home/ann/bin/runtime": "runtime\n",
		"opt/home/ann/.ssh/key":    "key\n",
		"home@":                    "opt/home",
	}.create(t)
	repeatSystemPathsBelow(t, root)
	t.Setenv("HOME", root+"/home/ann")

	atConfiningLevels(t, func(t *testing.T, box *Sandbox) {
		got := readableOf(t, box, root+"/home/ann/bin",
			root+"/opt/jdk/library", root+"/opt/home/ann/bin/runtime", root+"/opt/home/ann/.ssh/key")
		if want := []string{"library", "runtime"}; !slices.Equal(got, want) {
			t.Errorf("the program can read %q, want %q", got, want)
		}
	})
}
