package submission

import (
	"bytes"
	"path"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Limits on the files that are read into memory.
const (
	maxFiles = 2000
	maxBytes = 64 << 20
)

// load reads the program of a language in f.
func (r *reader) load(f *folder, language Language) (*Submission, error) {
	s := &Submission{Language: language, Files: Files{}, Packed: f.nesting > 0}
	if language == Go {
		f, s.MainPackage = moduleOfCommand(f)
		s.ImportPath = r.importPath(f)
	}
	s.Dir = f.path

	if err := r.addFiles(s, f, "."); err != nil {
		return nil, err
	}
	s.Examples = s.Files[ExamplesFile]
	delete(s.Files, ExamplesFile)
	return s, nil
}

// addFiles adds what the program needs of f, which is its folder dir.
func (r *reader) addFiles(s *Submission, f *folder, dir string) error {
	for _, name := range f.links {
		if inProgram := path.Join(dir, name); s.Language.needs(inProgram) {
			s.LeftOut = append(s.LeftOut, inProgram)
		}
	}

	for _, name := range f.fileNames() {
		inProgram := path.Join(dir, name)
		switch {
		case !s.Language.needs(inProgram) && inProgram != ExamplesFile:
			s.unread = append(s.unread, inProgram)
			continue
		case len(s.Files) == maxFiles:
			return noProgram("more than %d files: submit only the program", maxFiles)
		case f.folders[name] != nil:
			return noProgram("%s is both a file and a folder: remove one of them", f.folders[name].path)
		}

		content, err := r.read(f, name)
		if err != nil {
			return err
		}
		s.Files[inProgram] = normalize(content)
	}

	for _, name := range f.folderNames() {
		if s.Language == Other {
			s.Folders = append(s.Folders, path.Join(dir, name))
		} else if f.folders[name].isPythonEnvironment() {
			continue
		}
		if err := r.addFiles(s, f.folders[name], path.Join(dir, name)); err != nil {
			return err
		}
	}
	return nil
}

// read returns the content of a file in f.
func (r *reader) read(f *folder, name string) ([]byte, error) {
	file := f.files[name]
	if file.size > maxBytes-r.loaded {
		return nil, noProgram("the files are larger than %d MiB together: submit only the program", maxBytes>>20)
	}
	r.loaded += file.size

	content, err := file.read()
	if err != nil {
		return nil, noProgram("%s cannot be read: %v", path.Join(f.path, name), err)
	}
	return content, nil
}

// normalize undoes what editors on Windows do to text: byte order marks, UTF-16 and CRLF.
// It leaves binary files as they are.
func normalize(content []byte) []byte {
	decoded, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), content)
	if err != nil || isBinary(decoded) {
		return content
	}
	return bytes.ReplaceAll(decoded, []byte("\r\n"), []byte("\n"))
}

func isBinary(content []byte) bool { return bytes.IndexByte(content, 0) >= 0 }
