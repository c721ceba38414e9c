package submission

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestDeclaredEncodingIsLeftAlone(t *testing.T) {
	const japanese, western = "# \x93\xfa\x96\x7b\n", "# Zo\xeb\n"

	for source, want := range map[string]string{
		"# -*- coding: shift_jis -*-\n" + japanese:                   "",
		"#!/usr/bin/python3\n# vim: fileencoding=cp932\n" + japanese: "",
		"\n# coding=latin-1\n" + western:                             "",

		// Python would refuse these as they are.
		"# -*- coding: utf-8 -*-\n" + western:   "# -*- coding: utf-8 -*-\n# Zoë\n",
		"\n\n# coding: latin-1\n" + western:     "\n\n# coding: latin-1\n# Zoë\n",
		"import a\n# coding: cp932\n" + western: "import a\n# coding: cp932\n# Zoë\n",
	} {
		if want == "" {
			want = source
		}
		if got := string(starterWith(t, Python, texts{"assign.py": source}).Files["assign.py"]); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// writeWithPictures writes an archive in which 72 MB of pictures come before a program. add begins a file.
func writeWithPictures(t *testing.T, add func(name string, size int) (io.Writer, error)) {
	write := func(name string, content []byte) {
		w, err := add(name, len(content))
		if err == nil {
			_, err = w.Write(content)
		}
		if err != nil {
			t.Fatal(err)
		}
	}

	picture := bytes.Repeat([]byte{0}, 1_800_000)
	for i := range 40 {
		write(fmt.Sprintf("photos/%d.jpg", i), picture)
	}
	for name, content := range finished(Python) {
		write("work/"+name, []byte(content))
	}
}

func TestPicturesLeaveRoomForTheProgram(t *testing.T) {
	for name, pack := range map[string]func(io.Writer) io.Closer{
		"upload.zip": func(file io.Writer) io.Closer {
			w := zip.NewWriter(file)
			writeWithPictures(t, func(name string, _ int) (io.Writer, error) {
				return w.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
			})
			return w
		},
		"upload.tar": func(file io.Writer) io.Closer {
			w := tar.NewWriter(file)
			writeWithPictures(t, func(name string, size int) (io.Writer, error) {
				return w, w.WriteHeader(&tar.Header{Name: name, Size: int64(size)})
			})
			return w
		},
	} {
		dir := t.TempDir()
		file, err := os.Create(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		pack(file).Close()
		file.Close()

		// A platform's export has the archive in a folder.
		for _, top := range []string{file.Name(), dir} {
			if got := mustRead(t, top).Dir; !strings.HasSuffix(got, name+"/work") {
				t.Errorf("the program in %s is %s", top, got)
			}
		}
	}
}

func TestArchivePastTheLimitIsRefusedUnread(t *testing.T) {
	dir := writeFolder(t, texts{"upload.zip": ""})
	if err := os.Truncate(dir+"/upload.zip", 256<<20+1); err != nil {
		t.Fatal(err)
	}
	checkNoProgram(t, dir, "the limit for an upload is 256 MiB")
	checkNoProgram(t, dir+"/upload.zip", "the limit for an upload is 256 MiB")
}

func TestDeepFolderDoesNotHideAProgramAboveIt(t *testing.T) {
	deep := strings.Repeat("a/", 21) + "main.go"
	checkPrograms(t, texts{"main.go": work, deep: otherWork}, ".")
	checkNoProgram(t, writeArchive(t, zipped(texts{deep: work})), "the limit is 20 folders")
}
