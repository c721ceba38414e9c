package gradebook

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// History is what earlier runs have seen of one assignment's students, and have written for them.
//
// Muster sees neither the platform nor the import, but only the downloads. So it records which values each
// cell may hold, and lets the next download show which of them it does hold.
type History struct {
	// Column identifies the assignment, in the form that Book.assignment returns. Scale is that of the
	// gradebook, and zero if no run has had one.
	Column string `json:"column"`
	Scale  Scale  `json:"scale"`

	// Points is what the course was worth in the last run with a gradebook.
	Points int `json:"points,omitempty"`

	// Platform is the one whose form the gradebook has; see Book.form.
	Platform export.Platform `json:"platform,omitempty"`

	// ShownDecimals is the most decimal places that a download has shown. A later one with fewer has been
	// through a spreadsheet.
	ShownDecimals int `json:"shownDecimals"`

	// Rows is keyed by Student.Key.
	Rows map[string]rowHistory `json:"rows"`

	// Files has the files to import that no download has shown as imported, from oldest to newest. Imported
	// counts those before them, and so is the number of the first.
	Files    []newScores `json:"files"`
	Imported int         `json:"importedFiles,omitempty"`

	// LastFile describes the last file to import, which a run that has failed may not have written. Finished is
	// the checksum of the file of the last run that has not failed.
	LastFile writtenFile `json:"lastFile,omitzero"`
	Finished string      `json:"finishedFile,omitempty"`

	// Pages is keyed by the names of the uploads. GivenBack is like Imported, but counts only up to the last file
	// of which a download has shown a score.
	Pages     map[string]givenPage `json:"pages,omitempty"`
	GivenBack int                  `json:"givenBack,omitempty"`

	// Downloads is keyed by the checksum of a download's bytes.
	Downloads map[string]savedTimes `json:"downloads"`

	// Students describes the rows as they are after the last import. Left has those that have gone.
	Students []Student `json:"students"`
	Left     []Student `json:"left,omitempty"`

	// Known has everybody whom an adjustment could name in an earlier run, under each name that they have had.
	Known []Student `json:"known"`

	Adjustments pastAdjustments `json:"adjustments"`

	// IsLost is true if the earlier runs have had a history, and no run has finished since that was lost.
	IsLost bool `json:"lost,omitempty"`
}

// newScores has the scores in which a file to import differs from its download. It is keyed by Student.Key.
type newScores map[string]value

type writtenFile struct {
	Checksum string    `json:"checksum"`
	Time     time.Time `json:"time"`
}

// savedTimes says when a download with certain bytes was saved: at the earliest, and when a run last read it.
type savedTimes struct {
	First time.Time `json:"first"`
	Last  time.Time `json:"last"`
}

// HasScores reports whether Muster has written a score into a gradebook.
func (h History) HasScores() bool { return h.scoredRows() != nil }

func (h History) scoredRows() []string {
	var keys []string
	for key, row := range h.Rows {
		if row.Last != empty {
			keys = append(keys, key)
		}
	}
	return keys
}

// mayHaveSeen reports whether a run may have seen the row with a Student.Key. The formats 1 to 4 have recorded neither
// their downloads nor the rows without a score.
func (h History) mayHaveSeen(key string) bool {
	_, isKnown := h.Rows[key]
	return isKnown || h.Scale.Maximum != 0 && h.Downloads == nil
}

// CheckHistory returns an error if the earlier runs were for another assignment or other students.
func (b *Book) CheckHistory(h History) error {
	if h.HasScores() && !isSame(h.Column, b.assignment()) {
		return fmt.Errorf("they are of another assignment than %q", b.header[b.grade])
	}

	var present []string
	for _, row := range b.rows {
		present = append(present, b.keyOf(row))
	}
	if !export.IsSameClass(h.scoredRows(), present) {
		return errors.New("they are of other students than this gradebook, or have the ids of another column. " +
			"If the download is filtered, download the whole gradebook")
	}
	return nil
}

// CheckForm returns an error if the gradebook lacks the form that it had in the earlier runs. It would be taken
// for a plain one, whose file to import has all rows and all assignments.
func (b *Book) CheckForm(h History) error {
	if h.Platform == "" || h.Platform == b.form() {
		return nil
	}
	return fmt.Errorf("the earlier runs had %s's gradebook, and this one lacks its rows or its order of columns. %s",
		h.Platform, asDownloaded)
}

// assignment returns a stable identifier of the column of scores. For Moodle it is "", since the heading
// depends on the user's language. Moodle's assignments are instead distinguished by their participant
// numbers, which differ for each assignment.
func (b *Book) assignment() string {
	if b.worksheet != nil {
		return ""
	}
	return identify(b.header[b.grade])
}

// identify returns what tells a column from all others. For an assignment of Canvas, that is the number
// in its heading, which survives renaming it.
func identify(heading string) string {
	if number := canvasAssignment.FindString(heading); number != "" {
		return strings.TrimSpace(number)
	}
	return text.Fold(heading)
}

// withEach returns h with a change to all entries of all rows.
func (h History) withEach(change func(key string, e *entry)) History {
	h.Rows = maps.Clone(h.Rows)
	for key, row := range h.Rows {
		h.Rows[key] = row.withEach(func(e *entry) { change(key, e) })
	}
	return h
}

// withImports returns h with what the cells of a download show about the files to import. A file counts
// as imported if at least half of the cells with its new scores have left their earlier values. Such a file
// takes the place of all earlier ones.
func (h History) withImports(cells map[string]shownCell) History {
	h.Rows = maps.Clone(h.Rows)
	for i, file := range slices.Backward(h.Files) {
		if !h.isImported(file, cells) {
			continue
		}

		h.Files, h.Imported = h.Files[i+1:], h.Imported+i+1
		for key, score := range file {
			h.Rows[key] = h.Rows[key].withImported(score)
			if cells[key].shows(score) {
				h.GivenBack = h.Imported
			}
		}
		break
	}
	return h
}

func (h History) isImported(file newScores, cells map[string]shownCell) bool {
	rows, imported := 0, 0
	for key, score := range file {
		c, hasRow := cells[key]
		if !hasRow {
			continue
		}
		rows++

		// An unknown value may be a person's change to the imported score. In that doubt, a cell with its
		// earlier value had better be listed than written.
		if c.shows(score) || c.hasNewBytes && !slices.ContainsFunc(h.Rows[key].Entries, c.showsEntry) {
			imported++
		}
	}
	return imported > 0 && 2*imported >= rows
}

// withFile returns h with one more file to import. An earlier one with the same scores keeps only its number.
func (h History) withFile(file newScores) History {
	if len(file) == 0 {
		return h
	}

	h.Files = slices.Clone(h.Files)
	for i, earlier := range h.Files {
		if maps.Equal(earlier, file) {
			h.Files[i] = nil
		}
	}
	h.Files = append(h.Files, file)
	return h
}

// withDownload returns h with one more download.
func (h History) withDownload(d download) History {
	times, isKnown := h.Downloads[d.checksum]
	if !isKnown || d.saved.Before(times.First) {
		times.First = d.saved
	}
	times.Last = d.saved

	downloads := map[string]savedTimes{}
	maps.Copy(downloads, h.Downloads)
	downloads[d.checksum] = times
	h.Downloads = downloads
	return h
}

// hasSeen reports whether an earlier run has had a download with the same bytes.
func (h History) hasSeen(d download) bool {
	_, isKnown := h.Downloads[d.checksum]
	return isKnown
}

// isOld reports whether a download was saved before the last file to import was written. The very file
// of an earlier run was, even if the clock of its disk is ahead.
func (h History) isOld(d download) bool {
	// fileClockLag is how far the times of files may lag behind the system's clock, which ticks more often.
	const fileClockLag = 20 * time.Millisecond

	return d.saved.Add(fileClockLag).Before(h.LastFile.Time) || d.saved.Equal(h.Downloads[d.checksum].Last)
}
