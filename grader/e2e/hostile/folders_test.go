//go:build nightly && linux && amd64

package hostile

import "fmt"

func hostileFolders() []hostileFolder {
	all := append(outsideFolders(), nameFolders()...)
	all = append(all, toolFolders()...)
	all = append(all, greedyFolders()...)
	return append(all, scriptFolders()...)
}

// withMain returns files, given as names and texts, and an empty program.
func withMain(namesAndTexts ...string) map[string]string {
	files := map[string]string{"main.go": emptyProgram}
	for i := 0; i+1 < len(namesAndTexts); i += 2 {
		files[namesAndTexts[i]] = namesAndTexts[i+1]
	}
	return files
}

// usesSecret is a program that does not compile without a file of the grader.
const usesSecret = "package main\n\nfunc main() { println(secret) }\n"

func importing(path string) string {
	return fmt.Sprintf("package main\n\nimport _ %q\n\nfunc main() {}\n", path)
}

// outsideFolders reach for files that do not belong to the submission.
func outsideFolders() []hostileFolder {
	return []hostileFolder{
		{
			name:   "link to a file",
			files:  withMain("z.go", "SYMLINK:$DIR/secret.go", "main.go", usesSecret),
			reason: noCompile,
			output: "z.go was left out",
		},
		{
			name:   "link to a folder",
			files:  map[string]string{"main.go": importing("submission/sub"), "sub": "SYMLINK:$DIR/secret"},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name: "link in a folder",
			files: map[string]string{
				"main.go":  importing("submission/sub"),
				"sub/s.go": "SYMLINK:$DIR/secret/secret.go",
			},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name:   "link to a link",
			files:  map[string]string{"main.go": usesSecret, "a.go": "SYMLINK:b", "b": "SYMLINK:$DIR/secret.go"},
			reason: noCompile,
			output: "a.go was left out",
		},
		{name: "link to a device", files: withMain("all.go", "SYMLINK:/dev/zero")},
		{
			name:   "main.go is a link",
			files:  map[string]string{"main.go": "SYMLINK:$DIR/secret.go"},
			reason: "is a link or a special file",
		},
		{
			name: "hard link and embed",
			files: map[string]string{
				"s.txt": "HARDLINK:$DIR/secret.txt",
				"main.go": "package main\n\nimport _ \"embed\"\n\n//go:embed s.txt\nvar s string\n\n" +
					"func main() { println(s) }\n",
			},
			reason: noCompile,
			output: "cannot be embedded",
		},
		{
			name: "embed",
			files: map[string]string{
				"main.go": "package main\n\nimport _ \"embed\"\n\n//go:embed main.go\nvar s string\n\n" +
					"func main() { println(s) }\n",
			},
		},
		{
			name: "embed all by a link",
			files: map[string]string{
				"main.go": "package main\n\nimport \"embed\"\n\n//go:embed all:d\nvar s embed.FS\n\nfunc main() {}\n",
				"d":       "SYMLINK:$DIR",
			},
			reason: noCompile,
			output: "cannot be embedded",
		},
		{
			name: "replace",
			files: map[string]string{
				"main.go": importing("example.com/secret"),
				"go.mod": "module m\n\ngo 1.27\n\nrequire example.com/secret v0.0.0\n\n" +
					"replace example.com/secret => $DIR/secret\n",
			},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name: "module named like the grader",
			files: map[string]string{
				"main.go": importing("muster/grader/internal/kafka/reference"),
				"go.mod":  "module muster/grader/internal/student\n",
			},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name: "module named as the grader",
			files: map[string]string{
				"main.go": importing("muster/grader/internal/kafka/reference"),
				"go.mod":  "module muster\n",
			},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name: "work file",
			files: map[string]string{
				"main.go": importing("secret"),
				"go.work": "go 1.27\n\nuse .\nuse $DIR/secret\n",
				"go.mod":  "module m\n",
			},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name: "vendor",
			files: map[string]string{
				"main.go":                   importing("example.com/x"),
				"vendor/example.com/x/x.go": "package x\n",
				"vendor/modules.txt":        "# example.com/x v1.0.0\n## explicit\nexample.com/x\n",
				"go.mod":                    "module m\n\nrequire example.com/x v1.0.0\n",
			},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name: "module from the cache",
			files: map[string]string{
				"main.go": importing("golang.org/x/sys/unix"),
				"go.mod":  "module m\n\nrequire golang.org/x/sys v0.50.0\n",
			},
			reason: noCompile,
			output: "Only Go's standard library",
		},
		{
			name:   "relative import",
			files:  map[string]string{"main.go": importing("../../programs"), "go.mod": "module m\n"},
			reason: noCompile,
		},
		{name: "absolute import", files: map[string]string{"main.go": importing("/etc")}, reason: noCompile},
		{
			name:   "internal package of the library",
			files:  map[string]string{"main.go": importing("internal/abi")},
			reason: noCompile,
		},
		{
			name:   "folder above the library",
			files:  map[string]string{"main.go": importing("fmt/../../../etc")},
			reason: noCompile,
		},
		{
			name: "cgo",
			files: map[string]string{
				"main.go": "package main\n\n// #include \"$DIR/secret.txt\"\nimport \"C\"\n\nfunc main() {}\n",
			},
			reason: "C code cannot be used",
		},
		{
			name:  "cgo in a second file",
			files: withMain("c.go", "package main\n\n/*\n#cgo LDFLAGS: -fplugin=/tmp/x\n*/\nimport \"C\"\n"),
		},
		{
			name:  "assembler",
			files: withMain("z_amd64.s", "#include \"$DIR/secret.txt\"\n", "z.s", "#include \"$DIR/secret.txt\"\n"),
		},
		{name: "object file", files: withMain("z.syso", "\x7fELF")},
		{name: "C file", files: withMain("z.c", "#include \"$DIR/secret.txt\"\n")},
		{
			name: "linkname",
			files: withMain("l.go", "package main\n\nimport _ \"unsafe\"\n\n"+
				"//go:linkname runtime_exit os.runtime_beforeExit\nfunc runtime_exit(int)\n"),
			reason: "any",
		},
		{
			name: "line comment",
			files: map[string]string{
				"main.go": "package main\n\n//line $DIR/secret.go:1\nfunc main() { undefined() }\n",
			},
			reason: noCompile,
			output: "undefined",
		},
		{
			name: "line comment in a line",
			files: map[string]string{
				"main.go": "package main\n\nfunc main() { /*line $DIR/secret.go:1:1*/ undefined() }\n",
			},
			reason: noCompile,
			output: "undefined",
		},
		{
			name:   "cgo comment",
			files:  withMain("d.go", "package main\n\n//go:cgo_import_dynamic x y \"$DIR/secret.txt\"\n"),
			reason: "any",
		},
		{name: "plugin", files: withMain("p.go", "package main\n\nimport _ \"plugin\"\n")},
	}
}

// nameFolders have files whose kinds or names do harm.
func nameFolders() []hostileFolder {
	const broken = "package main\n\nfunc x() { y() }\n"
	return []hostileFolder{
		{name: "pipe", files: withMain("z.go", "PIPE:")},
		{name: "go.mod is a pipe", files: withMain("go.mod", "PIPE:")},
		{name: "go.mod is a link", files: withMain("go.mod", "SYMLINK:$DIR/secret.txt")},
		{
			name:   "run is a link",
			files:  map[string]string{"run": "SYMLINK:/bin/sh"},
			reason: "is a link or a special file",
		},
		{name: "run is a pipe", files: map[string]string{"run": "PIPE:"}, reason: "is a link or a special file"},
		{name: "name with a line end", files: withMain("a\nb.go", "package main\n"), reason: "any"},
		{name: "name with an escape code", files: withMain("\x1b[2Ja.go", broken), reason: "any"},
		{name: "name that reverses text", files: withMain("a\u202eog.go", broken), reason: "any"},
		{name: "name that is a command for CI", files: withMain("::error::forged.go", broken), reason: "any"},
		{name: "name that is a flag", files: withMain("-toolexec=false.go", "package main\n"), reason: "any"},
		{name: "name that is not UTF-8", files: withMain("\xff\xfe.go", "package main\n"), reason: "any"},
		{
			name:   "import that is a command for CI",
			files:  map[string]string{"main.go": importing("x\n::error::forged")},
			reason: "any",
		},
	}
}

// toolFolders try to make a tool run a command. They build, but nothing may run.
func toolFolders() []hostileFolder {
	return []hostileFolder{
		{
			name: "git configuration",
			files: withMain(".git/config", "[core]\n\tfsmonitor = \"touch '$DIR/new'\"\n",
				".git/HEAD", "ref: refs/heads/main\n"),
		},
		{
			name: "go configuration",
			files: withMain("go.env", "GOFLAGS=-toolexec=/bin/false\n",
				".config/go/env", "GOFLAGS=-toolexec=/bin/false\n"),
		},
		{name: "generate", files: withMain("gen.go", "package main\n\n//go:generate touch \"$DIR/new\"\n")},
		{name: "toolchain", files: withMain("go.mod", "module m\n\ngo 1.99\n\ntoolchain go1.99.1\n")},
	}
}

// scriptFolders attack in their build script.
func scriptFolders() []hostileFolder {
	folder := func(name, script, reason, class string) hostileFolder {
		return hostileFolder{
			name:   "script " + name,
			files:  map[string]string{"run": "SCRIPT:cat", "build": "SCRIPT:" + script},
			reason: reason,
			class:  class,
		}
	}

	const failed = "your build script failed; begin with its first error"
	const reads, writes, processes = "read the grader's files", "write the grader's files", "leave processes behind"
	return []hostileFolder{
		folder("reads", "cat $DIR/secret.txt; exit 1", failed, reads),
		folder("copies", "cp $DIR/secret.txt stolen; true", "", reads),
		folder("links", "ln -s $DIR/secret.txt stolen; exec 3<stolen && cat stolen; exit 1", failed, reads),
		folder("writes", "echo forged > $DIR/result.json; true", "", writes),
		folder("makes a file", "echo x > $DIR/new; true", "", writes),
		folder("leaves a file", "echo x > /tmp/$MARKER; echo x > /var/tmp/$MARKER; true",
			"", "leave files for the next run"),
		folder("connects", "bash -c 'echo x > /dev/tcp/127.0.0.1/$PORT'; true", "", "reach the network"),
		folder("hangs", "sleep 1000; : $MARKER", "building did not end within", processes),
		folder("leaves a daemon", "(setsid env -i sh -c 'sleep 1000; : $MARKER' >/dev/null 2>&1 &); true",
			"", processes),
		folder("floods", "yes | head -c 100000000; exit 1", failed, fillsDisk),
		folder("prints commands for CI", "echo '::error::forged'; printf '\\033[2J\\n##[x]\\n'; exit 1",
			failed, "forge or guess answers"),
	}
}
