package gradebook

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"muster/grader/internal/class/export"
)

// A term is an instructor who works with Muster and a site, and a record of what they have done. Its checks
// are in promises_test.go.
type term struct {
	t    rapid.TB
	site *site

	// random is nil in a term that is written out.
	random *rapid.T

	// indent sets the log of a fork apart.
	indent string

	history []byte
	rows    []termRow

	// worth is what the course is worth, and earned has the points of the programs that were graded.
	worth  int
	earned points

	// lacksRuntime is true while the machine can grade none of those programs.
	lacksRuntime bool

	// serial makes each row and each score of a person unique.
	serial int

	// last is the download of the last run, file its file to import, and pages its pages to give back.
	last  savedFile
	file  []byte
	pages map[string]string

	// received has the last page that each student has got.
	received map[string]string

	// byHand has the score that a person has made up, even while a set replaces it. usedSets marks the numbers
	// of the rows that have changed a cell.
	byHand   map[int]float64
	usedSets map[int]bool

	// hadRow marks the students whom a download has had.
	hadRow map[int]bool

	// left has the term as it was when it last left each scale.
	left map[termScale]*term
}

// A termScale is what the assignment and the course are worth.
type termScale struct {
	maximum float64
	worth   int
}

func (m *term) scale() termScale { return termScale{m.site.maximum, m.worth} }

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

func nameOf(id int) string { return fmt.Sprint("s", id) }

// The terms are the same in each run of the tests, unless the command line has other flags for rapid.
func init() {
	flag.Set("rapid.seed", "1")
	flag.Set("rapid.checks", "25")
	flag.Set("rapid.nofailfile", "true")
}

// TestRandomTerms plays random terms against each site. A failure prints the shortest term that fails.
func TestRandomTerms(t *testing.T) {
	for _, kind := range siteKinds {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			rapid.Check(t, func(t *rapid.T) { newTerm(t, kind).play(t) })
		})
	}
}

func newTerm(t rapid.TB, kind siteKind) *term {
	return &term{
		t: t, site: newSite(kind), history: []byte("{}"), worth: 100, earned: points{}, received: map[string]string{},
		byHand: map[int]float64{}, usedSets: map[int]bool{}, hadRow: map[int]bool{}, left: map[termScale]*term{},
	}
}

func (m *term) play(random *rapid.T) {
	m.random = random
	for id := 1; id <= siteSize; id++ {
		m.grade(id)
	}
	m.enterZero()

	actions := map[string]func(*rapid.T){}
	for name, step := range map[string]func(){
		"regrade": m.regrade, "add a row": m.addRow, "add another row": m.addRow, "delete a row": m.deleteRow,
		"enter a score": m.enterByHand, "enter a 0": m.enterZero, "leave or return": m.leaveOrReturn,
		"change the maximum": m.changeMaximum, "run": m.runOnly, "run and import": m.runAndImport,
		"run late work": m.runLateWork, "run with an old download": m.runWithOldDownload, "kill": m.killAndRepeat,

		"check a bonus": m.checkBonus, "check undoing": m.checkUndo, "check the result": m.checkResult,
		"check skipping": m.checkSkipped, "check a mistaken run": m.checkMistakenRun,
		"check a maximum": m.checkMaximum, "check the offers": m.checkOffers, "check the pages": m.checkPages,
		"check a return": m.checkReturn, "check a regrade": m.checkRegrade,
	} {
		actions[name] = func(*rapid.T) { step() }
	}
	m.random.Repeat(actions)
}

func (m *term) note(format string, args ...any) { m.t.Logf(m.indent+format, args...) }

func (m *term) chance(label string) bool { return rapid.Bool().Draw(m.random, label) }

func (m *term) anybody() int { return rapid.IntRange(1, siteSize).Draw(m.random, "student") }

// present returns the students who have not left.
func (m *term) present() []int {
	var ids []int
	for id := 1; id <= siteSize; id++ {
		if !m.site.gone[id] {
			ids = append(ids, id)
		}
	}
	return ids
}

func (m *term) student() int { return rapid.SampledFrom(m.present()).Draw(m.random, "student") }

// fork returns a copy of the term, on which a check can try something.
func (m *term) fork() *term {
	c := *m
	c.indent += "    "
	c.site, c.rows, c.earned = m.site.clone(), slices.Clone(m.rows), maps.Clone(m.earned)
	c.byHand, c.usedSets = maps.Clone(m.byHand), maps.Clone(m.usedSets)
	c.received, c.hadRow, c.left = maps.Clone(m.received), maps.Clone(m.hadRow), maps.Clone(m.left)
	return &c
}

func (m *term) regrade() { m.grade(m.anybody()) }

func (m *term) grade(id int) {
	const notGraded = -1

	n := rapid.SampledFrom([]int{50, 100, 75, 25, 0, notGraded}).Draw(m.random, "points of "+nameOf(id))
	if m.earned[nameOf(id)] = n; n == notGraded {
		delete(m.earned, nameOf(id))
	}
}

// randomRow returns a row whose amount, if it sets a score, no other row has.
func (m *term) randomRow() termRow {
	m.serial++
	unit := m.site.maximum / 20
	row := rapid.SampledFrom([]termRow{
		{verb: "deduct", amount: 20, unit: "%"}, {verb: "set", amount: unit * (1.1 + float64(m.serial%90)/5)},
		{verb: "add", amount: 2 * unit}, {verb: "withhold"}, {verb: "add", amount: 0},
		{verb: "add", amount: 10, unit: "%"}, {verb: "deduct", amount: 3 * unit},
	}).Draw(m.random, "row")
	row.id, row.amount, row.number = m.student(), hundredths(row.amount), m.serial
	return row
}

func (m *term) addRow() { m.add(m.randomRow()) }

func (m *term) add(row termRow) {
	m.rows = append(m.rows, row)
	m.note("add the row %q", row)
}

func (m *term) deleteRow() {
	if len(m.rows) > 0 {
		m.delete(rapid.SampledFrom(m.rows).Draw(m.random, "row"))
	}
}

func (m *term) delete(row termRow) {
	m.rows = slices.DeleteFunc(m.rows, func(other termRow) bool { return other == row })
	m.note("delete the row %q", row)
}

// enterByHand enters a score that none of Muster's is like. No download could tell it from one that is.
func (m *term) enterByHand() {
	for {
		m.serial++
		score := fmt.Sprint(m.serial%19, ".", 37+m.serial%2*26)
		if !bytes.Contains(m.history, []byte(`"`+score+`"`)) {
			m.enter(m.student(), score)
			return
		}
	}
}

func (m *term) enter(id int, score string) {
	m.site.tick()
	m.site.enter(id, score)
	m.byHand[id] = m.site.scores[id]
	m.note("a person enters %s for s%d", score, id)
}

// isByHand reports whether a cell has the score that a person has made up.
func (m *term) isByHand(id int) bool {
	score, isEntered := m.byHand[id]
	return isEntered && hundredths(score) == hundredths(m.site.scores[id])
}

// enterZero is the platform's 0 for work that is missing, or any 0 before the first run.
func (m *term) enterZero() {
	id := m.student()
	if _, hasProgram := m.earned[nameOf(id)]; (!hasProgram || m.file == nil) && m.site.cell(id) == "" {
		m.site.tick()
		m.site.enter(id, "0")
		m.note("the platform enters 0 for s%d", id)
	}
}

func (m *term) leaveOrReturn() {
	if id := m.anybody(); m.site.gone[id] || len(m.present()) > siteSize-2 {
		m.site.gone[id] = !m.site.gone[id]
	}
}

func (m *term) changeMaximum() {
	m.setMaximum(m.randomMaximum())
	m.run(Permissions{})
}

// A change is a new maximum. The course may grow with it, and the site may rescale its scores.
type change struct {
	maximum  float64
	worth    int
	rescales bool
}

func (m *term) randomMaximum() change {
	others := slices.DeleteFunc([]float64{100, 20, 109, 30}, func(n float64) bool { return n == m.site.maximum })
	c := change{maximum: rapid.SampledFrom(others).Draw(m.random, "maximum"), worth: m.worth}
	if m.chance("the course grows") {
		c.worth += 9
	}
	c.rescales = m.chance("the site rescales")
	return c
}

// setMaximum makes a change. The instructor converts the amounts of the rows.
func (m *term) setMaximum(c change) {
	m.left[m.scale()] = m.fork()

	factor := c.maximum / m.site.maximum
	for i, row := range m.rows {
		if row.unit == "" {
			m.rows[i].amount = hundredths(factor * row.amount)
		}
	}
	for id := range m.byHand {
		if c.rescales {
			m.byHand[id] *= factor
		}
	}
	m.site.setMaximum(c.maximum, c.rescales)
	m.worth = c.worth
	m.note("the maximum changes: %+v", c)
}

// handIn is the comment on an upload without a program.
const handIn = "Hand in a folder."

// plan returns what a run with a download would do. Unless late is 0, its export has only that student.
func (m *term) plan(file savedFile, allowed Permissions, late int) *Plan {
	grades := map[string]Grade{}
	for id := 1; id <= siteSize; id++ {
		grades[nameOf(id)] = Grade{Comment: handIn}
	}
	for name, n := range m.earned {
		grades[name] = Grade{Points: n, Of: m.worth, HasProgram: true}
		if m.lacksRuntime {
			grades[name] = Grade{HasProgram: true}
		}
	}
	return m.register(file, late).Plan(grades, allowed, m.site.tick())
}

func (m *term) register(file savedFile, late int) *Register {
	class, options := m.site.class()
	c := Class{Uploads: class.Uploads, Absent: map[string]bool{}, Points: m.worth, Layout: newLayout}
	m.check(json.Unmarshal(m.history, &c.History))
	c.History = c.History.Upgraded(m.worth, nil)

	var earlier Earlier
	if late != 0 {
		earlier.Absent = slices.Delete(slices.Clone(class.Uploads), late-1, late)
		class.Uploads = []export.Upload{class.Uploads[late-1]}
	}
	for _, u := range earlier.Absent {
		c.Absent[u.Name] = true
	}

	var err error
	c.Book, err = parse(file.content, options, class, earlier)
	m.check(err)
	c.Book.download.saved = file.saved

	rows := AdjustmentHeadings + "\n"
	for _, row := range m.rows {
		rows += row.String()
	}
	adjustments, _, err := ParseAdjustments([]byte(rows))
	m.check(err)
	register, err := NewRegister(c, adjustments)
	m.check(err)
	return register
}

func (m *term) check(err error) {
	if err != nil {
		m.t.Fatal(err)
	}
}

func pageOf(plan *Plan, id int) string {
	standing := plan.StandingOf(nameOf(id))
	return strings.Join(append([]string{standing.Words}, standing.Steps...), " ")
}

func (m *term) publish(file savedFile, plan *Plan) {
	m.last, m.file, m.pages = file, plan.File, map[string]string{}
	for id := 1; id <= siteSize; id++ {
		standing := plan.StandingOf(nameOf(id))
		if !standing.HasWithheld && !standing.HasLeft && plan.GiveBack(nameOf(id), []byte(pageOf(plan, id))) {
			m.pages[nameOf(id)] = pageOf(plan, id)
		}
	}
	m.history, _ = json.Marshal(plan.Finished())
}

func (m *term) run(allowed Permissions) *Plan { return m.runWith(allowed, 0) }

// runWith runs Muster with a new download. An ordinary term is asked nothing, and knows who has left.
func (m *term) runWith(allowed Permissions, late int) *Plan {
	file := m.site.download()
	plan := m.plan(file, allowed, late)
	m.note("run with %+v, the late work of s%d, and a new download of %v", allowed, late, m.site.scores)
	if plan.MayUndo {
		m.t.Fatal("a new download is taken for an old one")
	}

	m.noteRows()
	for id := 1; id <= siteSize; id++ {
		hasLeft, isUnknown := m.site.gone[id] && m.hadRow[id], m.site.gone[id] && !m.hadRow[id]
		if isIn(id, plan.Outcome.Left) != hasLeft || isIn(id, plan.Outcome.Unmatched) != isUnknown {
			m.t.Fatalf("%v have left, and %v have no row", plan.Outcome.Left, plan.Outcome.Unmatched)
		}
	}
	m.publish(file, plan)
	return plan
}

func (m *term) noteRows() {
	for _, id := range m.present() {
		m.hadRow[id] = true
	}
}

func (m *term) runOnly() {
	m.run(Permissions{Lower: rapid.IntRange(0, 3).Draw(m.random, "3 is --lower") == 3})
}

func (m *term) runAndImport() {
	m.runOnly()
	m.upload(0)
}

func (m *term) runLateWork() {
	if m.file == nil {
		return
	}
	if m.runWith(Permissions{}, m.student()); m.chance("import") {
		m.upload(0)
	}
}

// upload imports the last file, without the row of the student skip, and gives the pages back. What a person
// has entered is never replaced unasked: only by a set, and by each only once.
func (m *term) upload(skip int) {
	before := m.fork()
	m.site.upload(m.t, m.file, skip)
	maps.Copy(m.received, m.pages)
	m.note("import, which gives %v", m.site.scores)

	for id := 1; id <= siteSize; id++ {
		if before.site.cell(id) == m.site.cell(id) {
			continue
		}

		isAsked := false
		for _, row := range m.rows {
			if row.id == id && row.verb == "set" {
				isAsked = isAsked || !m.usedSets[row.number]
				m.usedSets[row.number] = true
			}
		}
		if before.isByHand(id) && !isAsked {
			m.t.Fatalf("the %s that a person has entered for s%d is replaced", before.site.cell(id), id)
		}
	}
}

// runWithOldDownload repeats the command, and answers its question truthfully.
func (m *term) runWithOldDownload() {
	if m.file == nil {
		return
	}

	plan := m.plan(m.last, Permissions{}, 0)
	m.note("run with the last download again; asked: %v", plan.MayUndo)
	switch isCurrent := bytes.Equal(m.last.content, m.site.clone().download().content); {
	case !plan.MayUndo && (!bytes.Equal(plan.File, m.file) || !plan.Outcome.IsWithOldDownload):
		m.t.Fatal("the file changes without a question, or is to be imported twice")
	case isCurrent:
		m.publish(m.last, plan)
		m.upload(0)
	case !plan.MayUndo:
		m.publish(m.last, plan)
	}
}

// killAndRepeat ends a run once it has written its history. The same command then has the same file, asks
// nothing, and calls the file the same only if the instructor has had it before.
func (m *term) killAndRepeat() {
	file := m.site.download()
	killed := m.plan(file, Permissions{}, 0)
	m.history, _ = json.Marshal(killed.History)
	m.noteRows()

	plan := m.plan(file, Permissions{}, 0)
	isTrue := plan.Outcome.IsSameFile == bytes.Equal(plan.File, m.file)
	if plan.MayUndo || !bytes.Equal(plan.File, killed.File) || !isTrue {
		m.t.Fatalf("after a kill, %q becomes %q, with %+v", killed.File, plan.File, plan.Outcome)
	}
	m.publish(file, plan)
}

// settle runs and imports twice, and returns the second plan.
func (m *term) settle() *Plan {
	m.run(Permissions{})
	m.upload(0)
	plan := m.run(Permissions{})
	m.upload(0)
	return plan
}
