//go:build unix

package submission

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
)

// Links and pipes are left out, and a folder is not taken for the file of its name.
func TestIrregularFiles(t *testing.T) {
	outside := writeFolder(t, texts{"secret.go": work})
	dir := writeFolder(t, texts{"main.go": work, "x.go/a": "", "run/a": ""})
	err := errors.Join(
		os.Symlink(outside+"/secret.go", dir+"/outside.go"),
		os.Symlink("main.go", dir+"/beside.go"),
		os.Symlink(outside, dir+"/folder"),
		os.Symlink("me@host.1234", dir+"/.#main.go"),
		os.Symlink(".", dir+"/again"),
		syscall.Mkfifo(dir+"/pipe.go", 0o644),
		syscall.Mkfifo(dir+"/go.mod", 0o644),
	)
	if err != nil {
		t.Fatal(err)
	}

	s := mustRead(t, dir)
	checkNames(t, s.Files.Names(), "main.go")
	checkNames(t, s.LeftOut, "beside.go go.mod outside.go pipe.go")

	if err := os.Remove(dir + "/main.go"); err != nil {
		t.Fatal(err)
	}
	checkNoProgram(t, dir, "beside.go is a link")
}

func TestStarterDoesNotReplaceLink(t *testing.T) {
	dir := writeFolder(t, texts{"decode.go": decoder})
	if err := os.Symlink("../assign.go", dir+"/assign.go"); err != nil {
		t.Fatal(err)
	}
	checkNoProgram(t, dir, "assign.go is a link")
}

func TestFolderNameIsNotUTF8(t *testing.T) {
	dir := writeFolder(t, texts{"a/main.go": work})
	if err := os.Rename(dir+"/a", dir+"/\xdcbung"); err != nil {
		t.Skip("such names cannot be made here: ", err)
	}
	checkNames(t, mustRead(t, dir).Files.Names(), "main.go")
}

// For any tree, Read returns the files inside and nothing from outside. Its
// error is a *NoProgram.
func FuzzFolder(f *testing.F) {
	for _, s := range []string{
		"", "\x00a\x01b", "\x04d\x00a\x05.\x02x", "\x02/\x03.\x06p\x07q",
		strings.Repeat("\x04a", 20) + "\x00z", "\x00\xff\x00\n",
	} {
		f.Add([]byte(s))
	}

	f.Fuzz(func(t *testing.T, tree []byte) {
		top := t.TempDir()
		dir := filepath.Join(top, "given")
		for _, folder := range []string{dir, top + "/outside"} {
			os.Mkdir(folder, 0o755)
		}

		const secret = "a secret outside"
		os.WriteFile(top+"/outside/a", []byte(secret), 0o644)
		os.WriteFile(dir+"/run", nil, 0o755) // so that all files matter
		grow(dir, tree)
		s, err := Read(dir)
		if _, ok := errors.AsType[*NoProgram](err); ok {
			return
		}

		if err != nil {
			t.Fatal(err)
		}

		for name, content := range s.Files {
			if !filepath.IsLocal(name) || strings.Contains(string(content), secret) {
				t.Fatalf("%q is not inside", name)
			}
			if was, err := os.ReadFile(filepath.Join(dir, name)); err != nil || string(content) != string(was) {
				t.Fatalf("%q became %q (%v)", was, content, err)
			}
		}
	})
}

// grow makes a tree. Each two bytes of tree are the kind of a file and its name.
// After a folder, the next files are made in it.
func grow(dir string, tree []byte) {
	const kinds = 9
	here := dir
	for i := 0; i+1 < len(tree) && i < 200; i += 2 {
		name := filepath.Join(here, strings.ReplaceAll(string(tree[i+1]), "/", "s"))
		if _, err := os.Lstat(name); err == nil && tree[i]%kinds != 8 {
			continue // writing to a pipe would block, and writing to a link would change a file outside
		}

		switch tree[i] % kinds {
		case 0, 1:
			os.WriteFile(name, fmt.Append(nil, "inside ", i), 0o644)
		case 2:
			os.Symlink("../outside/a", name)
		case 3:
			os.Symlink(strings.Repeat("../", strings.Count(here[len(dir):], "/")+1)+"outside", name)
		case 4:
			if os.Mkdir(name, 0o755) == nil {
				here = name
			}
		case 5:
			os.Symlink(".", name)
		case 6:
			syscall.Mkfifo(name, 0o644)
		case 7:
			os.WriteFile(name, nil, 0o000)
		case 8:
			here = dir
		}
	}
}
