package gradebook

import (
	"fmt"
	"strings"
	"testing"

	"muster/grader/internal/class/export"
)

// Each step is a run with Ann's cell in the download, what she earns, and her adjustments.
func TestWordsFollowTheDecision(t *testing.T) {
	type step struct {
		cell    string
		earned  int
		actions string
	}
	const (
		byInstructor = " Your instructor has set or kept it."
		byPlatform   = " It was there before your work was graded."
	)

	for name, test := range map[string]struct {
		steps      []step
		score, why string
	}{
		"filled":           {steps: []step{{"", 80, ""}}, score: "80"},
		"deducted":         {steps: []step{{"", 80, "deduct,5"}}, score: "75"},
		"entered":          {steps: []step{{"70", 80, ""}}, score: "70", why: byInstructor},
		"entered alike":    {steps: []step{{"80", 80, ""}}, score: "80"},
		"kept":             {steps: []step{{"", 80, ""}, {"80", 50, ""}}, score: "80", why: byInstructor},
		"kept with a step": {steps: []step{{"", 80, ""}, {"80", 50, "add,1"}}, score: "81"},
		"a platform's 0":   {steps: []step{{"0", 80, ""}}, score: "0", why: byPlatform},
		"that 0 waived":    {steps: []step{{"0", 80, "deduct,5"}, {"75", 80, ""}}, score: "80"},
		"that 0 repeated":  {steps: []step{{"0", 80, "add,0"}, {"0", 80, ""}}, score: "0", why: byPlatform},
		"a 15 restored":    {steps: []step{{"15", 80, "set,18"}, {"18", 80, ""}}, score: "15", why: byInstructor},
	} {
		var plan Plan
		for i, s := range test.steps {
			r := run{history: plan.History, rows: rowsOfAnn(s.actions)}
			file := fmt.Sprintf("id,lab,quiz\nann,%s,%d", s.cell, i)
			plan = *r.fill(t, file, named, folders("ann"), points{"ann": s.earned})
		}
		if got := plan.StandingOf("ann").Words; got != "Your score is "+test.score+" of 100 points."+test.why {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

// The cell changes, so its remark must say more than that the score was kept.
func TestDeductionFromTheScoreOfUngradedWork(t *testing.T) {
	first := run{}.fill(t, "id,lab\nann,", named, folders("ann"), points{"ann": 80})
	second := run{history: first.History, rows: "ann,deduct,5,\n"}.fill(t, "id,lab\nann,80", named, folders("ann"), nil)

	if kept := second.Outcome.Kept; len(kept) != 1 || kept[0].Detail != "75 (adjusted from 80; not graded)" {
		t.Errorf("got %+v", kept)
	}
}

func TestCommentAfterASetAsksForNoProgram(t *testing.T) {
	class := roster(export.Moodle, fromMoodle("Ann", "1"))
	const file = "ID,Name,Status,Grade,Maximum,Can be changed,Submitted,Graded,Comments\n" +
		"Participant 1,Ann,,,20.00,Yes,-,-,\n"

	grades := map[string]Grade{"Ann": {Comment: "Hand in a folder."}}
	got := string(run{rows: "Ann,set,14,\n"}.plan(t, mustParse(t, file, Options{}, class), class, grades).File)
	if !strings.Contains(got, "Your score is 14 of 20 points.") || strings.Contains(got, "Hand in") {
		t.Errorf("got %s", got)
	}
}

// A team has handed in no program. Each member has a score, and a word on whether that can be changed.
func TestStandingOfUngradedWork(t *testing.T) {
	const (
		headings = "ID,Name,Status,Group,Grade,Maximum,Can be changed,Submitted,Graded\n"
		fourteen = "Your score is 14 of 20 points. Your instructor has set or kept it."
	)
	class := roster(export.Moodle, fromMoodle("Red", "9"))

	for name, test := range map[string]struct {
		members     []string
		rows, words string
		isByHand    bool
	}{
		"entered":          {members: []string{"14,Yes"}, words: fourteen, isByHand: true},
		"with a deduction": {members: []string{"14,Yes"}, rows: "Red,deduct,2,", words: fourteen, isByHand: true},
		"locked":           {members: []string{"14,No"}, words: fourteen, isByHand: true},
		"empty":            {members: []string{",Yes"}},
		"empty and locked": {members: []string{",No"}},
		"a 0":              {members: []string{"0,Yes"}},
		"a text":           {members: []string{"EX,Yes"}},

		"the same for all":     {members: []string{"14,Yes", "14,No"}, words: fourteen, isByHand: true},
		"another for each":     {members: []string{"14,Yes", "12,Yes"}, isByHand: true},
		"entered, and set":     {members: []string{"14,Yes", ",Yes"}, rows: "s2,set,12,", isByHand: true},
		"entered only for one": {members: []string{"14,Yes", ",Yes"}, rows: "Red,deduct,2,"},
		"a 0 for one":          {members: []string{"14,Yes", "0,Yes"}},

		"withheld": {
			members: []string{"14,Yes"}, rows: "Red,withhold,,", words: "Your instructor has withheld your score.",
		},
	} {
		t.Run(name, func(t *testing.T) {
			file := headings
			for i, member := range test.members {
				score, canChange, _ := strings.Cut(member, ",")
				file += fmt.Sprintf("Participant %d,s%[1]d,,Red,%s,20.00,%s,-,-\n", i+1, score, canChange)
			}

			got := run{rows: test.rows}.fill(t, file, Options{}, class, nil).StandingOf("Red")
			if got.Words != test.words || got.IsByHand != test.isByHand {
				t.Errorf("got %+v", got)
			}
		})
	}
}

// Each student has 20 for a program, and then hands in work without one.
func TestCommentOnUngradedWork(t *testing.T) {
	const byInstructor = " Your instructor has set or kept it."

	m := writtenTerm(t, moodleSite)
	m.step()
	clear(m.earned)
	m.enter(1, "14")
	m.enter(2, "14")
	m.add(termRow{id: 2, verb: "deduct", amount: 2})
	m.enter(3, "14")
	m.add(termRow{id: 3, verb: "set", amount: 18})
	m.step()
	m.delete(m.rows[1])
	m.step()

	for id, want := range map[int]string{
		1: "Your score is 14 of 20 points." + byInstructor,
		2: "Your score is 14 of 20 points." + byInstructor +
			" No program was graded. Minus 2. Reason: row 0. It does not replace what the gradebook has.",
		3: "Your score is 14 of 20 points." + byInstructor,
		4: "Your score is 20 of 20 points." + byInstructor + " " + handIn,
	} {
		if got := m.site.comments[id]; got != want {
			t.Errorf("s%d reads %q, want %q", id, got, want)
		}
	}
}

// Only a cell that would take the score of a program is promised an adjustment of it.
func TestAdjustmentOfUngradedWork(t *testing.T) {
	const (
		headings = "ID,Name,Status,Grade,Maximum,Can be changed,Submitted,Graded\n"
		promised = "No program was graded. Minus 2, once a program is graded."
		stays    = "No program was graded. Minus 2. It does not replace what the gradebook has."
	)
	class := roster(export.Moodle, fromMoodle("Ann", "1"))

	for cell, want := range map[string]string{
		",20.00,Yes": promised, "0,20.00,Yes": promised,
		"14,20.00,Yes": stays, ",20.00,No": stays, "EX,20.00,Yes": stays,
	} {
		file := headings + "Participant 1,Ann,," + cell + ",-,-\n"
		plan := run{rows: "Ann,deduct,2,\n"}.fill(t, file, Options{}, class, nil)
		if got := sentences(plan.StandingOf("Ann").Steps); got != want {
			t.Errorf("%s: got %q", cell, got)
		}
	}
}

// The export names both members, and no download has had the row of Bob.
func TestTeamWithAMemberWhoNeverHadARow(t *testing.T) {
	team := export.Upload{Name: "Red", Students: []export.Student{{Name: "Ann", ID: "1"}, {Name: "Bob", ID: "2"}}}
	class := roster(export.Gradescope, team)
	options := Options{ID: "id", Grade: "lab", Maximum: 100}

	plan := run{rows: "1,add,2,ill\n"}.fill(t, "id,lab\n1,\n", options, class, points{"Red": 80})
	if got := plan.StandingOf("Red"); got.Words != "Your program earns 80 of 100 points." || !got.LacksMember {
		t.Errorf("got %+v", got)
	}

	// With a row and later work of his own, Bob is not missing from the team.
	class.Uploads = append(class.Uploads, export.Upload{Name: "Bob", Students: team.Students[1:]})
	plan = run{rows: "1,add,2,ill\n"}.fill(t, "id,lab\n1,\n2,\n", options, class, points{"Red": 80, "Bob": 50})
	if got := plan.StandingOf("Red"); got.Words != "Your score is 82 of 100 points." {
		t.Errorf("got %+v", got)
	}
}

// Eve's cell has lost its set, Bob has handed in nothing, and Cem has no row.
func TestListsThatAskForADecisionHaveTheAdjustments(t *testing.T) {
	class := folders("eve", "cem", "dan")
	first := run{rows: "eve,set,7,\n"}.fill(t, "id,lab\neve,\nbob,\ndan,\n", named, class, nil)

	r := run{history: first.History, rows: "eve,add,1,\nbob,deduct,2,\ncem,add,3,\n"}
	o := r.fill(t, "id,lab\neve,7\nbob,\ndan,\n", named, class, nil).Outcome

	var got []string
	for _, list := range [][]Remark{o.Orphaned, o.Missing, o.Unmatched} {
		for _, remark := range list {
			got = append(got, fmt.Sprint(remark.Upload, remark.Adjustments))
		}
	}
	if want := "eve[add 1] [deduct 2] cem[add 3]"; strings.Join(got, " ") != want {
		t.Errorf("got %q, want %s", got, want)
	}
}

// Their amounts were written for a maximum of 20. The last has a tutor's score, and no program.
func TestWhoHasLeftReadsNoScore(t *testing.T) {
	m := writtenTerm(t, canvasSite)
	m.rows = []termRow{{id: 1, verb: "deduct", amount: 3}, {id: 2, verb: "set", amount: 15}, {id: 3, verb: "withhold"}}
	delete(m.earned, "s5")
	m.enter(5, "14")
	m.step()
	m.site.gone = map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true}
	m.site.setMaximum(100, false)

	plan := m.step()
	const withheld = "Your instructor has withheld your score. Reason: row 0."
	for id, want := range map[int]string{1: "", 2: "", 3: withheld, 4: "", 5: ""} {
		if got := pageOf(plan, id); got != want {
			t.Errorf("s%d reads %q, want %q", id, got, want)
		}
	}
}
