package gradebook

import "maps"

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
