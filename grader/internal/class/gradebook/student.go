package gradebook

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// A Student is somebody whom an instructor can name: a row of the gradebook, or else an owner of an upload.
type Student struct {
	Name string `json:"name,omitempty"`

	// IDs begins with the id in the gradebook or the export. Logins and email addresses may follow.
	IDs []string `json:"ids,omitempty"`

	// Upload is the name of the student's upload, or "".
	Upload string `json:"upload,omitempty"`

	// Cell is the student's score in the gradebook, or "".
	Cell string `json:"cell,omitempty"`

	// Due is the score that the student was to get when Cell was noted, or "".
	Due string `json:"due,omitempty"`

	// row is the index of the student's row in the Book of this run. It is valid only if hasRow is true.
	row    int
	hasRow bool

	adjustments []Adjustment
}

// label returns the student's name and id. The result is safe to print.
func (s *Student) label() string {
	return cmp.Or(labelOf(s.Name, cmp.Or(s.IDs...)), s.Upload)
}

var idHeading = regexp.MustCompile(`(?i)\bs?id\b|mail|login|username`)

// students returns a Student for each row about one. Their cells are empty.
func (b *Book) students() []Student {
	var students []Student
	for i, row := range b.rows {
		if !b.isStudent(row) {
			continue
		}

		s := Student{Name: b.nameOf(row), Upload: b.absent[i], row: i, hasRow: true}
		if claims := b.claims[i]; len(claims) == 1 {
			s.Upload = claims[0]
		}
		s.addIDs(row[b.id].text, b.idOf(row))
		for column, heading := range b.header[:b.grade] {
			if idHeading.MatchString(heading) && !canvasAssignment.MatchString(heading) {
				s.addIDs(row[column].text)
			}
		}
		students = append(students, s)
	}
	return students
}

func (s *Student) addIDs(ids ...string) {
	for _, id := range ids {
		if id != "" && !slices.ContainsFunc(s.IDs, func(other string) bool { return isSame(id, other) }) {
			s.IDs = append(s.IDs, id)
		}
	}
}

// A directory finds students by what an instructor has typed.
type directory struct {
	students []*Student

	// ofUpload is keyed by the name of an upload, byID by a folded id, and byName by a nameKey.
	ofUpload, byID, byName map[string][]*Student

	// uploadsCalled maps the nameKey of an upload's name, or of its team, to the names of such uploads.
	uploadsCalled map[string][]string
}

// newDirectory lists the students of a gradebook, and the owners of each upload that has no row in it.
// If link is true, the gradebook is older than the uploads, which may belong to its rows by their ids.
func newDirectory(rows []Student, uploads []export.Upload, link bool) *directory {
	d := &directory{
		ofUpload: map[string][]*Student{}, byID: map[string][]*Student{}, byName: map[string][]*Student{},
		uploadsCalled: map[string][]string{},
	}

	exists := map[string]bool{}
	for _, u := range uploads {
		exists[u.Name] = true
	}
	for _, s := range rows {
		if !exists[s.Upload] {
			s.Upload = ""
		}
		d.add(&s)
	}

	for _, u := range uploads {
		if d.ofUpload[u.Name] == nil {
			d.addOwners(u, link)
		}

		keys := []string{nameKey(u.Name)}
		if isTeam := len(u.Students) == 1 && len(d.ofUpload[u.Name]) > 1; isTeam {
			keys = append(keys, nameKey(u.Students[0].Name))
		}
		for _, key := range slices.Compact(keys) {
			d.uploadsCalled[key] = append(d.uploadsCalled[key], u.Name)
		}
	}
	return d
}

func (d *directory) add(s *Student) {
	d.students = append(d.students, s)
	for _, id := range s.IDs {
		d.byID[text.Fold(id)] = append(d.byID[text.Fold(id)], s)
	}
	if key := nameKey(s.Name); key != "" {
		d.byName[key] = append(d.byName[key], s)
	}
	if s.Upload != "" {
		d.ofUpload[s.Upload] = append(d.ofUpload[s.Upload], s)
	}
}

func (d *directory) addOwners(u export.Upload, link bool) {
	for _, owner := range u.Students {
		s := &Student{Name: owner.Name, Upload: u.Name}
		switch known := d.byID[text.Fold(owner.ID)]; {
		case known == nil:
			s.addIDs(owner.ID, owner.Email)
		case len(u.Students) > 1 && known[0].Upload != "": // This member of the team has later work.
			continue
		case link && len(known) == 1 && known[0].Upload == "":
			known[0].Upload = u.Name
			d.ofUpload[u.Name] = append(d.ofUpload[u.Name], known[0])
			continue
		}
		d.add(s)
	}
}

// nameKey returns the form in which names are compared. It ignores commas and the order of the
// words, so that "Ann Lee" finds Canvas's "Lee, Ann".
func nameKey(name string) string {
	words := strings.FieldsFunc(text.Fold(name), func(r rune) bool { return unicode.IsSpace(r) || r == ',' })
	slices.Sort(words)
	return strings.Join(words, " ")
}

// find returns the student with an id or a name, or all students of the upload or team with that name.
// It returns an error if there is no such student, or several.
func (d *directory) find(typed string) ([]*Student, error) {
	found := d.byID[text.Fold(typed)]
	if uploads := d.uploadsCalled[nameKey(typed)]; found == nil && len(uploads) == 1 {
		return d.ofUpload[uploads[0]], nil
	}
	if found == nil {
		found = d.byName[nameKey(typed)]
	}

	switch len(found) {
	case 0:
		return nil, fmt.Errorf("no student has the id or name %q: copy one from the gradebook, "+
			"or from the class page", typed)
	case 1:
		return found, nil
	}

	var labels []string
	for _, s := range found {
		labels = append(labels, s.label())
	}
	return nil, fmt.Errorf("%q can be %s: write an id or a name that only one of them has",
		typed, text.Truncate(strings.Join(labels, " or "), 2*text.Columns))
}
