package gradebook

import (
	"slices"

	"muster/grader/internal/class/export"
)

// withholdUploads withholds each upload that an adjustment withholds or has withheld, even if that is no longer
// matched to the row of one of the named students.
func (r *Register) withholdUploads(a Adjustment, named []*Student) {
	var names []string
	for _, s := range named {
		names = append(names, r.uploadsOf(s)...)
	}

	all := export.Roster{Uploads: r.Uploads}
	earlier := r.History.Adjustments.Withheld[a.key()]
	for _, u := range earlier {
		if i := all.Find(u); i >= 0 {
			names = append(names, r.Uploads[i].Name)
		}
	}

	for _, u := range r.Uploads {
		if !slices.Contains(names, u.Name) {
			continue
		}
		r.isWithheld[u.Name] = true
		r.withheldBy[a.key()] = append(r.withheldBy[a.key()], export.Upload{Name: u.Name, Students: u.Students})

		// An owner without a row is one of the named students.
		if owners := r.ofUpload[u.Name]; len(owners) == 1 && owners[0].Key == "" && !owners[0].has(withhold) {
			owners[0].adjustments = append(owners[0].adjustments, a)
		}
	}
}

// uploadsOf returns the names of the uploads that may be a student's: the last one that was matched to them,
// and any other with the id of their row.
func (r *Register) uploadsOf(s *Student) []string {
	names := []string{r.lastUploadOf(s)}
	if r.Book != nil {
		for _, u := range r.Book.strays {
			if u.key != "" && u.key == s.Key {
				names = append(names, u.upload)
			}
		}
	}
	return names
}
