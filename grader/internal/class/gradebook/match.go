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

// matching records which rows belong to which uploads. Rows are given by their index.
type matching struct {
	// claims maps a row to the names of the uploads that it could belong to.
	claims map[int][]string

	// absent maps a row without claims to the name of its upload from an earlier export.
	absent map[int]string

	// rowsOf maps the name of an upload, even an absent one, to the rows that no other upload claims.
	rowsOf map[string][]int

	// strays lists each upload in which a student has no row, or has a row that another upload
	// also claims.
	strays []stray

	// teams lists the uploads that appear to be team work, although the export names only one
	// student.
	teams []stray

	// isByTeam is true if the export has the numbers of teams, and isByAddress if the rows have addresses as ids.
	isByTeam, isByAddress bool

	// prefix is the text that precedes the student's id in the names of the folders.
	prefix string
}

// A stray is an upload that does not simply belong to its rows.
type stray struct {
	// upload is its name. why is safe to print.
	upload, why string

	// key is the Student.Key that the row of its owner has or would have. It is "" if the export does not say.
	key   string
	owner export.Student
}

// A finder looks up the gradebook rows of a student who is named in the export. If it finds none,
// it returns the reason.
type finder func(export.Student) (rows []int, why string)

// match finds the rows of each upload. It chooses one finder for the whole class, and lists in
// b.strays the uploads for which that finder fails. It does not fall back to another finder for
// those uploads, because a different kind of id could match somebody else's row.
func (b *Book) match(uploads, absent []export.Upload) error {
	class := slices.Concat(uploads, absent)
	b.isByAddress = b.platform == export.Gradescope && b.every(b.id, addressOrNothing)
	find := b.byID("")
	switch b.platform {
	case export.Moodle:
		find = b.chooseMoodleFinder(class)
	case export.Folders:
		var err error
		if b.prefix, err = b.choosePrefix(class); err != nil {
			return err
		}
		find = b.byID(b.prefix)
	}

	b.claims = map[int][]string{}
	for _, u := range uploads {
		for _, student := range u.Students {
			rows, why := find(student)
			if rows == nil {
				b.leaveOut(u.Name, student, why)
			}
			for _, row := range rows {
				b.claims[row] = append(b.claims[row], u.Name)
			}
		}
	}

	b.rowsOf = map[string][]int{}
	for i, row := range b.rows {
		switch names := b.claims[i]; {
		case len(names) == 1:
			b.rowsOf[names[0]] = append(b.rowsOf[names[0]], i)
		case len(names) > 1:
			for _, name := range names {
				why := "another submission is for " + b.label(row) + " too"
				b.strays = append(b.strays, stray{upload: name, why: why, key: b.keyOf(row)})
			}
		}
	}
	if len(b.rowsOf) == 0 {
		return b.noMatchError()
	}
	b.matchAbsent(find, absent)

	switch b.platform {
	case export.Moodle:
		b.worksheet.findUsualState(b.rowsWithWork())
	case export.Canvas:
		b.findCanvasTeams(class)
	}
	return nil
}

// matchAbsent gives the uploads of earlier exports those of their rows that no upload claims now.
func (b *Book) matchAbsent(find finder, absent []export.Upload) {
	b.absent = map[int]string{}
	for _, u := range absent {
		for _, student := range u.Students {
			rows, why := find(student)
			if rows == nil {
				b.leaveOut(u.Name, student, why)
			}
			for _, row := range rows {
				if b.claims[row] == nil && b.absent[row] == "" {
					b.absent[row] = u.Name
					b.rowsOf[u.Name] = append(b.rowsOf[u.Name], row)
				}
			}
		}
	}
}

// noMatchError returns the error for a gradebook in which no upload has a row.
func (b *Book) noMatchError() error {
	// A platform names its uploads itself, and renaming them would lose their ids. The advice speaks of
	// one student's work, since a folder may also hold a platform's export that is still packed.
	rename := ""
	if b.platform == export.Folders {
		rename = " If one student's clone or archive has more than the id in its name, " +
			"as kafka-bo has, name it with the id alone"
	}

	first := b.strays[0]
	return fmt.Errorf("no submission has a row in it (%s: %s). Is it the gradebook of this assignment, "+
		"and are the ids in the column %q?%s", first.upload, first.why, b.header[b.id], rename)
}

func (b *Book) leaveOut(upload string, owner export.Student, why string) {
	u := stray{upload: upload, why: text.EscapeLine(why), owner: owner}
	if !b.isByTeam {
		u.key = text.Fold(b.exportedID(owner, b.prefix))
	}
	b.strays = append(b.strays, u)
}

// exportedID returns the id that the row of a student in the export has, if prefix is no part of it.
func (b *Book) exportedID(s export.Student, prefix string) string {
	if b.isByAddress {
		return s.Email
	}
	return strings.TrimPrefix(s.ID, prefix)
}

// chooseMoodleFinder returns the finder for individual students or for teams. It tries each
// candidate column as a column of team names, and assumes teams if one of them matches more uploads
// than the participant numbers do.
func (b *Book) chooseMoodleFinder(uploads []export.Upload) finder {
	best := b.byID("")
	for column := max(b.worksheet.name, b.worksheet.status) + 1; column < b.grade; column++ {
		if other := b.byTeam(column); countFound(other, uploads) > countFound(best, uploads) {
			best, b.isByTeam = other, true
		}
	}
	return best
}

// choosePrefix returns the prefix to strip from the folder names to obtain student ids, such as
// "kafka-" in kafka-annlee. It picks the prefix with which the most folders match a row. It returns
// "" if the unstripped names match just as many rows, or if no prefix works for more than half of
// the uploads. A prefix must also work for at least two uploads, since one match proves nothing:
// kafka-ann-lee need not belong to the student with the id "lee".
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

// serialNumber matches the 12 in a name such as team-12. That is a serial number, not a student's
// id.
var serialNumber = regexp.MustCompile(`^\d{1,3}$`)

// commonPrefixes returns the candidates for the assignment's name in folder names such as
// kafka-leader-annlee. These are the prefixes that end in - or _, and that more than half of the
// uploads share.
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

// idOf returns the id of a row, in the form in which ids are compared.
func (b *Book) idOf(row []cell) string {
	if b.worksheet != nil {
		return b.worksheet.number(row)
	}
	return text.Fold(row[b.id].text)
}

const asDownloaded = "Use the file as you have downloaded it"

// byID returns a finder that looks for the single row with a student's id. The finder first strips
// prefix from the id.
func (b *Book) byID(prefix string) finder {
	withID := map[string][]int{}
	for i, row := range b.rows {
		withID[b.idOf(row)] = append(withID[b.idOf(row)], i)
	}

	return func(s export.Student) ([]int, string) {
		id := b.exportedID(s, prefix)
		switch rows := withID[text.Fold(id)]; {
		case s.Anonymous:
			return nil, "grading is anonymous, so the export does not say whose it is"
		case id == "":
			return nil, "the export has no id for " + cmp.Or(s.Name, "it")
		case rows == nil && strings.TrimLeft(id, "0") != "" && withID[strings.TrimLeft(id, "0")] != nil:
			return nil, "no row has the id " + id + ", but a spreadsheet may have dropped its zeros. " + asDownloaded
		case rows == nil:
			return nil, "no row has the id " + id
		case len(rows) > 1:
			return nil, "several rows have the id " + id
		case b.worksheet != nil && !b.worksheet.isNamed(b.rows[rows[0]], s.Name):
			why := "the row with its number has another name: " + b.label(b.rows[rows[0]])
			if strings.Contains(b.nameOf(b.rows[rows[0]]), "?") {
				why += ". A spreadsheet may have lost its letters. " + asDownloaded
			}
			return nil, why
		default:
			return rows, ""
		}
	}
}

// byTeam returns a finder that looks for the rows with a Moodle team's name in the given column. The
// number in the export cannot be used: it is the team's number, and an unrelated participant can
// have the same number.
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

// findCanvasTeams adds to b.teams each upload whose name differs from the student's name in the
// matching row. Canvas exports a team's work under the team's name and the id of one member, and
// does not list the other members.
func (b *Book) findCanvasTeams(uploads []export.Upload) {
	for _, u := range uploads {
		for _, row := range b.rowsOf[u.Name] {
			words := latinWord.FindAllString(strings.ToLower(b.nameOf(b.rows[row])), -1)
			isMissing := func(word string) bool { return !strings.Contains(u.Students[0].Name, word) }
			if slices.ContainsFunc(words, isMissing) {
				b.teams = append(b.teams, stray{upload: u.Name, why: "has the id of " + b.label(b.rows[row])})
			}
		}
	}
}

// nameOf returns the name of a row's student, or "" if the gradebook contains no name.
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

// label returns the student's name and id from a row, omitting whichever is missing. If both are, it
// returns the row's place in the file. The result is safe to print.
func (b *Book) label(row []cell) string {
	name, id := b.nameOf(row), row[b.id].text
	if name == "" && id == "" {
		return placeOf(row)
	}
	return labelOf(name, id)
}

func labelOf(name, id string) string {
	if name != "" && id != "" {
		return text.EscapeLine(fmt.Sprintf("%s (%s)", name, id))
	}
	return text.EscapeLine(name + id)
}

// rowsWithWork returns the rows that have an upload, in this export or in an earlier one.
func (b *Book) rowsWithWork() [][]cell {
	var rows [][]cell
	for i, row := range b.rows {
		if len(b.claims[i]) == 1 || b.absent[i] != "" {
			rows = append(rows, row)
		}
	}
	return rows
}

// Complete returns u with the details from its rows in the gradebook: who its students are, when it
// was handed in, and whether it is late or a draft.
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
		u.MayBeLate = u.MayBeLate || b.worksheet != nil && b.worksheet.mayBeLate(b.rows[i])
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

// timing returns when the work of a row was handed in, and any unusual statuses, such as late or draft.
func (b *Book) timing(row []cell) (submitted string, unusual []string) {
	if w := b.worksheet; w != nil {
		if w.submitted != noColumn {
			submitted = row[w.submitted].text
		}
		return submitted, w.unusualStatus(row)
	}

	// In Gradescope's gradebook for a whole course, each heading below is prefixed with the
	// assignment's name, so try both forms.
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
