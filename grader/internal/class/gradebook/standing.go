package gradebook

import (
	"fmt"
	"slices"
	"strings"
)

// Standing is what the students of an upload have in common.
type Standing struct {
	// Cell is their score in the filled gradebook. Without a gradebook, it is their adjusted score. It is
	// "" if they have none, or if their scores differ.
	Cell string `json:"cell,omitempty"`

	// CellsDiffer is true if their scores differ.
	CellsDiffer bool `json:"-"`

	// Tags say in a few words why their cells do not simply get Muster's score.
	Tags []string `json:"-"`

	// Words is a sentence for them, with the score that their platform will show. It is "" if the points of
	// the tests say all.
	Words string `json:"-"`

	// DiffersFromTests is true if Words has another score or scale than the tests.
	DiffersFromTests bool `json:"-"`

	// Steps has a sentence for what the program earns, for each adjustment, and for the result.
	Steps []string `json:"adjustments,omitempty"`

	// IsByHand is true if a person has decided all their scores, so that nobody has to hand in a program
	// that can be graded.
	IsByHand bool `json:"-"`

	// IsWithheld is true if all their scores are withheld, and HasWithheld if their page is. Words then has no
	// score, and is all that they may read.
	IsWithheld  bool `json:"withheld,omitempty"`
	HasWithheld bool `json:"-"`

	// HasLeft is true if the gradebook no longer has their rows.
	HasLeft bool `json:"left,omitempty"`

	// LacksMember is true if a known member of their team has no row. Words then has only what the program
	// earns, and the other fields are not for their page.
	LacksMember bool `json:"-"`
}

// StandingOf returns the standing of the students of an upload.
func (p *Plan) StandingOf(upload string) Standing {
	students := p.register.ofUpload[upload]
	if students == nil {
		return Standing{}
	}

	first := students[0]
	shared := Standing{
		Cell: p.cellAfter(first), Steps: p.stepsOf(first), HasLeft: p.register.hasLeft(upload),
		IsByHand: p.isByHand(upload), IsWithheld: true, HasWithheld: p.register.isWithheld[upload],
		LacksMember: p.register.lacksMember[upload],
	}
	if shared.HasWithheld {
		shared.Tags = []string{explanations[withheld].tag}
	}

	haveSameSteps := true
	for _, s := range students {
		shared.IsWithheld = shared.IsWithheld && s.has(withhold)
		shared.CellsDiffer = shared.CellsDiffer || p.cellAfter(s) != shared.Cell
		haveSameSteps = haveSameSteps && slices.Equal(p.stepsOf(s), p.stepsOf(first))
		if tag := p.decisions[s].explanation().tag; tag != "" && !slices.Contains(shared.Tags, tag) {
			shared.Tags = append(shared.Tags, tag)
		}
	}
	if shared.CellsDiffer {
		shared.Cell = ""
	}

	// A team shares its page, and the reason for one member's adjustment is not for the others.
	if !haveSameSteps {
		shared.Steps = []string{"Not all members of your team have the same adjustments. Each has their own score."}
	}
	if shared.HasLeft { // Nobody has checked their amounts against the scale, and they get no score.
		shared.Steps = nil
	}

	onPage := shared
	if shared.LacksMember { // Nothing is known to be the same for that member.
		onPage.Cell, onPage.Steps, haveSameSteps = "", nil, false
	}
	shared.Words = p.wordsFor(first, onPage, haveSameSteps)

	g := p.grades[upload]
	isOtherScore := onPage.Steps != nil || onPage.Cell != "" && !p.isExplained(first)
	isOtherScale := p.register.scale.Maximum != float64(g.Of)
	shared.DiffersFromTests = shared.Words != "" && g.Of > 0 && (isOtherScore || isOtherScale)
	return shared
}

// isByHand returns Standing.IsByHand.
func (p *Plan) isByHand(upload string) bool {
	for _, s := range p.register.ofUpload[upload] {
		if !s.has(set) && !p.decisions[s].isByHand() {
			return false
		}
	}
	return true
}

// wordsFor returns Standing.Words. first is one of the students.
func (p *Plan) wordsFor(first *Student, shared Standing, haveSameSteps bool) string {
	r, d := p.resultOf(first), p.decisions[first]
	isAdjusted := haveSameSteps && first.adjustments != nil && d.due != empty
	hasScore := r.program != empty || isAdjusted || shared.Cell != "" && d.after.isAboveZero()

	switch {
	case shared.IsWithheld && haveSameSteps:
		return "Your instructor has withheld your score." + reasonsToWithhold(first)
	case shared.HasWithheld:
		return "Your instructor has withheld your team's results."
	case shared.HasLeft, !hasScore, p.register.Book == nil && shared.Steps == nil:
		return ""
	case shared.Cell != "":
		return p.scoreInWords(first)
	case isAdjusted:
		return "Your score is " + r.inPoints(d.due) + "."
	}
	return "Your program earns " + r.inPoints(r.program) + "."
}

func reasonsToWithhold(s *Student) string {
	var reasons strings.Builder
	for _, a := range s.adjustments {
		if a.verb == withhold {
			reasons.WriteString(a.reasonInWords())
		}
	}
	return reasons.String()
}

// scoreInWords returns a sentence that tells a student the score in their cell. If the program and the
// adjustments do not explain that score, a second sentence does.
func (p *Plan) scoreInWords(s *Student) string {
	d := p.decisions[s]
	switch {
	case excusedText.MatchString(string(d.after)):
		return fmt.Sprintf("Your score is %q, which means that you are excused.", d.after)
	case !d.after.isNumber():
		return fmt.Sprintf("Your score is %q.", d.after)
	}

	words := "Your score is " + p.register.scale.inPoints(d.after) + "."
	if p.isExplained(s) {
		return words
	}
	return words + " " + d.explanation().sentence
}

// isExplained reports whether the program and the steps of the adjustments explain the score in a student's cell.
func (p *Plan) isExplained(s *Student) bool {
	d := p.decisions[s]
	return d.isDue() && (!d.hasEarlierBase || s.adjustments != nil)
}

// stepsOf returns a sentence for what a student's program earns, for each adjustment, and for the result.
// It returns nil if there is no adjustment.
func (p *Plan) stepsOf(s *Student) []string {
	if s.adjustments == nil {
		return nil
	}
	r, d := p.resultOf(s), p.decisions[s]

	steps := []string{"No program was graded."}
	if r.program != empty {
		steps[0] = "The program earns " + r.inPoints(r.program) + "."
	}

	base := r.program
	if d.hasEarlierBase {
		base = d.base
		steps = append(steps, "The earlier score of "+r.format(base)+" is kept.")
	}
	r.isOverruled = d.due == empty && p.staysWhateverIsEarned(s)
	_, adjusted := r.adjust(base)
	steps = append(steps, adjusted...)

	const doesNotReplace = "It does not replace what the gradebook has."
	switch {
	case r.has(withhold):
		return append(steps, "The result is withheld.")
	case r.isOverruled:
		return append(steps, doesNotReplace)
	case d.due == empty:
		return steps
	}
	steps = append(steps, "The result is "+r.inPoints(d.due)+".")
	if !d.isDue() && s.hasRow {
		steps = append(steps, doesNotReplace)
	}
	return steps
}

// staysWhateverIsEarned reports whether a student's cell would not take the score of a graded program, as if a
// tutor has filled it.
func (p *Plan) staysWhateverIsEarned(s *Student) bool {
	graded := p.resultOf(s)
	graded.program = plain(graded.Maximum)
	return s.hasRow && !s.has(withhold) && !p.decide(s, graded).isMusters
}

// commentFor returns a student's comment in the gradebook, or "" if the one that is there must stay.
func (p *Plan) commentFor(s *Student) string {
	r, d := p.resultOf(s), p.decisions[s]
	isClosed := d.reason == locked || d.reason == skipped || r.has(withhold)
	hasScore := r.hasScore() || s.Upload != "" && d.after.isAboveZero()
	if isClosed || d.after == empty || d.action == leave && !hasScore {
		return ""
	}

	comment := append([]string{p.scoreInWords(s)}, p.stepsOf(s)...)
	if r.program != empty || !p.isByHand(s.Upload) {
		comment = append(comment, p.grades[s.Upload].Comment)
	}
	return sentences(comment)
}

// sentences joins sentences into one line.
func sentences(all []string) string { return strings.Join(strings.Fields(strings.Join(all, " ")), " ") }
