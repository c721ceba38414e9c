package export

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/text"
)

// A piece is a file or folder of a Canvas or Moodle export, whose name identifies its owner. One
// student's upload can consist of several pieces.
type piece struct {
	item
	platform Platform

	// owner is the name of the upload that the piece belongs to.
	owner string

	student Student
	late    bool

	// isText is true if the student has typed a text or a link instead of uploading a file.
	isText bool

	// file is the name that the student gave the file.
	file string

	// feedback is the value for Upload.Feedback.
	feedback string
}

func (p piece) isFile() bool { return !p.isText }

// FeedbackPage is the file name under which a student's page is uploaded to the platform.
const FeedbackPage = "feedback.html"

// zippedPage is the name of a zip file that holds only a FeedbackPage.
const zippedPage = "feedback.zip"

func isZip(name string) bool { return strings.EqualFold(filepath.Ext(name), ".zip") }

// parsePiece parses the name of an item, and reports whether it follows the scheme of Canvas or
// Moodle. It tries Canvas first, since a Canvas student could give a file a name that fits Moodle's
// scheme.
func parsePiece(it item) (piece, bool) {
	if p, ok := parseCanvas(it); ok {
		return p, true
	}
	return parseMoodle(it)
}

// addPieces adds an upload for each owner of pieces, and returns the other items.
func (e *Export) addPieces(items []item) (others []item, err error) {
	byOwner := map[string][]piece{}
	for _, it := range items {
		if p, ok := parsePiece(it); ok && p.platform == e.Platform {
			byOwner[p.owner] = append(byOwner[p.owner], p)
		} else {
			others = append(others, it)
		}
	}

	for _, owner := range slices.Sorted(maps.Keys(byOwner)) {
		pieces := byOwner[owner]
		first := pieces[max(0, slices.IndexFunc(pieces, piece.isFile))]
		u := Upload{
			Name:     owner,
			Students: []Student{first.student},
			Late:     first.late,
			Exported: first.name,
			Feedback: first.feedback,
		}
		if u.Late {
			u.Status = "late"
		}

		// A zipped page is preferred, since the student can open it without renaming it.
		if i := slices.IndexFunc(pieces, func(p piece) bool { return isZip(p.feedback) }); i >= 0 {
			u.Feedback = pieces[i].feedback
		}

		u.Path, u.Problem = e.gather(pieces)
		if u.Problem != "" {
			// If the disk is full, the problem may not be the student's fault, so fail the whole
			// export.
			if err := e.temp.CheckRoom(); err != nil {
				return nil, err
			}
		}
		e.Uploads = append(e.Uploads, u)
	}
	return others, nil
}

// gather collects the pieces of one owner in a folder, and returns the folder. If that fails, it
// returns a text for Upload.Problem instead.
func (e *Export) gather(pieces []piece) (dir, problem string) {
	var work []piece
	for _, p := range pieces {
		if p.isFile() {
			work = append(work, p)
			problem = cmp.Or(problem, p.problem())
		}
	}

	switch {
	case problem != "":
		return "", problem
	case len(work) == 0:
		return "", "Only a text or a link was handed in. Hand in the files of the program."
	case len(work) == 1 && work[0].isDir:
		return work[0].path, ""
	}

	restoreNames(work)
	dir = filepath.Join(e.temp.Dir, strconv.Itoa(len(e.Uploads)), safeName(work[0].owner))
	for _, p := range work {
		if p.isDir || !filepath.IsLocal(p.file) {
			return "", text.EscapeLine(fmt.Sprintf("%s does not fit with the other files. Remove it.", p.name))
		}

		open := func() (io.ReadCloser, error) { return os.Open(p.path) }
		if p.err = withoutPath(createFile(filepath.Join(dir, p.file), open)); p.err != nil {
			return "", p.problem()
		}
	}
	return dir, ""
}
