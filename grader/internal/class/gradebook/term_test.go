package gradebook

import (
	"bytes"
	"encoding/json"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// A term is an instructor who works with Muster and a site, and a record of what they have done. Scores that
// a person makes up end in .37, which none of Muster's does, so that the record can tell whose a cell is.
type term struct {
	t    *testing.T
	rand *rand.Rand
	site *site
	log  []string

	history []byte
	earned  points
	rows    []termRow

	// last is the download of the last run, and file the last file to import.
	last savedFile
	file []byte

	// byHand marks the cells whose value a person has made up, and usedSets the rows that have replaced one.
	byHand   map[int]bool
	usedSets map[termRow]bool
}

// A termRow is an adjustment. Its number is its reason.
type termRow struct {
	id     int
	verb   string
	amount float64
	unit   string
	number int
}

func (r termRow) String() string {
	if r.verb == "withhold" {
		return fmt.Sprintf("s%d,withhold,,row %d\n", r.id, r.number)
	}
	return fmt.Sprintf("s%d,%s,%v%s,row %d\n", r.id, r.verb, r.amount, r.unit, r.number)
}

// TestRandomTerms plays seeded random terms against each site. A failure prints its term.
func TestRandomTerms(t *testing.T) {
	const terms, steps = 20, 30

	for _, kind := range siteKinds {
		for seed := range uint64(terms) {
			t.Run(fmt.Sprint(kind, "/", seed), func(t *testing.T) {
				t.Parallel()
				m := &term{
					t: t, rand: rand.New(rand.NewPCG(seed, 0)), site: newSite(kind), history: []byte("{}"),
					earned: points{}, byHand: map[int]bool{}, usedSets: map[termRow]bool{},
				}
				for range siteSize {
					m.regrade()
				}
				for range steps {
					m.step()
				}
			})
		}
	}
}

func (m *term) step() {
	steps := []func(){
		m.regrade, m.regrade, m.addRow, m.addRow, m.deleteRow, m.enterByHand, m.enterZero,
		m.runAndImport, m.runAndImport, m.runOnly, m.runWithOldDownload,
		m.checkBonus, m.checkUndo, m.checkResult, m.checkSkipped,
	}
	steps[m.rand.IntN(len(steps))]()
}

func (m *term) note(format string, args ...any) { m.log = append(m.log, fmt.Sprintf(format, args...)) }

func (m *term) fail(format string, args ...any) {
	m.t.Helper()
	m.t.Fatalf("%s\nafter:\n%s", fmt.Sprintf(format, args...), strings.Join(m.log, "\n"))
}

func (m *term) student() int { return 1 + m.rand.IntN(siteSize) }

// fork returns a copy of the term, on which a check can try something.
func (m *term) fork() *term {
	c := *m
	c.site, c.log, c.rows = m.site.clone(), slices.Clone(m.log), slices.Clone(m.rows)
	c.earned, c.byHand, c.usedSets = maps.Clone(m.earned), maps.Clone(m.byHand), maps.Clone(m.usedSets)
	return &c
}

func (m *term) regrade() {
	name, n := fmt.Sprint("s", m.student()), 25*m.rand.IntN(6)
	if m.earned[name] = n; n > 100 {
		delete(m.earned, name)
	}
	m.note("the programs earn %v", m.earned)
}

// randomRow returns a row whose amount, if it sets a score, no other row has.
func (m *term) randomRow() termRow {
	rows := []termRow{
		{verb: "add", amount: 0}, {verb: "add", amount: 2}, {verb: "add", amount: 10, unit: "%"},
		{verb: "deduct", amount: 3}, {verb: "deduct", amount: 20, unit: "%"},
		{verb: "set", amount: float64(len(m.log)) / 10}, {verb: "withhold"},
	}
	row := rows[m.rand.IntN(len(rows))]
	row.id, row.number = m.student(), len(m.log)
	return row
}

func (m *term) addRow() { m.add(m.randomRow()) }

func (m *term) add(row termRow) {
	m.rows = append(m.rows, row)
	m.note("add the row %q", row)
}

func (m *term) deleteRow() {
	if len(m.rows) > 0 {
		m.delete(m.rows[m.rand.IntN(len(m.rows))])
	}
}

func (m *term) delete(row termRow) {
	m.rows = slices.DeleteFunc(m.rows, func(other termRow) bool { return other == row })
	m.note("delete the row %q", row)
}

func (m *term) enterByHand() {
	id, score := m.student(), fmt.Sprint(len(m.log)%20, ".37")
	m.site.tick()
	m.site.enter(id, score)
	m.byHand[id] = true
	m.note("a person enters %s for s%d", score, id)
}

// enterZero is the platform's 0 for missing work.
func (m *term) enterZero() {
	id := m.student()
	if _, hasProgram := m.earned[fmt.Sprint("s", id)]; !hasProgram && m.site.cell(id) == "" {
		m.site.tick()
		m.site.enter(id, "0")
		m.note("the platform enters 0 for s%d", id)
	}
}

// plan returns what a run with a download would do.
func (m *term) plan(file savedFile, allowed Permissions) *Plan {
	r := run{}
	if err := json.Unmarshal(m.history, &r.history); err != nil {
		m.fail("%v", err)
	}
	for _, row := range m.rows {
		r.rows += row.String()
	}

	class, options := m.site.class()
	book := mustParse(m.t, string(file.content), options, class)
	book.download.saved = file.saved
	register, err := r.register(book, class)
	if err != nil {
		m.fail("%v", err)
	}
	return register.Plan(m.earned.grades(), allowed, m.site.tick())
}

func (m *term) publish(file savedFile, plan *Plan) {
	m.history, _ = json.Marshal(plan.History)
	m.last, m.file = file, plan.File
}

// run runs Muster with a new download. An ordinary term is asked nothing.
func (m *term) run(allowed Permissions) *Plan {
	file := m.site.download()
	plan := m.plan(file, allowed)
	m.note("run with %+v and a new download of %v", allowed, m.site.scores)
	if plan.MayUndo {
		m.fail("a new download is taken for an old one")
	}
	m.publish(file, plan)
	return plan
}

func (m *term) runOnly() { m.run(Permissions{Lower: m.rand.IntN(4) == 0}) }

func (m *term) runAndImport() {
	m.runOnly()
	m.upload(0)
}

// upload imports the last file, without the row of the student skip. What a person has entered is never
// replaced unasked: only by a set, and by each only once.
func (m *term) upload(skip int) {
	before := m.site.clone()
	m.site.upload(m.t, m.file, skip)
	m.note("import, which gives %v", m.site.scores)

	for id := 1; id <= siteSize; id++ {
		if before.cell(id) == m.site.cell(id) {
			continue
		}

		isAsked := false
		for _, row := range m.rows {
			if row.id == id && row.verb == "set" {
				isAsked = isAsked || !m.usedSets[row]
				m.usedSets[row] = true
			}
		}
		if m.byHand[id] && !isAsked {
			m.fail("the %s that a person has entered for s%d is replaced", before.cell(id), id)
		}
		m.byHand[id] = strings.HasSuffix(m.site.cell(id), ".37")
	}
}

// runWithOldDownload repeats the command, and answers its question truthfully.
func (m *term) runWithOldDownload() {
	if m.file == nil {
		return
	}

	plan := m.plan(m.last, Permissions{})
	m.note("run with the last download again; asked: %v", plan.MayUndo)
	switch isCurrent := bytes.Equal(m.last.content, m.site.clone().download().content); {
	case !plan.MayUndo && (!bytes.Equal(plan.File, m.file) || !plan.Outcome.IsWithOldDownload):
		m.fail("the file changes without a question, or is to be imported twice")
	case isCurrent:
		m.publish(m.last, plan)
		m.upload(0)
	case !plan.MayUndo:
		m.publish(m.last, plan)
	}
}

// settle runs and imports twice, and returns the second plan.
func (m *term) settle() *Plan {
	m.run(Permissions{})
	m.upload(0)
	plan := m.run(Permissions{})
	m.upload(0)
	return plan
}

// checkBonus checks that a bonus never lowers a score.
func (m *term) checkBonus() {
	with, without := m.fork(), m.fork()
	bonus := termRow{id: m.student(), verb: "add", amount: 1, number: len(m.log)}
	with.add(bonus)
	with.settle()
	without.settle()

	if with.site.scores[bonus.id] < without.site.scores[bonus.id] {
		with.fail("without the bonus, the score is %s", without.site.cell(bonus.id))
	}
}

// checkUndo checks that deleting an adjustment undoes it, even with a copy of the download from before it.
// Only an empty cell cannot come back, and then the student is listed.
func (m *term) checkUndo() {
	m = m.fork()
	orphans := m.settle().Outcome.Orphaned
	row := m.randomRow()
	before := m.site.cell(row.id)
	if isIn(row.id, orphans) {
		return
	}

	m.add(row)
	m.run(Permissions{})
	m.upload(0)
	m.delete(row)

	if m.rand.IntN(2) == 0 {
		for range 2 {
			copied := savedFile{content: m.last.content, saved: m.site.tick()}
			m.note("run with a copy of the last download")
			m.publish(copied, m.plan(copied, Permissions{}))
		}
		m.upload(0)
		if !m.site.isMoodle() && before != "" && m.site.cell(row.id) != before { // Moodle notices the copy.
			m.fail("with a copy, s%d does not get %s back", row.id, before)
		}
	}

	plan := m.settle()
	isListed := before == "" && isIn(row.id, plan.Outcome.Orphaned) || isIn(row.id, plan.Outcome.Skipped)
	if m.site.cell(row.id) != before && !isListed {
		m.fail("s%d does not get %q back", row.id, before)
	}
}

func isIn(id int, list []Remark) bool {
	isAbout := func(r Remark) bool { return strings.HasPrefix(r.Name, fmt.Sprint("s", id, " ")) }
	return slices.ContainsFunc(list, isAbout)
}

// checkResult checks that a new download and an import end at the correct cell, or that the student is listed.
// It also checks that each page has the score of the site.
func (m *term) checkResult() {
	plan := m.run(Permissions{})
	m.upload(0)

	o := plan.Outcome
	listed := slices.Concat(o.NotLowered, o.Kept, o.Restored, o.Skipped, o.Orphaned, o.LeftOut)
	for id := 1; id <= siteSize; id++ {
		got := m.site.cell(id)
		if want := m.due(id); got != want && !isIn(id, listed) {
			m.fail("s%d has %q in place of %q, and is not listed", id, got, want)
		}
		if page := plan.StandingOf(fmt.Sprint("s", id)).Cell; valueOf(page) != value(got) {
			m.fail("s%d has %q, but the page has %q", id, got, page)
		}
	}

	// With the permissions, nobody is left but those who have no score.
	m = m.fork()
	clear(m.byHand)
	m.run(Permissions{Overwrite: true})
	m.upload(0)
	for id := 1; id <= siteSize; id++ {
		if want := m.due(id); want != "" && m.site.cell(id) != want {
			m.fail("s%d has %q in place of %q", id, m.site.cell(id), want)
		}
	}
}

// due returns what the guide promises a student, or "" if that is no score.
func (m *term) due(id int) string {
	earned, hasScore := m.earned[fmt.Sprint("s", id)]
	score := float64(earned) / 5
	for _, row := range m.rows {
		amount := row.amount
		if row.unit == "%" {
			amount *= score / 100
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
		score = math.Round(100*score) / 100
	}

	if !hasScore {
		return ""
	}
	if m.site.isMoodle() {
		score = min(score, 20)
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

	var changed []int
	for id := 1; id <= siteSize; id++ {
		if whole.site.cell(id) != m.site.cell(id) {
			changed = append(changed, id)
		}
	}
	if len(changed) < 2 {
		return
	}

	id := changed[m.rand.IntN(len(changed))]
	before := m.site.cell(id)
	m.upload(id)
	if plan := m.settle(); m.site.cell(id) != before || !isIn(id, plan.Outcome.Skipped) {
		m.fail("the cell of s%d is written again, or not listed", id)
	}

	m.byHand[id] = false
	plan := m.run(Permissions{Skipped: true})
	m.upload(0)
	if !maps.Equal(m.site.scores, whole.site.scores) || !isIn(id, plan.Outcome.Retried) {
		m.fail("want %v, with s%d named", whole.site.scores, id)
	}
}
