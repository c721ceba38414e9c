package gradebook

import (
	"maps"
	"slices"

	"muster/grader/internal/class/export"
)

// Muster sees no more of the pages' upload than of the scores' import. The guide has both in one step, so the
// pages of a run count as given back once a download shows the import of its file, or of a later one.

// A givenPage is a student's page that a run has put among those to give back.
type givenPage struct {
	Checksum string `json:"checksum"`

	// File is the number of the first file to import that is not older than the page; see History.Imported.
	File int `json:"file"`
}

func (h History) isGivenBack(page givenPage) bool { return page.File < h.GivenBack }

// withoutWaitingPages returns h without the pages that are not given back yet. A run that ends before it has
// packed those again must not make them count as given back.
func (h History) withoutWaitingPages() History {
	h.Pages = maps.Clone(h.Pages)
	maps.DeleteFunc(h.Pages, func(_ string, page givenPage) bool { return !h.isGivenBack(page) })
	return h
}

// GiveBack notes the page of an upload for Plan.Finished, and reports whether it is to be given back now. That
// of an earlier export is not if it has been, since Canvas would add another comment.
func (p *Plan) GiveBack(upload string, content []byte) bool {
	earlier := p.register.History
	page := earlier.Pages[upload]
	if sum := checksum(content); sum != page.Checksum {
		page = givenPage{Checksum: sum, File: earlier.Imported + len(earlier.Files)}
	}

	p.pages[upload] = page
	return !p.register.Absent[upload] || !p.History.isGivenBack(page)
}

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
	names := []string{s.Upload}
	for _, earlier := range r.History.Known {
		if s.Upload == "" && earlier.Upload != "" && earlier.isSamePerson(s) {
			names[0] = earlier.Upload
		}
	}

	if r.Book != nil {
		for _, u := range r.Book.strays {
			if u.key != "" && u.key == s.Key {
				names = append(names, u.upload)
			}
		}
	}
	return names
}
