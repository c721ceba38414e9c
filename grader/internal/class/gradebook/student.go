package gradebook

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// A Student is somebody whom an instructor can name: a row of the gradebook, or else an owner of an upload.
type Student struct {
	Name string `json:"name,omitempty"`

	// IDs begins with the id in the gradebook or the export. Logins and email addresses may follow.
	IDs []string `json:"ids,omitempty"`

	// Upload is the name of the student's upload, or "". Sender is the name of the student or the team
	// under which the export has it.
	Upload string `json:"upload,omitempty"`
	Sender string `json:"sender,omitempty"`

	// Key identifies the student's row in a History. It is "" if the student has never had one.
	Key     string `json:"key,omitempty"`
	HasLeft bool   `json:"left,omitempty"`

	// Cell is the student's score in the gradebook, or "". IsLocked is true if it cannot be changed.
	Cell     string `json:"cell,omitempty"`
	IsLocked bool   `json:"locked,omitempty"`

	// row is the index of the student's row in the Book of this run. It is valid only if hasRow is true.
	row    int
	hasRow bool

	adjustments []Adjustment
}

// label returns the student's name and id. The result is safe to print.
func (s *Student) label() string {
	return cmp.Or(labelOf(s.Name, cmp.Or(s.IDs...)), s.Upload)
}

// shownName returns the name that the student has on all pages. The result is safe to print.
func (s *Student) shownName() string {
	if s.Key == "" && s.Name == s.Sender { // Only the export knows the student, and names the upload after them.
		return s.Upload
	}
	return s.label()
}

// has reports whether the student has an adjustment with a verb.
func (s *Student) has(v verb) bool { return result{adjustments: s.adjustments}.has(v) }

func (s *Student) hasID(id string) bool {
	return slices.ContainsFunc(s.IDs, func(other string) bool { return isSame(id, other) })
}

// isSamePerson reports whether two students, perhaps of different runs, have the same id.
func (s *Student) isSamePerson(other *Student) bool {
	return len(s.IDs) > 0 && len(other.IDs) > 0 && isSame(s.IDs[0], other.IDs[0])
}

// named returns the student with only the fields by which an instructor can name them.
func (s *Student) named() Student {
	return Student{Name: s.Name, IDs: s.IDs, Upload: s.Upload, Sender: s.Sender}
}

func (s *Student) addIDs(ids ...string) {
	for _, id := range ids {
		if id != "" && !s.hasID(id) {
			s.IDs = append(s.IDs, id)
		}
	}
}

// isStudent reports whether a row is about a student. Canvas also has rows about the assignments,
// such as "Points Possible".
func (b *Book) isStudent(row []cell) bool {
	isAboutAssignments := row[0].text == "" || strings.EqualFold(row[0].text, pointsPossible)
	return !isAboutAssignments || row[b.id].text != "" || b.pointsPossible() == nil
}

func (b *Book) isLocked(row []cell) bool { return b.worksheet != nil && b.worksheet.isLocked(row) }

var idHeading = regexp.MustCompile(`(?i)\bs?id\b|mail|login|username`)

// students returns a Student for each row about one.
func (b *Book) students() []Student {
	var students []Student
	for i, row := range b.rows {
		if !b.isStudent(row) {
			continue
		}

		s := Student{
			Name: b.nameOf(row), Upload: b.absent[i], Key: b.keyOf(row),
			Cell: row[b.grade].text, IsLocked: b.isLocked(row), row: i, hasRow: true,
		}
		if claims := b.claims[i]; len(claims) == 1 {
			s.Upload = claims[0]
		}
		if s.Name == "" && row[b.id].text == "" {
			s.Name = placeOf(row)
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

// keyOf returns the Student.Key of a row: its id, or else its label.
func (b *Book) keyOf(row []cell) string { return cmp.Or(b.idOf(row), text.Fold(b.label(row))) }

// listStudents returns the students of a gradebook, and the owners of each upload that has no row in it.
// If link is true, the gradebook may be older than the uploads, which then belong to its rows by their ids.
func listStudents(rows []Student, uploads []export.Upload, link bool) []*Student {
	senders := map[string]string{}
	for _, u := range uploads {
		senders[u.Name] = ""
		if len(u.Students) == 1 {
			senders[u.Name] = u.Students[0].Name
		}
	}

	l := studentList{byID: map[string][]*Student{}, link: link}
	hasRow := map[string]bool{}
	for _, s := range rows {
		if _, exists := senders[s.Upload]; !exists {
			s.Upload = ""
		}
		hasRow[s.Upload] = true
		l.add(&s)
	}
	for _, u := range uploads {
		if !hasRow[u.Name] {
			l.addOwners(u)
		}
	}

	for _, s := range l.students {
		s.Sender = senders[s.Upload]
	}
	return l.students
}

// A studentList collects the result of listStudents.
type studentList struct {
	students []*Student
	byID     map[string][]*Student
	link     bool
}

func (l *studentList) add(s *Student) {
	l.students = append(l.students, s)
	for _, id := range s.IDs {
		l.byID[text.Fold(id)] = append(l.byID[text.Fold(id)], s)
	}
}

func (l *studentList) addOwners(u export.Upload) {
	for _, owner := range u.Students {
		s := &Student{Name: owner.Name, Upload: u.Name}
		switch known := l.byID[text.Fold(owner.ID)]; {
		case known == nil:
			s.addIDs(owner.ID, owner.Email)
		case len(u.Students) > 1 && known[0].Upload != "": // This member of the team has later work.
			continue
		case l.link && len(known) == 1 && known[0].Upload == "":
			known[0].Upload = u.Name
			continue
		}
		l.add(s)
	}
}
