package class

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"slices"
	"sync"

	"muster/grader/internal/class/summary"
	"muster/grader/internal/filelist"
	"muster/grader/internal/panics"
)

const journalFile = "muster-journal.txt"

// A journal tells Muster's files from a person's, who may keep notes beside the students' pages, or edit a page or
// the gradebook. journalFile is a filelist.List of the files that Muster writes.
//
// It is a write-ahead log: a line is appended before its file is written, so that the journal is
// complete even if the run is killed. The beginning and the end of a run drop the outdated lines.
type journal struct {
	mu sync.Mutex

	// own has the files that are as Muster wrote them. Their names are relative to the store.
	own filelist.List

	// edited is like own for the files that have changed since. It has the checksums from before.
	edited filelist.List

	// isGuessed is true if the folder has results without a journal, which may have been edited.
	isGuessed bool
}

// readJournal compares the files of the store with their checksums.
func (s Store) readJournal() (*journal, error) {
	j := &journal{own: filelist.List{}, edited: filelist.List{}}

	sums, err := filelist.Read(s.path(journalFile))
	if errors.Is(err, fs.ErrNotExist) && s.earlier != nil {
		j.isGuessed = true
		for _, name := range s.filesWithoutJournal() {
			sums[name] = nil
		}
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}

	for name := range sums {
		content, err := os.ReadFile(s.path(name))
		if err != nil {
			continue
		}

		// Nobody works in a JSON file. One that has changed is damaged, and is written again.
		if j.isGuessed || path.Ext(name) == ".json" || sums.Has(name, content) {
			j.own.Set(name, content)
		} else {
			j.edited[name] = sums[name][:1]
		}
	}
	return j, nil
}

// checkFiles reads the journal, and returns an error if the run would replace a person's file.
func (r *Run) checkFiles() (err error) {
	if r.journal, err = r.readJournal(); err != nil {
		return err
	}

	files := []string{summary.PageFile, spreadsheetFile}
	if r.book != nil {
		files = append(files, summary.GradebookFile)
	}
	if takesFeedback(r.Manifest) {
		files = append(files, summary.FeedbackFile)
	}
	for _, u := range r.Manifest.all() {
		files = append(files, filesOf(u.Name)...)
	}
	return r.checkReplaceable(files)
}

// checkReplaceable returns an error if one of the files exists, and is a person's work.
func (r *Run) checkReplaceable(names []string) error {
	for _, name := range names {
		content, err := os.ReadFile(r.path(name))
		switch {
		case err != nil || r.journal.own[name] != nil:
		case r.journal.edited[name] != nil:
			return fmt.Errorf("%s has been edited, and this run would replace it: rename or delete it, and repeat "+
				"the command. To change a score for good, add a row to %s", r.path(name), r.path(adjustmentsFile))

		// Where letter case does not count, the file may be Muster's under another spelling.
		case !slices.Contains(slices.Concat(slices.Collect(maps.Values(r.journal.own))...), filelist.Sum(content)):
			return fmt.Errorf("%s is not a result of Muster, but this run would replace it: "+
				"rename it, and repeat the command", r.path(name))
		}
	}
	return nil
}

// backUp copies the files of a folder without a journal into a zip file, and returns its path. It returns
// "" for any other folder.
func (r *Run) backUp() (string, error) {
	if !r.journal.isGuessed {
		return "", nil
	}

	var zipped bytes.Buffer
	archive := zip.NewWriter(&zipped)
	for _, name := range slices.Sorted(maps.Keys(r.journal.own)) {
		content, err := os.ReadFile(r.path(name))
		if err == nil {
			err = addFile(archive, name, content)
		}
		if err != nil {
			return "", err
		}
	}
	if err := archive.Close(); err != nil {
		return "", err
	}

	name := r.path(fmt.Sprintf("earlier-%.8s.zip", checksum(zipped.String())))
	return name, saveBytes(name, zipped.Bytes())
}

// writeJournal writes one line for each file that Muster has written and not removed.
func (r *Run) writeJournal() error {
	sums := maps.Clone(r.journal.edited)
	maps.Copy(sums, r.journal.own)
	return saveBytes(r.path(journalFile), sums.Bytes())
}

// announce adds a file to the journal, before the file is written.
func (r *Run) announce(name string, content []byte) error {
	line := filelist.List{}
	line.Set(name, content)

	r.journal.mu.Lock()
	defer r.journal.mu.Unlock()

	file, err := os.OpenFile(r.path(journalFile), os.O_WRONLY|os.O_APPEND|os.O_CREATE, privateFile)
	if err != nil {
		return err
	}
	maps.Copy(r.journal.own, line)
	_, err = file.Write(line.Bytes())
	return errors.Join(err, file.Close())
}

// save is like replace, but removes the file after an error, so that an older version cannot be mistaken for
// the new one.
func save[T any](r *Run, name string, write func(io.Writer, T) error, v T) error {
	err := replace(r, name, write, v)
	if err != nil {
		os.Remove(r.path(name))
	}
	return err
}

// replace writes a file of the store, and notes it in the journal. It turns a panic in write into an error.
func replace[T any](r *Run, name string, write func(io.Writer, T) error, v T) error {
	var content bytes.Buffer
	err := panics.Try(func() error { return write(&content, v) })
	if err == nil {
		err = r.announce(name, content.Bytes())
	}
	if err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}

	if old, err := os.ReadFile(r.path(name)); err == nil && bytes.Equal(old, content.Bytes()) {
		return nil
	}
	return saveBytes(r.path(name), content.Bytes()) // This waits for the disk.
}

func writeBytes(w io.Writer, content []byte) error {
	_, err := w.Write(content)
	return err
}
