package sandbox

import (
	"os"
	"path/filepath"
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
