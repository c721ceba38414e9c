package class

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"io/fs"
	"os"
	"time"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/summary"
)

// noTime is the modification time of every page in the feedback zip. It is fixed, so that the same
// results always produce the same bytes.
var noTime = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// takesFeedback reports whether a run writes a zip file of the students' pages. Only Canvas and Moodle
// accept such a file.
func takesFeedback(m Manifest) bool {
	return m.Shard == Whole && (m.Platform == export.Canvas || m.Platform == export.Moodle)
}

// saveFeedback writes a zip file of the students' pages, under the names that their platform
// expects, and records in the summary whose page is left out. A student who is withheld or has left gets none.
func (p *Plan) saveFeedback(class *summary.Class) error {
	class.Feedback = &summary.Feedback{}
	return save(p.run, summary.FeedbackFile, func(w io.Writer, entries []summary.Entry) error {
		archive := zip.NewWriter(w)
		for _, u := range entries {
			if u.HasWithheld || u.HasLeft {
				continue
			}

			page, err := os.ReadFile(p.run.studentFile(u.Name, ".html"))
			if u.Feedback == "" || errors.Is(err, fs.ErrNotExist) {
				class.Feedback.LeftOut = append(class.Feedback.LeftOut, u.Name)
				continue
			} else if err != nil {
				return err
			}

			if !p.scores.GiveBack(u.Name, page) {
				continue
			}
			if u.NeedsZippedPage() {
				if page, err = zipPage(page); err != nil {
					return err
				}
			}
			if err := addFile(archive, u.Feedback, page); err != nil {
				return err
			}
		}
		return archive.Close()
	}, class.Submissions)
}

// zipPage returns a zip file that holds only a student's page.
func zipPage(page []byte) ([]byte, error) {
	var zipped bytes.Buffer
	archive := zip.NewWriter(&zipped)
	err := errors.Join(addFile(archive, export.FeedbackPage, page), archive.Close())
	return zipped.Bytes(), err
}

func addFile(archive *zip.Writer, name string, content []byte) error {
	file, err := archive.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: noTime})
	if err != nil {
		return err
	}
	return writeBytes(file, content)
}
