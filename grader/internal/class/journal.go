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
	"strings"
	"sync"

	"muster/grader/internal/panics"
	"muster/grader/internal/report"
)

const journalFile = "muster-journal.txt"

// A journal tells Muster's files from a person's. An instructor may keep notes beside the students'
// pages, or edit a page or the gradebook, and neither name nor content shows that. So journalFile has a
// line with the checksum and the name of each file that Muster writes, and a run replaces or removes
// only files that still have their checksum.
//
// It is a write-ahead log: the line is appended before the file is written, so that the journal is
// complete even if the run is killed. The beginning and the end of a run drop the outdated lines.
type journal struct {
	mu sync.Mutex

	// own maps the name of each file that is as Muster wrote it to its checksum. The names are relative to
	// the store, with slashes.
	own map[string]string

	// edited is like own for the files that have changed since. It has the checksums from before.
	edited map[string]string

	// isGuessed is true if the folder has results without a journal, which may have been edited.
	isGuessed bool
}

// readJournal compares the files of the store with their checksums.
func (s Store) readJournal() (*journal, error) {
	j := &journal{own: map[string]string{}, edited: map[string]string{}}
	sums := map[string][]string{}

	content, err := os.ReadFile(s.path(journalFile))
	if errors.Is(err, fs.ErrNotExist) && s.earlier != nil {
		j.isGuessed = true
		for _, name := range s.filesWithoutJournal() {
			sums[name] = nil
		}
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for line := range strings.Lines(string(content)) {
		if sum, name, _ := strings.Cut(strings.TrimRight(line, "\r\n"), " "); fs.ValidPath(name) {
			sums[name] = append(sums[name], sum)
		}
	}

	for name := range sums {
		content, err := os.ReadFile(s.path(name))
		if err != nil {
			continue
		}

		// Nobody works in a JSON file. One that has changed is damaged, and is written again.
		sum := checksum(string(content))
		if j.isGuessed || path.Ext(name) == ".json" || slices.Contains(sums[name], sum) {
			j.own[name] = sum
		} else {
			j.edited[name] = sums[name][0]
		}
	}
	return j, nil
}

// checkReplaceable returns an error if one of the files exists, and is a person's work.
func (s Store) checkReplaceable(names []string) error {
	for _, name := range names {
		content, err := os.ReadFile(s.path(name))
		switch {
		case err != nil || s.journal.own[name] != "":
		case s.journal.edited[name] != "":
			return fmt.Errorf("%s has been edited, and this run would replace it: rename or delete it, and repeat "+
				"the command. To change a score for good, add a row to %s", s.path(name), s.path(adjustmentsFile))

		// Where letter case does not count, the file may be Muster's under another spelling.
		case !slices.Contains(slices.Collect(maps.Values(s.journal.own)), checksum(string(content))):
			return fmt.Errorf("%s is not a result of Muster, but this run would replace it: "+
				"rename it, and repeat the command", s.path(name))
		}
	}
	return nil
}

// backUp copies the files of a folder without a journal into a zip file, and returns its path.
func (s Store) backUp() (string, error) {
	var zipped bytes.Buffer
	archive := zip.NewWriter(&zipped)
	for _, name := range slices.Sorted(maps.Keys(s.journal.own)) {
		content, err := os.ReadFile(s.path(name))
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

	name := s.path(fmt.Sprintf("earlier-%.8s.zip", checksum(zipped.String())))
	return name, report.SaveBytes(name, zipped.Bytes())
}

// writeJournal writes one line for each file that Muster has written and not removed.
func (s Store) writeJournal() error {
	sums := maps.Clone(s.journal.edited)
	maps.Copy(sums, s.journal.own)

	var lines bytes.Buffer
	for _, name := range slices.Sorted(maps.Keys(sums)) {
		fmt.Fprintln(&lines, sums[name], name)
	}
	return report.SaveBytes(s.path(journalFile), lines.Bytes())
}

// announce adds a file to the journal, before the file is written.
func (s Store) announce(name string, content []byte) error {
	sum := checksum(string(content))

	s.journal.mu.Lock()
	defer s.journal.mu.Unlock()

	file, err := os.OpenFile(s.path(journalFile), os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
	if err != nil {
		return err
	}
	s.journal.own[name] = sum
	_, err = fmt.Fprintln(file, sum, name)
	return errors.Join(err, file.Close())
}

// save writes a file of the store, and notes it in the journal. It turns a panic in write into an error.
// After an error it removes the file, so that an older version cannot be mistaken for the new one.
func save[T any](s Store, name string, write func(io.Writer, T) error, v T) error {
	var content bytes.Buffer
	err := panics.Try(func() error { return write(&content, v) })
	if err == nil {
		err = s.announce(name, content.Bytes())
	}
	if err != nil {
		err = fmt.Errorf("writing the result: %w", err)
	} else if old, unread := os.ReadFile(s.path(name)); unread != nil || !bytes.Equal(old, content.Bytes()) {
		err = report.SaveBytes(s.path(name), content.Bytes()) // This waits for the disk.
	}

	if err != nil {
		os.Remove(s.path(name))
	}
	return err
}

func writeBytes(w io.Writer, content []byte) error {
	_, err := w.Write(content)
	return err
}
