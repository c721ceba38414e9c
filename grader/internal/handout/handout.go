// Package handout creates what students receive: a repository with the exercise and its public
// scenarios, and one archive per system that contains the grader and the lab. The archives are
// stored in the repository, unless the instructor publishes them at a URL.
package handout

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// ownFiles is the folder in Muster's source that holds the files used only in a handout.
const ownFiles = "grader/deploy/handout"

// settingsFile tells the handout's Makefile where the archives are, and which build to use (see
// Programs.Build). Its presence also marks a folder as a handout, whose files may be overwritten.
const settingsFile = "programs.mk"

// starterTypes are the extensions of the starter's files that are handed out. Other files are left
// out, since a backup such as assign.go.bak may hold the instructor's solution.
var starterTypes = []string{".go", ".md", ".feature", ".png", ".jpg", ".svg", ".pdf"}

// toolEntries are the files and folders that Git and the handout's Makefile add to a handout.
var toolEntries = []string{".git", ".bin"}

// plainURL matches a URL without characters that are special to make or to a shell.
var plainURL = regexp.MustCompile(`^https?://[\w.~:/@%+-]+$`)

// Handout is a handout to create or to update.
type Handout struct {
	// Source is the root folder of Muster's source.
	Source string

	// Dir is the folder of the students' repository.
	Dir string

	// URL is the address of the folder in which the archives are published. If it is "", the
	// archives are put into the repository.
	URL string

	// Systems is the subset of AllSystems to build the programs for.
	Systems []string
}

// Check returns an error if a field is invalid, if Dir holds something other than a handout, or if
// somebody has worked in the Go starter there.
func (h Handout) Check() error {
	if _, err := os.Stat(filepath.Join(h.Source, ownFiles)); err != nil {
		return errors.New("a handout is made from Muster's source: run this in its root folder")
	}
	if strings.HasPrefix(h.Dir, "~") { // Package cli has expanded ~/, which leaves ~ and ~handout.
		return errors.New("a name that begins with ~ is dangerous to delete: for your home, write ~/handout")
	}
	if h.URL != "" && !plainURL.MatchString(h.URL) {
		return fmt.Errorf("%q is not the address of a folder, such as https://example.edu/kafka", h.URL)
	}
	for _, system := range h.Systems {
		if !slices.Contains(AllSystems, system) {
			return fmt.Errorf("there is no system %q; choose from %s", system, strings.Join(AllSystems, ","))
		}
	}

	if _, err := os.Stat(filepath.Join(h.Dir, settingsFile)); err == nil {
		return h.checkNoWork()
	}
	// The error can be ignored: Dir may not exist yet, and any other trouble makes writing fail later.
	entries, _ := readDir(h.Dir)
	for _, entry := range entries {
		if entry.Name() != ".git" {
			return fmt.Errorf("%s is no handout, and has %s in it: name a new or empty folder", h.Dir, entry.Name())
		}
	}
	return nil
}

// checkNoWork returns an error if a placeholder is gone from the starter in Dir, which an update
// replaces. Any other difference from the source may come from an older version of the starter.
func (h Handout) checkNoWork() error {
	dir := filepath.Join(h.Dir, "starter")
	files, err := readGoFiles(dir)
	if err != nil {
		return err
	}
	source, err := readGoFiles(filepath.Join(h.Source, "starter"))
	if err != nil {
		return err
	}

	var work []string
	for _, name := range files.Names() {
		// An interrupted update can leave only the beginning of a file.
		isCutShort := bytes.HasPrefix(source[name], files[name])
		if !isCutShort && submission.Go.HasLostPlaceholder(name, files[name], source) {
			work = append(work, name)
		}
	}
	if work == nil {
		return nil
	}

	const format = `the update would delete the work in %[1]s, where "not written yet" is gone from %[2]s. ` +
		"Nothing was changed. Move the folder %[1]s out of the handout, and repeat the command"
	return fmt.Errorf(format, dir, text.EscapeLine(strings.Join(work, ", ")))
}

// readGoFiles returns the regular Go files at the top of a folder.
func readGoFiles(dir string) (submission.Files, error) {
	entries, _ := readDir(dir) // A half-written handout may lack the folder.

	files := submission.Files{}
	for _, entry := range entries {
		if !entry.Type().IsRegular() || path.Ext(entry.Name()) != ".go" {
			continue
		}
		content, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, err
		}
		files[entry.Name()] = content
	}
	return files, nil
}

// WriteRepository writes the students' files. The folders features, golden, starter and programs
// are replaced as a whole; what the instructor has added elsewhere stays. With a URL, the archives
// are added to ProgramsDir. The file paths in c must be relative to Source.
//
// WriteRepository returns the sorted names of the other files and folders at the top of Dir, except
// for toolEntries and byproducts such as .DS_Store.
func (h Handout) WriteRepository(c *course.Course, programs Programs) (others []string, err error) {
	files, err := h.readFiles(c)
	if err != nil {
		return nil, err
	}
	if err := h.addPrograms(files, programs); err != nil {
		return nil, err
	}
	// Write the settings file first, so that Check recognises even a half-written handout.
	if err := writeFile(h.Dir, settingsFile, files[settingsFile]); err != nil {
		return nil, err
	}

	for _, folder := range []string{"features", "golden", "starter", programsFolder} {
		if err := os.RemoveAll(filepath.Join(h.Dir, folder)); err != nil {
			return nil, err
		}
	}
	for name, content := range files {
		if err := writeFile(h.Dir, name, content); err != nil {
			return nil, err
		}
	}
	return h.otherEntries(files)
}

// otherEntries returns the names at the top of Dir that belong neither to files nor to toolEntries.
func (h Handout) otherEntries(files map[string][]byte) ([]string, error) {
	isOwn := map[string]bool{}
	for name := range files {
		top, _, _ := strings.Cut(filepath.ToSlash(name), "/")
		isOwn[top] = true
	}

	var others []string
	entries, err := readDir(h.Dir)
	for _, entry := range entries {
		if name := entry.Name(); !isOwn[name] && !slices.Contains(toolEntries, name) {
			others = append(others, name)
		}
	}
	return others, err
}

// LastURL returns the URL with which the handout in Dir was written, or "".
func (h Handout) LastURL() string {
	if from := h.setting("FROM"); plainURL.MatchString(from) {
		return from
	}
	return ""
}

// LastBuild returns the Programs.Build of the handout in Dir, or "".
func (h Handout) LastBuild() string { return h.setting("BUILD") }

// setting returns the value of a variable in settingsFile.
func (h Handout) setting(name string) string {
	settings, _ := os.ReadFile(filepath.Join(h.Dir, settingsFile)) // A new handout has none.
	for line := range strings.Lines(string(settings)) {
		if value, ok := strings.CutPrefix(line, name+" = "); ok {
			return strings.TrimSpace(value)
		}
	}
	return ""
}

// readFiles returns the contents of the handout's files, keyed by their paths in the handout.
func (h Handout) readFiles(c *course.Course) (map[string][]byte, error) {
	source := os.DirFS(h.Source)
	origins := map[string]string{"LICENSE": "LICENSE", "lab.md": "grader/docs/lab.md"}
	for _, name := range publicFiles(c) {
		origins[name] = name
	}

	own, ownErr := listFiles(source, ownFiles)
	starter, starterErr := listFiles(source, "starter")
	if err := errors.Join(ownErr, starterErr); err != nil {
		return nil, err
	}
	for _, name := range own {
		origins[strings.TrimPrefix(name, ownFiles+"/")] = name
	}
	for _, name := range starter {
		if slices.Contains(starterTypes, path.Ext(name)) && !strings.Contains(name, "/.") {
			origins[name] = name
		}
	}

	files := map[string][]byte{}
	for name, origin := range origins {
		content, err := fs.ReadFile(source, origin)
		if err != nil {
			return nil, err
		}
		files[name] = content
	}
	files["go.mod"] = []byte("module exercise\n\ngo " + student.GoLanguage + "\n")
	return files, nil
}

// publicFiles returns the files that the visible rules need. Copying whole folders and omitting only
// the hidden rules would give away backups of those rules, and the instructor's notes.
func publicFiles(c *course.Course) []string {
	var names []string
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			if rule.Hidden {
				continue
			}

			names = append(names, rule.File)
			if level.File != "" {
				names = append(names, level.File)
			}
			for _, test := range rule.Tests {
				if test.Kind == course.Fixture {
					names = append(names, test.File, strings.TrimSuffix(test.File, ".bin")+course.ExpectedSuffix)
				}
			}
		}
	}
	return names
}

// isByproduct reports whether a system or an editor has added an entry. Such an entry is neither handed
// out nor taken for somebody's work.
func isByproduct(entry fs.DirEntry) bool { return submission.IsByproduct(entry.Name()) }

// readDir is like os.ReadDir, but leaves out byproducts.
func readDir(dir string) ([]fs.DirEntry, error) {
	entries, err := os.ReadDir(dir)
	return slices.DeleteFunc(entries, isByproduct), err
}

// listFiles returns the files in and below dir, except for byproducts.
func listFiles(source fs.FS, dir string) ([]string, error) {
	var names []string
	err := fs.WalkDir(source, dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() && !isByproduct(entry) {
			names = append(names, name)
		}
		return err
	})
	return names, err
}

func writeFile(dir, name string, content []byte) error {
	file := filepath.Join(dir, name)
	if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
		return err
	}
	return os.WriteFile(file, content, 0o666)
}
