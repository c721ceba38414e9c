package submission

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"muster/grader/internal/text"
)

// These constants limit the number and the total size of the files that are read into memory.
const (
	maxFiles = 2000
	maxBytes = 64 << 20

	// Go source has a lower limit, because the grader parses it, which can take a hundred times its
	// size in memory.
	maxGoBytes = 4 << 20
)

// load reads the program in the given language from folder f. For Go and Java, that includes
// packages outside f that belong to the program. isAsWritten is the value for Submission.IsAsWritten.
func (r *reader) load(f *folder, language Language, isAsWritten bool) (*Submission, error) {
	s, err := r.loadFolder(f, language)
	if err != nil {
		return nil, err
	}

	root, mainPackage := f, "."
	switch language {
	case Go:
		root, mainPackage = r.goRoot(f, s)
	case Java:
		root, mainPackage = javaRoot(f, s)
	}
	if root != f {
		if s, err = r.loadFolder(root, language); err != nil {
			return nil, err
		}
		r.findExamples(s, f)
	}

	s.MainPackage, s.IsAsWritten = mainPackage, isAsWritten
	s.Checksum = s.checksumOfFiles()
	s.Record = r.readRecord(s)
	if language == Java {
		s.findJavaMain()
	}
	s.findOrigins()
	r.dropCopiesOfReplay(s)
	s.dropIdenticalCopies()
	s.replaceStampedFiles()
	return s, nil
}

// findExamples gives a program in packages the nearest ExamplesFile in or above f, its main package's folder,
// unless its root has one. An IDE that moves the code to src/main/java leaves that file where it was.
func (r *reader) findExamples(s *Submission, f *folder) {
	for ; f != nil && s.Examples == nil; f = f.parent {
		if !f.hasFile(ExamplesFile) {
			continue
		}
		if content, err := r.read(f, ExamplesFile); err == nil { // No score depends on the examples.
			s.Examples = toUTF8(normalize(content))
		}
	}
}

func (r *reader) loadFolder(f *folder, language Language) (*Submission, error) {
	s := &Submission{
		Language: language, Files: Files{}, Dir: f.path, Packed: f.nesting > 0, MainPackage: ".", folder: f,
	}
	if err := r.addFiles(s, f, "."); err != nil {
		return nil, err
	}
	if language == Go && s.Files.Size() > maxGoBytes {
		return nil, tooMuchSource("%d MiB of Go", maxGoBytes>>20)
	}

	s.Examples = s.Files[ExamplesFile]
	delete(s.Files, ExamplesFile)
	return s, nil
}

// addFiles adds to s the files in and below f that the program may need. dir is the path of f
// within the program.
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
			continue
		case len(s.Files) == maxFiles:
			return tooMuchSource("%d source files", maxFiles)
		case f.folders[name] != nil:
			return NoProgramf("%s is both a file and a folder: remove one of them", f.folders[name].path)
		}

		content, err := r.read(f, name)
		if err != nil {
			return err
		}
		s.Files[inProgram] = normalize(content)
		if s.Language != Other { // Other's files may be data, so their encoding must not change.
			s.Files[inProgram] = toUTF8(s.Files[inProgram])
		}
	}

	for _, name := range f.folderNames() {
		if s.Language == Other {
			s.Folders = append(s.Folders, path.Join(dir, name))
		} else if isPythonEnvironment(f.folders[name].names()) || f.folders[name].hasSolutions() {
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
		return nil, tooMuchSource("%d MiB of source files", maxBytes>>20)
	}
	r.loaded += file.size

	content, err := file.read()
	if err != nil {
		return nil, NoProgramf("%s cannot be read: %v", path.Join(f.path, name), err)
	}
	return content, nil
}

// tooMuchSource returns the error for a program that exceeds a limit, which format names.
func tooMuchSource(format string, limit int) error {
	return NoProgramf("the limit for a program is "+format+". Hand in only the program", limit)
}

// normalize undoes what editors on Windows do to text: byte order marks, UTF-16 and CRLF.
// It leaves binary files as they are.
func normalize(content []byte) []byte {
	decoded := content
	if text.IsUTF16(content) || bytes.HasPrefix(content, []byte("\ufeff")) {
		decoded = text.Decode(content)
	}
	if isBinary(decoded) {
		return content
	}
	return bytes.ReplaceAll(decoded, []byte("\r\n"), []byte("\n"))
}

// toUTF8 converts source code from Windows-1252 to UTF-8, which compilers need. It leaves valid
// UTF-8 and binary files unchanged, and Python that declares another encoding. It also leaves a file above
// maxSource, since converting can triple the size.
func toUTF8(source []byte) []byte {
	if len(source) > maxSource || utf8.Valid(source) || isBinary(source) || declaresEncoding(source) {
		return source
	}
	return text.Decode(source)
}

// codingComment matches Python's declaration of an encoding, which is a comment in one of the first two
// lines (PEP 263). It captures the encoding's name.
var codingComment = regexp.MustCompile(`\A(?:[ \t\f]*(?:#.*)?\n)??[ \t\f]*#.*?coding[:=][ \t]*([-\w.]+)`)

// declaresEncoding reports whether source tells Python to read it in another encoding than UTF-8 or ASCII.
// Those two come from templates, and are untrue of any file that has to be converted.
func declaresEncoding(source []byte) bool {
	match := codingComment.FindSubmatch(source)
	if match == nil {
		return false
	}
	name := strings.ToLower(string(match[1]))
	return !strings.HasPrefix(name, "utf") && !strings.HasSuffix(name, "ascii")
}

// Binaries returns the names in s.Files whose content is not text. Other files in the upload do not
// matter: they are not copied to the sandbox, so the program cannot use them.
func (s *Submission) Binaries() []string {
	return slices.DeleteFunc(s.Files.Names(), func(name string) bool { return !isBinary(s.Files[name]) })
}

func isBinary(content []byte) bool { return bytes.IndexByte(content, 0) >= 0 }
