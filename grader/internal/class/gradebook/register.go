package gradebook

import (
	"errors"
	"fmt"
	"slices"

	"muster/grader/internal/class/export"
)

// A Class is what a Register is made of.
type Class struct {
	// Uploads has all uploads with results, even those of earlier exports.
	Uploads []export.Upload

	// Absent marks the names of those that this run's export lacks.
	Absent map[string]bool

	// Before has the checksum that each upload had in the last run, keyed by its name.
	Before map[string]string

	// Book is the gradebook of this run, or nil. Without one, the rows are those of the History, which an
	// appeal and a quiz need.
	Book    *Book
	History History

	// Points is what the course is worth. It is the scale of the scores if there is no gradebook.
	Points int

	// Layout is that of the file of adjustments. Only Plan.OffersFor needs it.
	Layout Layout
}

// A Register knows the students of a class, and what the instructor has decided about each.
type Register struct {
	Class
	*directory
	students []*Student
	scale    Scale

	// checksums is like Class.Before, but for this run.
	checksums map[string]string

	adjustments []Adjustment

	// unused has the adjustments of students who have left.
	unused []Adjustment

	// lacksMember marks the uploads of the teams with a known member who has no row.
	lacksMember map[string]bool

	// isWithheld is keyed by the names of the uploads. withheldBy is pastAdjustments.Withheld for the next run.
	isWithheld map[string]bool
	withheldBy map[string][]export.Upload
}

// NewRegister returns the register of a class with the given adjustments. An error names the line of one.
func NewRegister(c Class, adjustments []Adjustment) (*Register, error) {
	r := &Register{
		Class: c, scale: Scale{Maximum: float64(c.Points)}, adjustments: adjustments,
		checksums: map[string]string{}, isWithheld: map[string]bool{}, withheldBy: map[string][]export.Upload{},
	}
	for _, u := range c.Uploads {
		r.checksums[u.Name] = u.Checksum
	}

	rows := c.History.Students
	if c.Book != nil {
		rows, r.scale = c.Book.students(), c.Book.scale
	}
	r.students = listStudents(slices.Concat(rows, c.whoHasLeft(rows)), c.Uploads, c.Book == nil)
	r.directory = newDirectory(r.students)
	r.lacksMember = r.uploadsLackingMembers()

	if c.Book != nil && c.Book.worksheet != nil {
		r.addTeamNumbers()
	}

	var known []*Student
	for _, s := range c.History.Known {
		known = append(known, &s)
	}
	earlier := newDirectory(known)
	for _, a := range adjustments {
		if err := r.adjust(a, earlier); err != nil {
			return nil, fmt.Errorf("line %d: %w", a.line, err)
		}
	}
	return r, nil
}

// addTeamNumbers adds the numbers that Moodle's teams have had in runs without a worksheet. An adjustment may
// still mean a team by its number, and a participant may have the same one.
func (r *Register) addTeamNumbers() {
	for _, s := range r.History.Known {
		if team := r.ofUpload[s.Upload]; team != nil && len(s.IDs) == 1 {
			r.add(team, s.IDs...)
		}
	}
}

// adjust gives an adjustment to the students whom it names. earlier has the names of earlier runs.
func (r *Register) adjust(a Adjustment, earlier *directory) error {
	students, err := r.find(a.student)
	var formerly []*Student
	if meanings := earlier.meanings[nameKey(a.student)]; errors.Is(err, errNobody) && meanings != nil {
		formerly = meanings[len(meanings)-1]
		students, err = r.successorsOf(formerly), nil
	}
	if err != nil {
		return err
	}

	if !slices.ContainsFunc(students, func(s *Student) bool { return !s.HasLeft }) {
		r.unused = append(r.unused, a)
	} else if err := r.scale.checkAmount(a); err != nil {
		return err
	}

	for _, s := range students {
		if i := slices.IndexFunc(s.adjustments, a.repeats); i >= 0 {
			return fmt.Errorf("it repeats the action and the reason of line %d for %s: delete one of them. "+
				"If both are meant, give them different reasons", s.adjustments[i].line, s.label())
		}
		s.adjustments = append(s.adjustments, a)
	}
	if a.verb == withhold {
		r.withholdUploads(a, slices.Concat(students, formerly))
	}
	return nil
}

// checkAmount returns an error if an adjustment deducts more than the whole score, or has more points than
// there are. Those are probably meant for another scale, or as a percentage.
func (s Scale) checkAmount(a Adjustment) error {
	if a.verb == deduct && a.isPercent && a.amount > 100 {
		return fmt.Errorf("%v%% is more than the whole score: deduct at most 100%%", a.amount)
	}
	if a.isPercent || a.amount <= s.Maximum {
		return nil
	}

	err := fmt.Errorf("%v is above the maximum of %v points: write the amount on that scale", a.amount, s.Maximum)
	if a.verb == set {
		return fmt.Errorf("%w. For extra credit, set the maximum, and add the rest in a second row", err)
	}
	return fmt.Errorf("%w, or write a percentage with its sign, as in 20%%", err)
}

// successorsOf returns those students of an earlier run who are still known, perhaps under other names.
func (r *Register) successorsOf(earlier []*Student) []*Student {
	var found []*Student
	for _, s := range r.students {
		if slices.ContainsFunc(earlier, s.isSamePerson) {
			found = append(found, s)
		}
	}
	return found
}

// known returns History.Known for the next run.
func (r *Register) known() []Student {
	all := slices.Clone(r.History.Known)
	isKnown := map[string]bool{}
	for _, s := range all {
		isKnown[fmt.Sprint(s)] = true
	}

	for _, s := range r.students {
		if !isKnown[fmt.Sprint(s.named())] {
			all = append(all, s.named())
		}
	}
	return all
}

// IsSet reports whether adjustments set the scores of all students of an upload, so that its program
// decides none.
func (r *Register) IsSet(upload string) bool {
	for _, s := range r.ofUpload[upload] {
		if !s.has(set) {
			return false
		}
	}
	return r.ofUpload[upload] != nil
}

// Authors returns the student or the team with an id or a name, as in an adjustment. It returns an error if they have
// no upload.
func (r *Register) Authors(typed string) ([]*Student, error) {
	if r.ofUpload[typed] != nil {
		return r.ofUpload[typed], nil
	}

	students, err := r.find(typed)
	if err != nil {
		return nil, err
	}
	if students[0].Upload == "" {
		return nil, fmt.Errorf("%s has no upload", students[0].label())
	}
	return students, nil
}

// Students returns everybody in the class. If typed is not "", it returns only the student or the team with that id or
// name, as in an adjustment. Those who have left have their last upload, even if the rest of their team is still there.
func (r *Register) Students(typed string) (students []Student, err error) {
	found := r.students
	if typed != "" {
		if found, err = r.find(typed); err != nil {
			return nil, err
		}
	}

	for _, s := range found {
		student := *s
		if s.HasLeft {
			if last := r.lastUploadOf(s); r.ofUpload[last] != nil {
				student.Upload = last
			}
		}
		students = append(students, student)
	}
	return students, nil
}

// lastUploadOf returns the name of the last upload that was matched to a student, or "".
func (r *Register) lastUploadOf(s *Student) string {
	if s.Upload != "" {
		return s.Upload
	}
	for _, earlier := range slices.Backward(r.History.Known) {
		if earlier.Upload != "" && earlier.isSamePerson(s) {
			return earlier.Upload
		}
	}
	return ""
}

// HasTeams reports whether an upload is known to be the work of several students.
func (r *Register) HasTeams() bool {
	return slices.ContainsFunc(r.students, func(s *Student) bool { return len(r.ofUpload[s.Upload]) > 1 })
}

// Maximum returns the maximum of Standing.Cell. It is 0 if nobody has a cell, since there is neither a
// gradebook nor an adjustment.
func (r *Register) Maximum() float64 {
	if r.Book == nil && r.adjustments == nil {
		return 0
	}
	return r.scale.Maximum
}
