package gradebook

import (
	"cmp"
	"fmt"
	"slices"
)

// A Remark names a row or an upload, and may add a detail for the instructor.
type Remark struct {
	Name   string `json:"name"`
	Detail string `json:"detail,omitempty"`

	// Upload is the name of the upload to whose page Name leads, or "".
	Upload string `json:"upload,omitempty"`

	// Adjustments has what the instructor has decided already, as in "deduct 20%, two days late". It is set
	// only in a list that asks for a decision.
	Adjustments []string `json:"adjustments,omitempty"`
}

func (s *Student) remark(detail string) Remark {
	return Remark{Name: s.shownName(), Detail: detail, Upload: s.Upload}
}

// alert is like remark, but for a list that asks for a decision.
func (s *Student) alert(detail string) Remark {
	r := s.remark(detail)
	for _, a := range s.adjustments {
		r.Adjustments = append(r.Adjustments, a.inWords())
	}
	return r
}

// AdjustmentsOf returns Remark.Adjustments for an upload. One that only some members of a team have begins
// with a member's name.
func (p *Plan) AdjustmentsOf(upload string) []string {
	team := p.register.ofUpload[upload]

	var all []string
	for i, s := range team {
		for _, a := range s.adjustments {
			lacksIt := func(member *Student) bool { return !slices.ContainsFunc(member.adjustments, a.isLike) }
			if slices.ContainsFunc(team, lacksIt) {
				all = append(all, s.shownName()+": "+a.inWords())
			} else if i == 0 {
				all = append(all, a.inWords())
			}
		}
	}
	return all
}

// aboutUpload is like Student.alert, but for an upload that is listed under its own name.
func (p *Plan) aboutUpload(upload, detail string) Remark {
	return Remark{Name: upload, Detail: detail, Upload: upload, Adjustments: p.AdjustmentsOf(upload)}
}

// Adjusted returns a remark for each student with an adjustment, which says how their score comes about.
func (p *Plan) Adjusted() []Remark {
	var remarks []Remark
	for _, s := range p.register.students {
		if s.adjustments != nil && !s.HasLeft {
			remarks = append(remarks, s.remark(sentences(p.stepsOf(s))))
		}
	}
	for _, a := range p.register.unused {
		detail := fmt.Sprintf("Line %d changes no score, since this student has left.", a.line)
		if a.verb == withhold {
			detail += " It still withholds the page of their upload."
		}
		remarks = append(remarks, Remark{Name: labelOf(a.student, ""), Detail: detail})
	}

	slices.SortStableFunc(remarks, func(a, b Remark) int { return cmp.Compare(a.Name, b.Name) })
	return remarks
}
