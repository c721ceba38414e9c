package handout

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/student/submission"
)

// checkNoPrograms returns an error if a program or an upload lies in Dir, where Git would publish it. An
// untouched Go starter in the folder starter may stay. Handouts without a list have it, and deleting it would
// conflict with the work of their students.
func (h Handout) checkNoPrograms() error {
	present, err := h.presentFiles()
	if err != nil {
		return err
	}
	listed, _ := course.ReadList(filepath.Join(h.Dir, course.CurrentList))
	starter, err := submission.Read(filepath.Join(h.Dir, "starter"))
	hasUntouchedStarter := err == nil && starter.IsUntouched()

	var programs []string
	for _, name := range present {
		isStarter := hasUntouchedStarter && path.Dir(name) == "starter" && starter.Files[path.Base(name)] != nil
		if listed[name] == "" && !isStarter && !isPrograms(name) && isWork(filepath.Join(h.Dir, name)) {
			programs = append(programs, name)
		}
	}
	if programs == nil {
		return nil
	}
	return fmt.Errorf("these files in %s are a program or an upload, and students would get them:\n\n%s\n"+
		"Nothing was changed. Move them out of the handout, and repeat the command", h.Dir, listNames(programs))
}

// isPrograms reports whether a file is named like an archive of the grader and the lab.
func isPrograms(name string) bool {
	matches, _ := path.Match("muster-*.tar.gz", path.Base(name))
	return matches
}

// isWork reports whether a file is a part of a program for the exercise, or an archive with one. A page of
// Markdown may quote the exercise's functions.
func isWork(file string) bool {
	const maxBytes = 1 << 20 // No source file of a solution is larger.

	if submission.HasArchiveExtension(file) {
		_, err := submission.Open(file)
		_, hasNoProgram := errors.AsType[*submission.NoProgram](err)
		return !hasNoProgram
	}
	if submission.HasSourceExtension(file) {
		if upload, err := submission.Open(filepath.Dir(file)); err == nil && isIn(file, upload) {
			return true
		}
	}

	info, err := os.Stat(file)
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxBytes || filepath.Ext(file) == ".md" {
		return false
	}
	content, err := os.ReadFile(file)
	return err == nil && submission.DefinesExercise(content)
}

// isIn reports whether a file lies at the top of one of an upload's programs.
func isIn(file string, upload *submission.Upload) bool {
	return slices.ContainsFunc(upload.Programs, func(s *submission.Submission) bool {
		return filepath.Clean(s.Dir) == filepath.Dir(file) && s.Files[filepath.Base(file)] != nil
	})
}
