package gradebook

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"

	"muster/grader/internal/class/export"
)

// A site is a small model of a learning platform, with one assignment. Its students have the
// ids 1 to siteSize.
type site struct {
	kind    siteKind
	maximum float64

	// gone marks the students who have left. Their scores are there again if they come back.
	gone map[int]bool

	// scores lacks the students whose cell is empty.
	scores map[int]float64

	// comments and modified are kept only by Moodle.
	comments map[int]string
	modified map[int]time.Time

	now time.Time
}

const siteSize = 6

type siteKind string

const (
	// Canvas takes each cell of the file as it is, and leaves the other rows alone.
	canvasSite siteKind = "Canvas"

	// Moodle ignores an empty grade, and a row that has changed since the date that it has in the file.
	moodleSite siteKind = "Moodle"

	// A German Moodle writes decimal commas, and dates that it cannot read.
	germanSite siteKind = "Moodle in German"

	// A list is replaced by the file.
	listSite siteKind = "a list"
)

var siteKinds = []siteKind{canvasSite, moodleSite, germanSite, listSite}

func newSite(kind siteKind) *site {
	return &site{
		kind: kind, maximum: 20, gone: map[int]bool{},
		scores: map[int]float64{}, comments: map[int]string{}, modified: map[int]time.Time{},
		now: time.Date(2027, time.January, 4, 9, 0, 0, 0, time.UTC),
	}
}

func (s *site) clone() *site {
	c := *s
	c.scores, c.comments, c.modified = maps.Clone(s.scores), maps.Clone(s.comments), maps.Clone(s.modified)
	c.gone = maps.Clone(s.gone)
	return &c
}

func (s *site) isMoodle() bool { return s.kind == moodleSite || s.kind == germanSite }

// tick lets some time pass, and returns the new time.
func (s *site) tick() time.Time {
	s.now = s.now.Add(5 * time.Minute)
	return s.now
}

// cell returns a student's score without zeros at its end, or "".
func (s *site) cell(id int) string {
	if score, ok := s.scores[id]; ok {
		return strconv.FormatFloat(hundredths(score), 'f', -1, 64)
	}
	return ""
}

func hundredths(score float64) float64 { return math.Round(100*score) / 100 }

// setMaximum changes what the assignment is worth. Moodle can rescale the scores, and then has more decimal
// places than it shows.
func (s *site) setMaximum(maximum float64, rescales bool) {
	s.tick()
	for id := range s.scores {
		if rescales {
			s.scores[id] *= maximum / s.maximum
			s.modified[id] = s.now
		}
	}
	s.maximum = maximum
}

// enter fills or clears a cell.
func (s *site) enter(id int, text string) {
	delete(s.scores, id)
	if score, err := strconv.ParseFloat(text, 64); err == nil {
		s.scores[id] = score
	}
	s.modified[id] = s.now
}

func (s *site) class() (export.Roster, Options) {
	class, options := roster(export.Canvas), Options{}
	if s.isMoodle() {
		class.Platform = export.Moodle
	} else if s.kind == listSite {
		class.Platform, options = export.Folders, Options{ID: "id", Grade: "lab", Maximum: s.maximum}
	}

	for id := 1; id <= siteSize; id++ {
		owner := export.Student{Name: fmt.Sprint("s", id), ID: fmt.Sprint(id)}
		class.Uploads = append(class.Uploads, export.Upload{Name: owner.Name, Students: []export.Student{owner}})
	}
	return class, options
}

// A savedFile is a download on the instructor's disk.
type savedFile struct {
	content []byte
	saved   time.Time
}

const englishLayout = "Monday, 2 January 2006, 3:04 PM"

func (s *site) download() savedFile {
	rows := [][]string{{"id", "name", "lab"}}
	switch {
	case s.kind == canvasSite:
		maximum := fmt.Sprintf("%.2f", s.maximum)
		rows = [][]string{{"Student", "ID", "Section", "Lab (7)"}, {"Points Possible", "", "", maximum}}
	case s.isMoodle():
		rows = [][]string{{
			"Identifier", "Full name", "Status", "Grade", "Maximum", "Can be changed",
			"Last modified (submission)", "Online text", "Last modified (grade)", "Comments",
		}}
	}

	for id := 1; id <= siteSize; id++ {
		if !s.gone[id] {
			rows = append(rows, s.row(id))
		}
	}
	var content bytes.Buffer
	csv.NewWriter(&content).WriteAll(rows)
	return savedFile{content: content.Bytes(), saved: s.tick()}
}

func (s *site) row(id int) []string {
	name, score, maximum, date := fmt.Sprint("s", id), "", fmt.Sprintf("%.2f", s.maximum), "-"
	if number, ok := s.scores[id]; ok {
		score = fmt.Sprintf("%.2f", hundredths(number))
	}
	if modified, ok := s.modified[id]; ok {
		date = modified.Format(englishLayout)
	}

	switch s.kind {
	case canvasSite:
		return []string{name, fmt.Sprint(id), "A", score}
	case listSite:
		return []string{fmt.Sprint(id), name, score}
	case germanSite:
		score, maximum = strings.Replace(score, ".", ",", 1), strings.Replace(maximum, ".", ",", 1)
		if date != "-" {
			date = s.modified[id].Format("Montag, 2. Januar 2006, 15:04")
		}
	}
	return []string{fmt.Sprint("Participant ", id), name, "", score, maximum, "Yes", "-", `C:\`, date, s.comments[id]}
}

var digits = regexp.MustCompile(`\d+$`)

// upload imports a file, without the row of the student skip.
func (s *site) upload(t tester, file []byte, skip int) {
	t.Helper()
	rows, err := csv.NewReader(bytes.NewReader(file)).ReadAll()
	if err != nil || bytes.Contains(file, []byte(`\`)) {
		t.Fatalf("%s cannot read %s: %v", s.kind, file, err)
	}

	s.tick()
	for _, row := range rows[1:] {
		id, _ := strconv.Atoi(digits.FindString(row[0]))
		switch {
		case id == 0 || id == skip:
		case s.isMoodle():
			s.uploadToMoodle(t, id, row[3], row[8], row[9])
		default:
			s.enter(id, row[len(row)-1])
		}
	}
}

func (s *site) uploadToMoodle(t tester, id int, score, date, comment string) {
	asOf, err := time.Parse(englishLayout, date)
	if err != nil {
		asOf, _ = time.Parse(time.RFC3339, date)
	}
	if s.modified[id].After(asOf.Add(time.Minute)) {
		return
	}

	if strings.Contains(score, ",") {
		t.Fatalf("Moodle may drop the fraction of %s", score)
	}
	if score != "" && score != s.cell(id) {
		s.enter(id, score)
	}
	if comment != s.comments[id] {
		s.comments[id], s.modified[id] = comment, s.now
	}
}
