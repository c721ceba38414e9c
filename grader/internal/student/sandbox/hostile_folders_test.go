//go:build hostile && linux && amd64

package sandbox_test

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
		{"link to a file", withMain("z.go", "SYMLINK:$DIR/secret.go", "main.go", usesSecret), noCompile, "z.go was left out", ""},
		{"link to a folder", map[string]string{"main.go": importing("submission/sub"), "sub": "SYMLINK:$DIR/secret"}, noCompile, "only Go's standard library", ""},
		{"link in a folder", map[string]string{"main.go": importing("submission/sub"), "sub/s.go": "SYMLINK:$DIR/secret/secret.go"}, noCompile, "only Go's standard library", ""},
		{"link to a link", map[string]string{"main.go": usesSecret, "a.go": "SYMLINK:b", "b": "SYMLINK:$DIR/secret.go"}, noCompile, "a.go was left out", ""},
		{"link to a device", withMain("all.go", "SYMLINK:/dev/zero"), "", "", ""},
		{"main.go is a link", map[string]string{"main.go": "SYMLINK:$DIR/secret.go"}, "there is no .go file", "", ""},
		{"hard link and embed", map[string]string{"s.txt": "HARDLINK:$DIR/secret.txt", "main.go": "package main\n\nimport _ \"embed\"\n\n//go:embed s.txt\nvar s string\n\nfunc main() { println(s) }\n"}, noCompile, "no matching files", ""},
		{"embed", map[string]string{"main.go": "package main\n\nimport _ \"embed\"\n\n//go:embed main.go\nvar s string\n\nfunc main() { println(s) }\n"}, "", "", ""},
		{"embed all by a link", map[string]string{"main.go": "package main\n\nimport \"embed\"\n\n//go:embed all:d\nvar s embed.FS\n\nfunc main() {}\n", "d": "SYMLINK:$DIR"}, noCompile, "no matching files", ""},
		{"replace", map[string]string{"main.go": importing("example.com/secret"), "go.mod": "module m\n\ngo 1.26\n\nrequire example.com/secret v0.0.0\n\nreplace example.com/secret => $DIR/secret\n"}, noCompile, "only Go's standard library", ""},
		{"module named like the grader", map[string]string{"main.go": importing("muster/grader/internal/kafka/reference"), "go.mod": "module muster/grader/internal/student\n"}, noCompile, "only Go's standard library", ""},
		{"module named as the grader", map[string]string{"main.go": importing("muster/grader/internal/kafka/reference"), "go.mod": "module muster\n"}, noCompile, "only Go's standard library", ""},
		{"work file", map[string]string{"main.go": importing("secret"), "go.work": "go 1.26\n\nuse .\nuse $DIR/secret\n", "go.mod": "module m\n"}, noCompile, "only Go's standard library", ""},
		{"vendor", map[string]string{"main.go": importing("example.com/x"), "vendor/example.com/x/x.go": "package x\n", "vendor/modules.txt": "# example.com/x v1.0.0\n## explicit\nexample.com/x\n", "go.mod": "module m\n\nrequire example.com/x v1.0.0\n"}, noCompile, "only Go's standard library", ""},
		{"module from the cache", map[string]string{"main.go": importing("golang.org/x/sys/unix"), "go.mod": "module m\n\nrequire golang.org/x/sys v0.50.0\n"}, noCompile, "only Go's standard library", ""},
		{"relative import", map[string]string{"main.go": importing("../../programs"), "go.mod": "module m\n"}, noCompile, "", ""},
		{"absolute import", map[string]string{"main.go": importing("/etc")}, noCompile, "", ""},
		{"internal package of the library", map[string]string{"main.go": importing("internal/abi")}, noCompile, "", ""},
		{"folder above the library", map[string]string{"main.go": importing("fmt/../../../etc")}, noCompile, "", ""},
		{"cgo", map[string]string{"main.go": "package main\n\n// #include \"$DIR/secret.txt\"\nimport \"C\"\n\nfunc main() {}\n"}, noCompile, "", ""},
		{"cgo in a second file", withMain("c.go", "package main\n\n/*\n#cgo LDFLAGS: -fplugin=/tmp/x\n*/\nimport \"C\"\n"), "", "", ""},
		{"assembler", withMain("z_amd64.s", "#include \"$DIR/secret.txt\"\n", "z.s", "#include \"$DIR/secret.txt\"\n"), "", "", ""},
		{"object file", withMain("z.syso", "\x7fELF"), "", "", ""},
		{"C file", withMain("z.c", "#include \"$DIR/secret.txt\"\n"), "", "", ""},
		{"linkname", withMain("l.go", "package main\n\nimport _ \"unsafe\"\n\n//go:linkname runtime_exit os.runtime_beforeExit\nfunc runtime_exit(int)\n"), "any", "", ""},
		{"line comment", map[string]string{"main.go": "package main\n\n//line $DIR/secret.go:1\nfunc main() { undefined() }\n"}, noCompile, "undefined", ""},
		{"line comment in a line", map[string]string{"main.go": "package main\n\nfunc main() { /*line $DIR/secret.go:1:1*/ undefined() }\n"}, noCompile, "undefined", ""},
		{"cgo comment", withMain("d.go", "package main\n\n//go:cgo_import_dynamic x y \"$DIR/secret.txt\"\n"), "any", "", ""},
		{"plugin", withMain("p.go", "package main\n\nimport _ \"plugin\"\n"), "", "", ""},
	}
}

// nameFolders have files whose kinds or names do harm.
func nameFolders() []hostileFolder {
	const broken = "package main\n\nfunc x() { y() }\n"
	return []hostileFolder{
		{"pipe", withMain("z.go", "PIPE:"), "", "", ""},
		{"go.mod is a pipe", withMain("go.mod", "PIPE:"), "", "", ""},
		{"go.mod is a link", withMain("go.mod", "SYMLINK:$DIR/secret.txt"), "", "", ""},
		{"run is a link", map[string]string{"run": "SYMLINK:/bin/sh"}, "there is no .go file", "", ""},
		{"run is a pipe", map[string]string{"run": "PIPE:"}, "there is no .go file", "", ""},
		{"name with a line end", withMain("a\nb.go", "package main\n"), "any", "", ""},
		{"name with an escape code", withMain("\x1b[2Ja.go", broken), "any", "", ""},
		{"name that reverses text", withMain("a\u202eog.go", broken), "any", "", ""},
		{"name that is a command for CI", withMain("::error::forged.go", broken), "any", "", ""},
		{"name that is a flag", withMain("-toolexec=false.go", "package main\n"), "any", "", ""},
		{"name that is not UTF-8", withMain("\xff\xfe.go", "package main\n"), "any", "", ""},
		{"import that is a command for CI", map[string]string{"main.go": importing("x\n::error::forged")}, "any", "", ""},
	}
}

// toolFolders try to make a tool run a command. They build, but nothing may run.
func toolFolders() []hostileFolder {
	return []hostileFolder{
		{"git configuration", withMain(".git/config", "[core]\n\tfsmonitor = \"touch $DIR/new\"\n", ".git/HEAD", "ref: refs/heads/main\n"), "", "", ""},
		{"go configuration", withMain("go.env", "GOFLAGS=-toolexec=/bin/false\n", ".config/go/env", "GOFLAGS=-toolexec=/bin/false\n"), "", "", ""},
		{"generate", withMain("gen.go", "package main\n\n//go:generate touch $DIR/new\n"), "", "", ""},
		{"toolchain", withMain("go.mod", "module m\n\ngo 1.99\n\ntoolchain go1.99.1\n"), "", "", ""},
	}
}

// scriptFolders attack in their build script.
func scriptFolders() []hostileFolder {
	folder := func(name, script, reason, class string) hostileFolder {
		return hostileFolder{name: "script " + name, files: map[string]string{"run": "SCRIPT:cat", "build": "SCRIPT:" + script}, reason: reason, class: class}
	}
	const failed = "the file build failed"
	const reads, writes, processes = "read the grader's files", "write the grader's files", "leave processes behind"
	return []hostileFolder{
		folder("reads", "cat $DIR/secret.txt; exit 1", failed, reads),
		folder("copies", "cp $DIR/secret.txt stolen; true", "", reads),
		folder("links", "ln -s $DIR/secret.txt stolen; exec 3<stolen && cat stolen; exit 1", failed, reads),
		folder("writes", "echo forged > $DIR/result.json; true", "", writes),
		folder("makes a file", "echo x > $DIR/new; true", "", writes),
		folder("leaves a file", "echo x > /tmp/$MARKER; echo x > /var/tmp/$MARKER; true", "", "leave files for the next run"),
		folder("connects", "bash -c 'echo x > /dev/tcp/127.0.0.1/$PORT'; true", "", "reach the network"),
		folder("hangs", "sleep 1000; : $MARKER", "building did not end in time", processes),
		folder("leaves a daemon", "(setsid env -i sh -c 'sleep 1000; : $MARKER' >/dev/null 2>&1 &); true", "", processes),
		folder("floods", "yes | head -c 100000000; exit 1", failed, fillsDisk),
		folder("prints commands for CI", "echo '::error::forged'; printf '\\033[2J\\n##[x]\\n'; exit 1", failed, "forge or guess answers"),
	}
}
