package gradebook

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// matching says whose each row is. Rows are given by their index.
type matching struct {
	claims    map[int][]string // the names of the uploads that a row could belong to
	rowsOf    map[string][]int // by the name of an upload: the rows that are certainly its own
	unmatched []Remark         // the uploads of which a student has no such row
	teams     []Remark         // the uploads that seem to have more students than the export names
	prefix    string           // what the names of folders have before the id
}

// A finder returns the rows of a student of the export, or else why there are none.
type finder func(export.Student) (rows []int, why string)

// match gives each upload its rows. One way of finding them is chosen for the whole class, and
// an upload for which it fails is listed. No other way is tried for it, because an id of another
// kind can be somebody else's.
func (b *Book) match(uploads []export.Upload) error {
	find := b.byID("")
	switch b.platform {
	case export.Moodle:
		find = b.chooseMoodleFinder(uploads)
	case export.Folders:
		var err error
		if b.prefix, err = b.choosePrefix(uploads); err != nil {
			return err
		}
		find = b.byID(b.prefix)
	}

	b.claims = map[int][]string{}
	for _, u := range uploads {
		for _, student := range u.Students {
			rows, why := find(student)
			if rows == nil {
				b.leaveOut(u.Name, why)
			}
			for _, row := range rows {
				b.claims[row] = append(b.claims[row], u.Name)
			}
		}
	}

	b.rowsOf = map[string][]int{}
	var withUpload [][]cell
	for i, row := range b.rows {
		switch names := b.claims[i]; {
		case len(names) == 1:
			b.rowsOf[names[0]] = append(b.rowsOf[names[0]], i)
			withUpload = append(withUpload, row)
		case len(names) > 1:
			for _, name := range names {
				b.leaveOut(name, "another submission is for "+b.label(row)+" too")
			}
		}
	}
	if len(b.rowsOf) == 0 {
		return fmt.Errorf("no submission has a row in it (%s: %s). Is it the gradebook of this assignment, "+
			"and are the ids in the column %q?", b.unmatched[0].Name, b.unmatched[0].Detail, b.header[b.id])
	}

	switch b.platform {
	case export.Moodle:
		b.worksheet.findUsualState(withUpload)
	case export.Canvas:
		b.findCanvasTeams(uploads)
	}
	return nil
}

func (b *Book) leaveOut(upload, why string) {
	b.unmatched = append(b.unmatched, Remark{Name: upload, Detail: text.EscapeLine(why)})
}

// chooseMoodleFinder finds out whether the uploads are those of students or of teams. They are
// of teams if more of them find their rows by a column of names than by their number.
func (b *Book) chooseMoodleFinder(uploads []export.Upload) finder {
	best := b.byID("")
	for column := max(b.worksheet.name, b.worksheet.status) + 1; column < b.grade; column++ {
		if other := b.byTeam(column); countFound(other, uploads) > countFound(best, uploads) {
			best = other
		}
	}
	return best
}

// choosePrefix returns the common prefix without which most folders have the name of a row. It
// returns "" if the whole names do as well, or if no prefix works for more than half of them.
// One name alone does not show what is a prefix: kafka-ann-lee need not be Lee's.
func (b *Book) choosePrefix(uploads []export.Upload) (string, error) {
	var best []string
	most := max(countFound(b.byID(""), uploads), len(uploads)/2, 1) + 1
	for _, prefix := range commonPrefixes(uploads) {
		switch n := countFound(b.byID(prefix), uploads); {
		case n > most:
			best, most = []string{prefix}, n
		case n == most:
			best = append(best, prefix)
		}
	}

	if len(best) > 1 {
		return "", fmt.Errorf("the ids of the submissions can begin after %q or after %q: "+
			"name each submission with its id alone", best[0], best[1])
	}
	return strings.Join(best, ""), nil
}

func countFound(find finder, uploads []export.Upload) int {
	n := 0
	for _, u := range uploads {
		if rows, _ := find(u.Students[0]); rows != nil {
			n++
		}
	}
	return n
}

// serialNumber matches the end of a name such as team-12, which only counts the folders.
var serialNumber = regexp.MustCompile(`^\d{1,3}$`)

// commonPrefixes returns what can be the name of the assignment in folders such as
// kafka-leader-annlee: the beginnings that end in - or _, and that more than
// half of the uploads have.
func commonPrefixes(uploads []export.Upload) []string {
	var common []string
	uses := map[string]int{}
	for _, u := range uploads {
		id := u.Students[0].ID
		for i, r := range id {
			if r != '-' && r != '_' || serialNumber.MatchString(id[i+1:]) {
				continue
			}
			prefix := id[:i+1]
			uses[prefix]++
			if uses[prefix] == len(uploads)/2+1 {
				common = append(common, prefix)
			}
		}
	}
	return common
}

// idOf returns the id of a row in lower case, as logins and addresses ignore case.
func (b *Book) idOf(row []cell) string {
	if b.worksheet != nil {
		return b.worksheet.number(row)
	}
	return strings.ToLower(row[b.id].text)
}

// byID finds the one row with a student's id, which may come after a prefix.
func (b *Book) byID(prefix string) finder {
	withID := map[string][]int{}
	for i, row := range b.rows {
		withID[b.idOf(row)] = append(withID[b.idOf(row)], i)
	}
	hasAddresses := b.platform == export.Gradescope && b.every(b.id, addressOrNothing)

	return func(s export.Student) ([]int, string) {
		id := strings.TrimPrefix(s.ID, prefix)
		if hasAddresses {
			id = s.Email
		}

		switch rows := withID[strings.ToLower(id)]; {
		case s.Anonymous:
			return nil, "grading is anonymous, so the export does not say whose it is"
		case id == "":
			return nil, "the export has no id for " + cmp.Or(s.Name, "it")
		case rows == nil:
			return nil, "no row has the id " + id
		case len(rows) > 1:
			return nil, "several rows have the id " + id
		case b.worksheet != nil && !b.worksheet.isNamed(b.rows[rows[0]], s.Name):
			return nil, "the row with its number has another name: " + b.label(b.rows[rows[0]])
		default:
			return rows, ""
		}
	}
}

// byTeam finds the rows that have the name of a Moodle team in a column. The number in the export
// is of no use for that: it is the team's, and a participant can have the same one.
func (b *Book) byTeam(column int) finder {
	members := map[string][]int{}
	for i, row := range b.rows {
		key := export.MoodleKey(row[column].text)
		members[key] = append(members[key], i)
	}

	return func(team export.Student) ([]int, string) {
		key := export.MoodleKey(team.Name)
		rows := members[key]
		if rows == nil || key == "" {
			return nil, "no row is in the team " + team.Name
		}

		first := b.rows[rows[0]][column].text
		for _, row := range rows {
			if other := b.rows[row][column].text; other != first {
				return nil, fmt.Sprintf("it can be the work of the team %q or of %q", first, other)
			}
		}
		return rows, ""
	}
}

var latinWord = regexp.MustCompile(`[a-z]+`)

// findCanvasTeams lists the uploads that are not named after the student whose id they have.
// Canvas exports the work of a team like that, and does not name the other members.
func (b *Book) findCanvasTeams(uploads []export.Upload) {
	for _, u := range uploads {
		for _, row := range b.rowsOf[u.Name] {
			words := latinWord.FindAllString(strings.ToLower(b.nameOf(b.rows[row])), -1)
			isMissing := func(word string) bool { return !strings.Contains(u.Students[0].Name, word) }
			if slices.ContainsFunc(words, isMissing) {
				b.teams = append(b.teams, Remark{Name: u.Name, Detail: "has the id of " + b.label(b.rows[row])})
			}
		}
	}
}

// nameOf returns the name of a row's student, or "" if the file does not have it.
func (b *Book) nameOf(row []cell) string {
	var names []string
	for column, heading := range b.header {
		isName := b.worksheet != nil && column == b.worksheet.name || nameHeading.MatchString(heading)
		if isName && column != b.id && row[column].text != "" {
			names = append(names, row[column].text)
		}
	}
	return strings.Join(names, " ")
}

// label returns the name and the id of a row, as far as it has them. It is safe to print.
func (b *Book) label(row []cell) string {
	name, id := b.nameOf(row), row[b.id].text
	if name != "" && id != "" {
		return text.EscapeLine(fmt.Sprintf("%s (%s)", name, id))
	}
	return text.EscapeLine(name + id)
}

// Complete returns an upload with what its rows say: who its students are, when it was handed
// in, and whether it is late or a draft.
func (b *Book) Complete(u export.Upload) export.Upload {
	rows := b.rowsOf[u.Name]
	if len(rows) >= len(u.Students) {
		u.Students = nil
		for _, i := range rows {
			u.Students = append(u.Students, export.Student{Name: b.nameOf(b.rows[i]), ID: b.rows[i][b.id].text})
		}
	}

	var statuses []string
	for _, i := range rows {
		submitted, unusual := b.timing(b.rows[i])
		u.Submitted = cmp.Or(submitted, u.Submitted)
		for _, status := range unusual {
			if !slices.Contains(statuses, status) {
				statuses = append(statuses, status)
			}
		}
	}
	u.Status = cmp.Or(strings.Join(statuses, ", "), u.Status)
	u.Late = lateWord.MatchString(u.Status)
	return u
}

// timing returns when the work of a row was handed in, and what is unusual about that.
func (b *Book) timing(row []cell) (submitted string, unusual []string) {
	if w := b.worksheet; w != nil {
		if w.submitted != noColumn {
			submitted = row[w.submitted].text
		}
		return submitted, w.unusualStatus(row)
	}

	// Gradescope's list for a whole course has the assignment's name before these headings.
	value := func(heading string) string {
		if column := max(b.named(heading), b.named(b.header[b.grade]+" - "+heading)); column != noColumn {
			return row[column].text
		}
		return ""
	}
	if lateness := value("Lateness (H:M:S)"); strings.Trim(lateness, "0:") != "" {
		unusual = []string{lateness + " late"}
	}
	return value("Submission Time"), unusual
}
