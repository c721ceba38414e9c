package gradebook

import (
	"cmp"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
)

// whoHasLeft returns the students whose row an earlier download had, and that of this run lacks. rows has the
// students of this run's download. Without one, those of the last run count.
func (c Class) whoHasLeft(rows []Student) []Student {
	if c.Book == nil {
		return c.History.Left
	}

	isListed, hasRow := map[string]bool{}, map[string]bool{}
	for _, s := range rows {
		isListed[s.Key], hasRow[s.Upload] = true, true
	}

	// Only the export names a student who has left before the history had a list of those.
	candidates := slices.Concat(c.History.Students, c.History.Left)
	uploads := map[string]string{}
	for _, u := range c.Book.strays {
		owner := Student{Name: u.owner.Name, IDs: []string{u.key}, Key: u.key}
		candidates, uploads[u.key] = append(candidates, owner), u.upload
	}

	var left []Student
	for _, s := range candidates {
		_, hadRow := c.History.Rows[s.Key]
		hasLostZeros := isListed[strings.TrimLeft(s.Key, "0")]
		if !hadRow || isListed[s.Key] || hasLostZeros || !s.hasID(s.Key) {
			continue
		}

		s = Student{Name: s.Name, IDs: s.IDs, Upload: cmp.Or(uploads[s.Key], s.Upload), Key: s.Key, HasLeft: true}
		if hasRow[s.Upload] { // The rest of the team is still there.
			s.Upload = ""
		}
		left, isListed[s.Key] = append(left, s), true
	}
	return left
}

// hasLeft reports whether an upload is that of students who have left.
func (r *Register) hasLeft(upload string) bool {
	return slices.ContainsFunc(r.ofUpload[upload], func(s *Student) bool { return s.HasLeft })
}

// uploadsLackingMembers returns the value for Register.lacksMember. An earlier download or the export may name
// such a member. This download may merely be filtered, and the platform then still gives them the team's page.
func (r *Register) uploadsLackingMembers() map[string]bool {
	lacksMember := map[string]bool{}
	for _, s := range r.students {
		if s.HasLeft && s.Upload == "" {
			lacksMember[r.lastUploadOf(s)] = true
		}
	}

	// A member who has other work, or who has left, is in the directory.
	isUnknown := func(owner export.Student) bool {
		return r.meanings[nameKey(owner.ID)] == nil && r.meanings[nameKey(owner.Email)] == nil
	}
	for _, u := range r.Uploads {
		if len(u.Students) > len(r.ofUpload[u.Name]) && slices.ContainsFunc(u.Students, isUnknown) {
			lacksMember[u.Name] = true
		}
	}
	return lacksMember
}

// accountForLeft enters who has left, and the other uploads that have no row.
func (a *accountant) accountForLeft() {
	// maxLeaving is how many students may leave at once before a filtered download is the likelier cause.
	const maxLeaving = 3

	r := a.register
	hasLeft, leaving := map[string]bool{}, 0
	for _, s := range r.students {
		if !s.HasLeft {
			continue
		}
		hasLeft[s.Key] = true

		remark := s.remark("")
		if r.checksums[s.Upload] != r.Before[s.Upload] {
			remark.Detail, a.IsLeftInDoubt = "has a new upload", true
		}
		a.Left = append(a.Left, remark)
	}

	for _, s := range r.History.Students {
		if hasLeft[s.Key] {
			leaving++
		}
	}
	a.IsLeftInDoubt = a.IsLeftInDoubt || leaving > maxLeaving

	for _, u := range r.Book.strays {
		if !hasLeft[u.key] && !r.hasLeft(u.upload) {
			a.Unmatched = append(a.Unmatched, a.aboutUpload(u.upload, u.why))
		}
	}
}
