// Package handout creates what students receive: a repository with the exercise and its public
// scenarios, and one archive per system that contains a Package, as instructors install it. The archives are
// stored in the repository, unless the instructor publishes them at a URL. Students without Git get the
// same files in one archive.
//
// No file of a handout is one that a student edits, so an update cannot destroy their work.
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
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/disk"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// settingsFile tells the handout's Makefile where the archives are, and which build to use (see
// Programs.Build). Its presence also marks a folder as a handout.
const settingsFile = course.HandoutMark

// exerciseTypes are the extensions of the files in the folder starter that are handed out. Other files are
// left out, since a backup such as assign.go.bak may hold the instructor's solution.
var exerciseTypes = []string{".md", ".feature", ".png", ".jpg", ".svg", ".pdf"}

// toolEntries are the files and folders that Git and the handout's Makefile add to a handout.
var toolEntries = []string{".git", ".bin"}

// plainURL matches a URL without characters that are special to make or to a shell.
var plainURL = regexp.MustCompile(`^https?://[\w.~:/@%+-]+$`)

// Handout is a handout to create or to update.
type Handout struct {
	// Source is the folder of the course: one from the command init, or the root of Muster's source.
	Source string

	// Dir is the folder of the students' repository.
	Dir string

	// URL is the address of the folder in which the archives are published. If it is "", the
	// archives are put into the repository.
	URL string

	// Systems is the subset of AllSystems that the handout serves.
	Systems []string
}

// Check returns an error if a field is invalid, if Dir holds something other than a handout, or if
// a program lies in it.
func (h Handout) Check() error {
	if strings.HasPrefix(h.Dir, "~") { // Package cli has expanded ~/, which leaves ~ and ~handout.
		return errors.New("a name that begins with ~ is dangerous to delete: for your home, write ~/handout")
	}
	if h.URL != "" && !plainURL.MatchString(h.URL) {
		return fmt.Errorf("%q is not the address of a folder, such as https://example.edu/kafka", h.URL)
	}
	if err := checkSystems(h.Systems); err != nil {
		return err
	}

	if _, err := os.Stat(filepath.Join(h.Dir, settingsFile)); err == nil {
		return h.checkNoWork()
	}
	// The error can be ignored: Dir may not exist yet, and any other trouble makes writing fail later.
	entries, _ := readDir(h.Dir)
	for _, entry := range entries {
		if entry.Name() != ".git" && !disk.IsTemporary(entry.Name()) {
			return fmt.Errorf("%s is no handout, and has %s in it: name a new or empty folder", h.Dir, entry.Name())
		}
	}
	return nil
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
	files, err := h.readFrame()
	if err != nil {
		return nil, err
	}
	files["go.mod"] = student.GoModule(student.ExerciseModule)

	source := os.DirFS(h.Source)
	starter, err := listFiles(source, "starter")
	if err != nil {
		return nil, fmt.Errorf("reading the exercise: %w", err)
	}

	names := c.PublicFiles()
	for _, name := range starter {
		if path.Ext(name) == ".go" && path.Dir(name) != "starter" && !strings.Contains(name, "/.") {
			return nil, fmt.Errorf("students would not get %s, since a starter has no packages: "+
				"move its code to the top of starter, or out of that folder", name)
		}
		if isHandedOut(name) {
			names = append(names, name)
		}

		// The programs that are built from the source have the examples.
		isBuiltIn := name == "starter/"+submission.ExamplesFile && HasSource(h.Source)
		if isHandedOut(name) || isBuiltIn {
			if err := checkNotHidden(h.Source, name); err != nil {
				return nil, err
			}
		}
	}
	for _, name := range names {
		if files[name], err = fs.ReadFile(source, name); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// readFrame returns the built-in frame, with the course's own files in their places. An empty file in its
// builtin.FrameFolder leaves that of the frame out.
func (h Handout) readFrame() (map[string][]byte, error) {
	files := builtin.Frame()
	for name, origin := range map[string]string{"LICENSE": "LICENSE", "lab.md": "grader/docs/lab.md"} {
		if content, err := os.ReadFile(filepath.Join(h.Source, origin)); err == nil {
			files[name] = content
		}
	}

	own := os.DirFS(filepath.Join(h.Source, builtin.FrameFolder))
	names, err := listFiles(own, ".")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, name := range names {
		if file := filepath.Join(h.Source, builtin.FrameFolder, name); isFeature(name) || isWork(file) {
			return nil, fmt.Errorf("%s is a rule or a program, and students would get it: move it elsewhere", file)
		}
		if files[name], err = fs.ReadFile(own, name); err != nil {
			return nil, err
		}
		if len(bytes.TrimSpace(files[name])) == 0 {
			delete(files, name)
		}
	}
	return files, nil
}

// isHandedOut reports whether students get a file of the folder starter. The Go starter itself, at the top of
// that folder, comes from "grader new".
func isHandedOut(name string) bool {
	isExercise := slices.Contains(exerciseTypes, path.Ext(name)) && path.Base(name) != submission.ExamplesFile
	return isExercise && !strings.Contains(name, "/.")
}

func isFeature(name string) bool { return strings.EqualFold(path.Ext(name), ".feature") }

// checkNotHidden returns an error if a file below dir, which students would get, is meant as a hidden rule.
func checkNotHidden(dir, name string) error {
	if !isFeature(name) {
		return nil
	}

	file := filepath.Join(dir, name)
	if content, err := os.ReadFile(file); err == nil && course.IsMeantHidden(name, content) {
		return fmt.Errorf("%s is marked as hidden, but students would get it. Nothing was changed. "+
			"Move it into a level in your course's folder features. If students may read it, delete each tag such as "+
			`@hidden or @secret, and choose a path without "hidden"`, file)
	}
	return nil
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

// writeFile writes a file atomically, so that an interrupted update leaves none that seems edited.
func writeFile(dir, name string, content []byte) error {
	return report.SaveBytes(filepath.Join(dir, name), content)
}
