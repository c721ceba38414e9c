package gradebook

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/class/export"
)

// pasted returns the text of some rows, with their blanks filled in.
func pasted(rows []OfferedRow, amount, reason string) string {
	var lines strings.Builder
	for _, row := range rows {
		for _, c := range row {
			lines.WriteString(map[string]string{"": c.Text, "amount": amount, "reason": reason}[c.Blank] + c.End)
		}
	}
	return lines.String()
}

func rowsToAdd(p *Plan, upload string) []OfferedRow { return p.offer(upload, add).Rows }

func TestOfferedRowsFitTheFile(t *testing.T) {
	for _, test := range []struct{ headings, name, want string }{
		{name: "cy", want: "cy,add,2.5,slip\n"},
		{name: "Lee, Ann", want: `"Lee, Ann",add,2.5,slip` + "\n"},
		{name: `Bob "B" Ray`, want: `"Bob ""B"" Ray",add,2.5,slip` + "\n"},
		{name: "李 Zoë", want: "李 Zoë,add,2.5,slip\n"},
		{name: "=1+1", want: "'=1+1,add,2.5,slip\n"},
		{name: "+ann", want: "'+ann,add,2.5,slip\n"},
		{name: "-ann", want: "'-ann,add,2.5,slip\n"},
		{name: "@ann", want: "'@ann,add,2.5,slip\n"},
		{name: "a;=1+1", want: `"a;'=1+1",add,2.5,slip` + "\n"},
		{name: "set", want: "set,add,2.5,slip\n"},
		{headings: "student;action;amount;reason", name: "a;b", want: `"a;b";add;2.5;slip` + "\n"},
		{headings: "Reason\tAmount\tStudent\tAction", name: "cy", want: "slip\t2.5\tcy\tadd\n"},
		{headings: "date,student,action,amount,reason,by", name: "cy", want: ",cy,add,2.5,slip,\n"},
	} {
		class, grades := folders(test.name, "other"), points{test.name: 45, "other": 45}.grades()
		r := run{headings: test.headings}
		if r.rows = pasted(rowsToAdd(r.plan(t, nil, class, grades), test.name), "2.5", "slip"); r.rows != test.want {
			t.Errorf("%+v: got %q", test, r.rows)
		}

		plan := r.plan(t, nil, class, grades)
		got, other := plan.StandingOf(test.name).Cell, plan.StandingOf("other").Cell
		if got != "47.5" || other != "45" {
			t.Errorf("%+v: the scores are %q and %q", test, got, other)
		}
	}
}

func TestOfferedRowNeedsItsAmount(t *testing.T) {
	var line string
	for _, c := range rowsToAdd(run{}.plan(t, nil, folders("ann"), points{"ann": 45}.grades()), "ann")[0] {
		line += c.Text + c.End
	}
	_, err := run{rows: line}.register(nil, folders("ann"))
	if err == nil || !strings.Contains(err.Error(), `"AMOUNT" is no amount`) {
		t.Errorf("%q: got %v", line, err)
	}
}

// Ann and Bob are the team Red.
func TestNobodyIsOfferedASecondRow(t *testing.T) {
	const file = "ID,Name,Status,Group,Grade,Maximum\n" +
		"Participant 1,Ann,,Red,,20.00\nParticipant 2,\"Ray, Bob\",,Red,,20.00\nParticipant 3,Cem,,Blue,,20.00\n"
	const bob = `"Ray, Bob (Participant 2)"`
	class := roster(export.Moodle, fromMoodle("Red", "3"), fromMoodle("Blue", "4"))

	for rows, want := range map[string]struct{ offered, marks string }{
		"":                       {offered: "Red,add,1,\nRed,deduct,1,\n"},
		"Red,deduct,20%,late\n":  {offered: "Red,add,1,\n", marks: "deduct 20%, late"},
		"Red,add,0,\n":           {offered: "Red,add,1,\n", marks: "add 0"},
		"Red,set,7.5,\n":         {marks: "set 7.5"},
		"Red,withhold,,copied\n": {marks: "withhold, copied"},
		"Ann,add,2,ill\n":        {offered: bob + ",add,1,\nRed,deduct,1,\n", marks: "Ann (Participant 1): add 2, ill"},
		"Ann,set,9,\n": {
			offered: bob + ",add,1,\n" + bob + ",deduct,1,\n", marks: "Ann (Participant 1): set 9",
		},
	} {
		plan := run{rows: rows}.fill(t, file, Options{}, class, points{"Red": 45})
		toAdd, toDeduct := plan.OffersFor("Red")
		offered, marks := pasted(slices.Concat(toAdd.Rows, toDeduct.Rows), "1", ""), plan.AdjustmentsOf("Red")
		if offered != want.offered || strings.Join(marks, "|") != want.marks {
			t.Errorf("after %q, the rows are %q and the marks %q", rows, offered, marks)
		}

		toAdd, toDeduct = run{rows: rows + offered}.fill(t, file, Options{}, class, points{"Red": 45}).OffersFor("Red")
		if toAdd.Join(toDeduct); toAdd.Rows != nil || len(toAdd.LeftOut) != 4 {
			t.Errorf("after %q, there are still %v", rows+offered, toAdd)
		}
	}
}

// The upload of the second student is called like the first student.
func TestOfferedNameHasOneMeaning(t *testing.T) {
	class := roster(export.Canvas, upload("1"), upload("2"))
	class.Uploads[0].Students[0].Name, class.Uploads[1].Name = "bo", "bo"

	plan := run{}.plan(t, nil, class, points{"bo": 45}.grades())
	if got := pasted(rowsToAdd(plan, "bo"), "1", ""); got != "Ann (2),add,1,\n" {
		t.Errorf("got %q", got)
	}
}

func TestReasonLosesItsGuardAgainstFormulas(t *testing.T) {
	plan := run{rows: "ann,add,1,'+1 for effort!\n"}.plan(t, nil, folders("ann"), points{"ann": 45}.grades())
	if got := plan.StandingOf("ann").Steps[1]; got != "Plus 1, which makes 46. Reason: +1 for effort!" {
		t.Errorf("got %q", got)
	}
}

func TestSpellingTellsFoldersApart(t *testing.T) {
	class, grades := folders("Ann Lee", "Lee, Ann"), points{"Ann Lee": 45, "Lee, Ann": 45}.grades()
	for i := range class.Uploads {
		class.Uploads[i].Students[0].Name = ""
	}

	plan := run{}.plan(t, nil, class, grades)
	rows := pasted(rowsToAdd(plan, "Ann Lee"), "1", "") + pasted(rowsToAdd(plan, "Lee, Ann"), "2", "")
	plan = run{rows: rows}.plan(t, nil, class, grades)
	if a, b := plan.StandingOf("Ann Lee").Cell, plan.StandingOf("Lee, Ann").Cell; a != "46" || b != "47" {
		t.Errorf("after %q, the scores are %q and %q", rows, a, b)
	}

	if _, err := (run{rows: "ann lee,add,1,\n"}).register(nil, class); err == nil {
		t.Error("a third spelling is accepted")
	}
}

func TestSpellingDoesNotTellPeopleApart(t *testing.T) {
	class := roster(export.Canvas, upload("1"), upload("2"))
	class.Uploads[0].Students[0].Name, class.Uploads[1].Students[0].Name = "Wei Li", "Li Wei"

	if _, err := (run{rows: "Wei Li,add,1,\n"}).register(nil, class); err == nil {
		t.Error("the name is accepted")
	}
}

// Each case has a row in Moodle with the cell and whether it can be changed, what the program earns, the
// adjustments, and why no row is offered to add and to deduct.
func TestOfferSaysWhomItLeavesOut(t *testing.T) {
	const headings = "ID,Name,Status,Grade,Maximum,Can be changed,Submitted,Graded\n"
	class := roster(export.Moodle, fromMoodle("Ann", "1"), fromMoodle("Bob", "2"))

	for _, test := range []struct {
		row             string
		earned          points
		rows            string
		toAdd, toDeduct string
	}{
		{row: ",20,Yes", earned: points{"Ann": 50}},
		{
			row: "0,20,Yes", earned: points{"Ann": 50},
			toAdd: "entered in the platform", toDeduct: "entered in the platform",
		},
		{row: ",20,No", earned: points{"Ann": 50}, toAdd: "locked", toDeduct: "locked"},
		{row: "EX,20,Yes", earned: points{"Ann": 50}, toAdd: "excused", toDeduct: "excused"},
		{
			row: "7,20,Yes", earned: points{"Ann": 50},
			toAdd: "entered in the platform", toDeduct: "entered in the platform",
		},
		{row: ",20,Yes", toAdd: "there is no score", toDeduct: "there is no score"},
		{row: ",20,Yes", earned: points{"Ann": 0}, toDeduct: "the score is 0 of 20 points"},
		{row: ",20,Yes", earned: points{"Ann": 100}, toAdd: "the score is 20 of 20 points"},
		{
			row: ",20,Yes", earned: points{"Ann": 100}, rows: "Ann,add,2,\n",
			toAdd: "line 2 of adjustments.csv has add 2",
		},
	} {
		file := headings + "Participant 1,Ann,," + test.row + ",-,-\n"
		plan := run{rows: test.rows}.fill(t, file, Options{}, class, test.earned)

		toAdd, toDeduct := plan.OffersFor("Ann")
		for i, offer := range []Offer{toAdd, toDeduct} {
			why := []string{test.toAdd, test.toDeduct}[i]
			leftOut := []Remark{{Name: "Ann (Participant 1)", Detail: why, Upload: "Ann"}}
			if (len(offer.Rows) == 1) != (why == "") || why != "" && !cmp.Equal(offer.LeftOut, leftOut) {
				t.Errorf("%+v: got %+v", test, offer)
			}
		}
		if bob, _ := plan.OffersFor("Bob"); bob.Rows != nil || bob.LeftOut[0].Detail != "not in the gradebook" {
			t.Errorf("without a row, got %+v", bob)
		}
	}
}
