package gradebook

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"pgregory.net/rapid"
)

// These are the checks of a random term; see TestRandomTerms.

func isIn(id int, list []Remark) bool {
	return slices.ContainsFunc(list, func(r Remark) bool { return r.Upload == nameOf(id) })
}

// isNear reports whether two scores differ only by the rounding of the smallest scale, seen on the largest.
func isNear(a, b float64) bool { return math.Abs(a-b) < 0.04 }

func (m *term) has(id int, verb string) bool {
	return slices.ContainsFunc(m.rows, func(row termRow) bool { return row.id == id && row.verb == verb })
}

// checkBonus checks that a bonus never lowers a score.
func (m *term) checkBonus() {
	with, without := m.fork(), m.fork()
	bonus := termRow{id: m.student(), verb: "add", amount: 1}
	with.add(bonus)
	with.settle()
	without.settle()

	if hundredths(with.site.scores[bonus.id]) < hundredths(without.site.scores[bonus.id]) {
		m.t.Fatalf("without the bonus, the score is %s", without.site.cell(bonus.id))
	}
}

// checkUndo checks that deleting an adjustment undoes it, even with a copy of the download from before it.
// An empty cell cannot come back, and a platform's 0 does not in the place of a program's score. Then the student
// is listed.
func (m *term) checkUndo() {
	m = m.fork()
	settled := m.settle()
	row := m.randomRow()
	before := m.site.cell(row.id)
	if isIn(row.id, settled.Outcome.Orphaned) {
		return
	}

	m.add(row)
	m.run(Permissions{})
	m.upload(0)
	m.delete(row)

	if m.chance("a copy of the download") {
		for range 2 {
			copied := savedFile{content: m.last.content, saved: m.site.tick()}
			m.publish(copied, m.plan(copied, Permissions{}, 0))
		}
		m.upload(0)
		if !m.site.isMoodle() && before != "" && m.site.cell(row.id) != before { // Moodle notices the copy.
			m.t.Fatalf("with a copy, s%d does not get %s back", row.id, before)
		}
	}

	_, hasProgram := m.earned[nameOf(row.id)]
	hadZero := strings.Contains(pageOf(settled, row.id), "It was there before your work was graded.")
	if hadZero && hasProgram && m.site.cell(row.id) != "0" {
		m.checkWaived(row.id)
		return
	}

	plan := m.settle()
	isListed := before == "" && isIn(row.id, plan.Outcome.Orphaned) || isIn(row.id, plan.Outcome.Skipped)
	if m.site.cell(row.id) != before && !isListed {
		m.t.Fatalf("s%d does not get %q back", row.id, before)
	}
}

// checkWaived checks a student whose row is deleted, after it has replaced a platform's 0.
func (m *term) checkWaived(id int) {
	o := m.run(Permissions{}).Outcome
	m.upload(0)
	if isIn(id, o.Skipped) {
		return
	}
	if m.site.cell(id) != m.program(id) || !isIn(id, o.Waived) {
		m.t.Fatalf("s%d has %s in place of %s, or is not among %v", id, m.site.cell(id), m.program(id), o.Waived)
	}

	m.add(termRow{id: id, verb: "set"})
	if m.settle(); m.site.cell(id) != "0" {
		m.t.Fatalf("set,0 gives s%d %s", id, m.site.cell(id))
	}
}

// checkResult checks that a new download and an import end at the correct cell, or that the student is listed.
// It also checks that each page has the score of the site.
func (m *term) checkResult() {
	plan := m.run(Permissions{})
	m.upload(0)

	o := plan.Outcome
	listed := slices.Concat(o.NotLowered, o.Kept, o.Restored, o.Skipped, o.Orphaned, o.LeftOut)
	for _, id := range m.present() {
		got := m.site.cell(id)
		if want := m.due(id); got != want && !isIn(id, listed) {
			m.t.Fatalf("s%d has %q in place of %q, and is not listed", id, got, want)
		}
		if page := plan.StandingOf(nameOf(id)).Cell; valueOf(page) != value(got) {
			m.t.Fatalf("s%d has %q, but the page has %q", id, got, page)
		}
		isStated := strings.Contains(strings.ReplaceAll(pageOf(plan, id), ",", "."), "Your score is "+got+" of")
		if m.site.scores[id] > 0 && !m.has(id, "withhold") && !isStated {
			m.t.Fatalf("s%d has %s, but reads %q", id, got, pageOf(plan, id))
		}
		if isAbove := hundredths(m.site.scores[id]) > m.site.maximum; isAbove != isIn(id, plan.AboveMaximum()) {
			m.t.Fatalf("s%d has %q, and %v are above the maximum", id, got, plan.AboveMaximum())
		}
	}

	// With the permissions, nobody is left but those who have no score.
	m = m.fork()
	clear(m.byHand)
	m.run(Permissions{Overwrite: true})
	m.upload(0)
	for _, id := range m.present() {
		if want := m.due(id); want != "" && m.site.cell(id) != want {
			m.t.Fatalf("s%d has %q in place of %q", id, m.site.cell(id), want)
		}
	}
}

// share returns what a student's program earns on the scale of the site.
func (m *term) share(id int) float64 {
	return hundredths(m.site.maximum * float64(m.earned[nameOf(id)]) / float64(m.worth))
}

func (m *term) program(id int) string { return fmt.Sprint(m.share(id)) }

// due returns what the guide promises a student, or "" if that is no score.
func (m *term) due(id int) string {
	_, hasScore := m.earned[nameOf(id)]
	score := m.share(id)
	for _, row := range m.rows {
		amount := row.amount
		if row.unit == "%" {
			amount = score * amount / 100
		}

		switch {
		case row.id != id:
		case row.verb == "withhold":
			return ""
		case row.verb == "set":
			score, hasScore = amount, true
		case row.verb == "add":
			score += amount
		case row.verb == "deduct":
			score = max(0, score-amount)
		}
		score = hundredths(score)
	}

	if !hasScore {
		return ""
	}
	if m.site.isMoodle() {
		score = min(score, m.site.maximum)
	}
	return fmt.Sprint(score)
}

// checkSkipped checks a cell that keeps its earlier value while the rest of a file is imported. It stays and
// is listed, in each run, until the instructor confirms it.
func (m *term) checkSkipped() {
	m = m.fork()
	m.run(Permissions{})
	whole := m.fork()
	whole.upload(0)

	changed := slices.DeleteFunc(m.present(), func(id int) bool { return whole.site.cell(id) == m.site.cell(id) })
	if len(changed) < 2 {
		return
	}

	id := changed[0]
	before := m.site.cell(id)
	m.upload(id)
	if plan := m.settle(); m.site.cell(id) != before || !isIn(id, plan.Outcome.Skipped) {
		m.t.Fatalf("the cell of s%d is written again, or not listed", id)
	}

	delete(m.byHand, id)
	plan := m.run(Permissions{Skipped: true})
	m.upload(0)
	if m.site.cell(id) != whole.site.cell(id) || !isIn(id, slices.Concat(plan.Outcome.Retried, plan.Outcome.Waived)) {
		m.t.Fatalf("want %v, with s%d named", whole.site.scores, id)
	}
}

// checkMistakenRun checks that a run which is not imported raises nobody, not even once the rows are deleted.
//
// A cell is exempt if the mistaken run gives it the very number that it has, and the correct run another. There is
// nothing to import for it, so the term looks like one of checkRegrade, in which that score must not fall.
func (m *term) checkMistakenRun() {
	correct := m.fork()
	correctPlan := correct.run(Permissions{})
	mistaken := correct.fork()
	for id := 1; id <= siteSize; id++ {
		mistaken.earned[nameOf(id)] = m.worth
	}
	if m.chance("the import comes first") {
		correct.upload(0)
		mistaken.upload(0)
	}
	mistakenPlan := mistaken.run(Permissions{})
	mistaken.earned = correct.earned

	checked := slices.DeleteFunc(m.present(), func(id int) bool {
		keeps := func(p *Plan) bool { return valueOf(p.StandingOf(nameOf(id)).Cell) == value(mistaken.site.cell(id)) }
		return keeps(mistakenPlan) && !keeps(correctPlan)
	})

	for _, m := range []*term{correct, mistaken} {
		m.settle()
		m.rows = nil
		m.settle()
	}
	for _, id := range checked {
		if mistaken.site.scores[id] > correct.site.scores[id] {
			m.t.Fatalf("the mistaken run has raised s%d from %s", id, correct.site.cell(id))
		}
	}
}

// checkRegrade checks that no score falls between two runs on one scale and with the same rows. The first may
// follow a change through which a cell can keep its number, although the program's share has grown.
func (m *term) checkRegrade() {
	const dropped = 25 // A rule with so many points leaves the course.

	m = m.fork()
	m.settle()
	switch rapid.SampledFrom([]string{"nothing", "a rule is dropped", "a late upload"}).Draw(m.random, "change") {
	case "a rule is dropped":
		worth := m.worth - dropped
		m.setMaximum(change{maximum: hundredths(m.site.maximum * float64(worth) / float64(m.worth)), worth: worth})
	case "a late upload":
		id := m.student()
		m.earned[nameOf(id)] = 100
		m.add(termRow{id: id, verb: "deduct", amount: dropped, unit: "%"})
	}

	var before *site
	for range 2 {
		for name, n := range m.earned {
			m.earned[name] = min(n, m.worth)
		}
		before = m.site.clone()
		m.run(Permissions{})
		m.upload(0)
		for id := 1; id <= siteSize; id++ {
			m.grade(id)
		}
	}

	for _, id := range m.present() {
		if hundredths(m.site.scores[id]) < hundredths(before.scores[id]) {
			m.t.Fatalf("s%d falls from %s to %s", id, before.cell(id), m.site.cell(id))
		}
	}
}

// checkMaximum checks that each score of Muster's gets to a new scale, and that a person's stays and is listed. The
// instructor is asked about a person's unless the site has converted it.
func (m *term) checkMaximum() {
	m = m.fork()
	m.rows = nil
	before := m.settle()
	old := m.fork()

	c := m.randomMaximum()
	m.setMaximum(c)
	unchanged := m.fork()
	asked, _ := m.register(m.site.download(), 0).UnconvertedScores()
	o := m.run(Permissions{}).Outcome
	m.upload(0)

	factor := c.maximum / old.site.maximum
	if factor > 1 && c.worth > old.worth {
		factor = max(1, factor*float64(old.worth)/float64(c.worth))
	}
	for _, id := range m.present() {
		isMusters := before.StandingOf(nameOf(id)).Tags == nil && old.site.cell(id) != ""
		switch got := m.site.scores[id]; {
		case old.isByHand(id) && (m.site.cell(id) != unchanged.site.cell(id) || !isIn(id, o.Kept)):
			m.t.Fatalf("the score that a person has entered for s%d changes, or is not listed", id)
		case old.isByHand(id) && isIn(id, asked) == c.rescales, isMusters && isIn(id, asked):
			m.t.Fatalf("s%d has %s, and the question names %v", id, unchanged.site.cell(id), asked)
		case !isMusters || isIn(id, o.Skipped):
		case old.worth > 100 && old.site.cell(id) != old.program(id): // The score may be from a smaller course.
		case got > factor*old.site.scores[id] && m.hadOnThisScale(id, got):
		case !isNear(got, max(m.share(id), factor*old.site.scores[id])):
			m.t.Fatalf("the %s of s%d becomes %v", old.site.cell(id), id, got)
		case old.site.cell(id) == old.program(id) && c.worth == old.worth && m.site.cell(id) != m.program(id):
			m.t.Fatalf("s%d has %v by rounding alone", id, got)
		}
	}
}

// hadOnThisScale reports whether the scale has returned, and a student had at least a score on it without rows.
func (m *term) hadOnThisScale(id int, score float64) bool {
	then := m.left[m.scale()]
	if then == nil {
		return false
	}

	then = then.fork()
	then.rows, then.site.gone[id] = nil, false
	then.settle()
	return hundredths(score) <= hundredths(then.site.scores[id])
}

// checkReturn checks that nobody loses by changes of the maximum and the course that are undone, whatever
// the programs earn meanwhile. That also holds for the scores that come back when the rows are deleted.
//
// Two cells are exempt. One has the score of a deleted row and no program, and so nothing to compare with. The
// other is listed as skipped after a file of which isMostlyRounding is true.
func (m *term) checkReturn() {
	unchanged := m.fork()
	before := unchanged.settle()

	m = unchanged.fork()
	rescales := m.site.isMoodle() && m.chance("the site rescales")
	mayLookImported := false
	for range rapid.IntRange(1, 3).Draw(m.random, "changes") {
		c := m.randomMaximum()
		if c.rescales = rescales; m.chance("the maximum stays") {
			c.maximum = m.site.maximum
		}
		m.setMaximum(c)
		m.regrade()
		if plan := m.run(Permissions{}); m.chance("import") {
			m.upload(0)
		} else if rescales && m.isMostlyRounding(plan) {
			mayLookImported = true
		}
	}
	m.setMaximum(change{maximum: unchanged.site.maximum, worth: unchanged.worth, rescales: rescales})
	m.rows, m.earned = unchanged.rows, unchanged.earned

	for range 2 {
		orphaned, skipped := unchanged.settle().Outcome.Orphaned, m.settle().Outcome.Skipped
		for _, id := range m.present() {
			isMusters := before.StandingOf(nameOf(id)).Tags == nil
			if isIn(id, orphaned) || mayLookImported && isIn(id, skipped) {
				continue
			}
			if isMusters && hundredths(m.site.scores[id]) < hundredths(unchanged.site.scores[id]) {
				m.t.Fatalf("s%d has %s in place of %s", id, m.site.cell(id), unchanged.site.cell(id))
			}
		}
		m.rows, unchanged.rows = nil, nil
	}
}

// isMostlyRounding reports whether at least half of a plan's new scores differ from their cells only by rounding.
// If its file is not imported and the site rescales, these can become equal. The download is then the same as if
// the file was imported, and a person has set back the other cells. Those must stay, and be listed.
func (m *term) isMostlyRounding(plan *Plan) bool {
	changed, near := 0, 0
	for _, id := range m.present() {
		cell := valueOf(plan.StandingOf(nameOf(id)).Cell)
		if score, ok := cell.number(); ok && cell != value(m.site.cell(id)) {
			changed++
			if isNear(score, m.site.scores[id]) {
				near++
			}
		}
	}
	return near > 0 && 2*near >= changed
}

// checkOffers checks that an offered row changes its cell, and that everybody else is named.
func (m *term) checkOffers() {
	m = m.fork()
	id, action := m.student(), add
	if m.chance("deduct") {
		action = deduct
	}
	offer := m.settle().offer(nameOf(id), action)
	if len(offer.Rows)+len(offer.LeftOut) != 1 {
		m.t.Fatalf("s%d is offered %+v", id, offer)
	}

	if before := m.site.cell(id); offer.Rows != nil {
		m.add(map[verb]termRow{
			add: {id: id, verb: "add", amount: 0.5}, deduct: {id: id, verb: "deduct", amount: 90, unit: "%"},
		}[action])
		if m.settle(); m.site.cell(id) == before {
			m.t.Fatalf("the offered row leaves s%d with %q", id, before)
		}
	}
}

// checkPages checks that late work gives everybody their current page, unless they are withheld or have left.
// Once a download shows that import, only the late student gets one again.
func (m *term) checkPages() {
	if m.file == nil {
		return
	}
	m = m.fork()
	late := m.student()
	plan := m.runWith(Permissions{}, late)
	before := m.site.clone()
	m.upload(0)

	for id := 1; id <= siteSize; id++ {
		_, hasPage := m.pages[nameOf(id)]
		switch isBarred := m.has(id, "withhold") || m.site.gone[id] && m.hadRow[id]; {
		case isBarred && hasPage:
			m.t.Fatalf("s%d gets a page", id)
		case !isBarred && m.received[nameOf(id)] != pageOf(plan, id):
			m.t.Fatalf("s%d has the page %q in place of %q", id, m.received[nameOf(id)], pageOf(plan, id))
		}
	}

	if slices.ContainsFunc(m.present(), func(id int) bool { return before.cell(id) != m.site.cell(id) }) {
		earlier := maps.Clone(m.received)
		m.runWith(Permissions{}, late)
		for name, page := range m.pages {
			if name != nameOf(late) && page == earlier[name] {
				m.t.Fatalf("%s gets the same page again", name)
			}
		}
	}
}
