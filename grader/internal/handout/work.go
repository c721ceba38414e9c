package handout

import (
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/disk"
	"muster/grader/internal/filelist"
	"muster/grader/internal/student/submission"
)

// checkNoWork returns an error if a program or an upload lies in Dir, where Git would publish it.
func (h Handout) checkNoWork() error {
	present, err := h.presentFiles()
	if err != nil {
		return err
	}
	listed, _ := filelist.Read(filepath.Join(h.Dir, course.CurrentList))

	var programs []string
	for _, name := range present {
		isMusters := listed[name] != nil || isGraderArchive(name) || disk.IsTemporary(name) || h.isEarlierStarter(name)
		if !isMusters && isWork(filepath.Join(h.Dir, name)) {
			programs = append(programs, name)
		}
	}
	if programs == nil {
		return nil
	}
	return fmt.Errorf("these files in %s are a program or an upload, and students would get them:\n\n%s\n"+
		"Nothing was changed. Move them out of the handout, and repeat the command. If students already work in such "+
		"a file, put its unfinished version back, as with git restore", h.Dir, listNames(programs))
}

// isEarlierStarter reports whether a file is a part of the unfinished Go starter that a handout without a
// list has had. Its students work in those files, so deleting them would conflict with their work.
func (h Handout) isEarlierStarter(name string) bool {
	if path.Dir(name) != "starter" || path.Ext(name) != ".go" {
		return false
	}
	content, err := os.ReadFile(filepath.Join(h.Dir, name))
	return err == nil && !submission.Go.HasFinishedFunction(content)
}

// isGraderArchive reports whether a file is named like an archive of the grader and the lab.
func isGraderArchive(name string) bool {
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
