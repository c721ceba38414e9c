package summary

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/report"
)

// losing returns a report with 45 points for the level Read, and none for Range. A problem without a level
// is in Range.
func losing(problems ...explain.Problem) *report.Report {
	r := graded(45, problems...)
	r.Levels = []report.Level{
		{Number: 1, ID: "read", Title: "Read", State: report.Done, Score: report.Score{Points: 45, Of: 45}},
		{Number: 2, ID: "range", Title: "Range", State: report.Begun, Score: report.Score{Of: 55}},
	}
	for i, p := range problems {
		if p.Level == "" {
			problems[i].Level = "range"
		}
	}
	return r
}

// traced returns a problem with a listing of one line.
func traced(p explain.Problem, code string) explain.Problem {
	line := trace.Line{File: "assign.go", Number: 7, Code: code, Visits: []string{"p=0", "p=1"}}
	p.Trace = &trace.Trace{Listing: []trace.Line{line}}
	return p
}

// offered returns an entry with a row for each action.
func offered(e Entry) Entry {
	rows := func(action string) []gradebook.OfferedRow {
		return []gradebook.OfferedRow{{
			{Text: e.Name, End: ","}, {Text: action, End: ","},
			{Text: "AMOUNT", Blank: "amount", End: ","}, {Blank: "reason", End: "\n"},
		}}
	}
	e.ToAdd.Rows, e.ToDeduct.Rows = rows("add"), rows("deduct")
	return e
}

// The instructor reads a program that has code for a level and earns nothing there.
func TestNoPointsInALevel(t *testing.T) {
	level := func(id, state string, points int) report.Level {
		return report.Level{ID: id, Title: id, State: state, Score: report.Score{Points: points, Of: 45}}
	}
	read, lead := level("read", report.Done, 45), level("lead", report.Begun, 0)
	slip, unwritten := explain.Problem{Level: "range"}, explain.Problem{Level: "range", Task: "write it"}

	for name, test := range map[string]struct {
		assign   report.Level
		problems []explain.Problem
		want     string
	}{
		"a slip":       {assign: level("range", report.Begun, 0), problems: []explain.Problem{slip}, want: "range"},
		"some points":  {assign: level("range", report.Begun, 6), problems: []explain.Problem{slip}},
		"not written":  {assign: level("range", report.Untouched, 0), problems: []explain.Problem{unwritten}},
		"hidden rules": {assign: level("range", report.Done, 45), want: "lead"},
	} {
		r := graded(45, test.problems...)
		r.Levels = []report.Level{read, test.assign, lead}
		c := New()
		c.Add(Entry{Upload: of("ada")}, r)

		got := ""
		for _, group := range c.lossConcern().Groups {
			got += group.Level
		}
		if got != test.want {
			t.Errorf("%s: listed with %q, want %q", name, got, test.want)
		}
	}
}

func TestLossesAreGrouped(t *testing.T) {
	on := func(request string, p explain.Problem) explain.Problem {
		p.Rule, p.Case = "Cutting", &explain.Drawing{Request: request, Summary: request}
		return p
	}
	var (
		tooMany = explain.Problem{ID: "too-many", Title: "One too many"}
		crash   = explain.Problem{ID: mistake.Crash, Title: "It crashes", Symptom: true}
		bytes   = explain.Problem{Level: "read", ID: "byte-order", Title: "Wrong byte order"}
	)
	both := losing(bytes, tooMany)
	both.Points, both.Levels[0].Points = 0, 0

	c := New()
	for i, r := range []*report.Report{
		0: losing(on("small", explain.Problem{Title: "Invented", Symptom: true})),
		1: losing(on("small", tooMany)),
		2: losing(bytes, traced(on("large", tooMany), "code")),
		3: losing(traced(on("small", tooMany), "code"), crash),
		4: losing(on("small", explain.Problem{Title: "Missing", Symptom: true})),
		5: losing(on("large", explain.Problem{Title: "Missing", Symptom: true})),
		6: losing(on("small", crash)),
		7: losing(on("large", crash)),
		8: both,
	} {
		c.Add(Entry{Upload: of(fmt.Sprint(i))}, r)
	}

	var got []string
	all := c.lossConcern()
	for _, g := range all.Groups {
		line := g.Level + ": " + g.Title + ":"
		for _, r := range g.Who {
			line += " " + r.Name
		}
		got = append(got, line+", shows "+g.Author)
	}
	want := []string{
		"Read: Wrong byte order: 8, shows 8",
		"Range: One too many: 1 2 3, shows 2",
		`Range: Wrong on small, in "Cutting": 0 4, shows 0`,
		`Range: Wrong on large, in "Cutting": 5, shows 5`,
		"Range: It crashes (small): 6, shows 6",
		"Range: It crashes (large): 7, shows 7",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if len(all.Who) != 9 || all.Who[0].Detail != `0 of 100 points; no points in "Range" either` {
		t.Errorf("got %+v", all.Who)
	}
	if n := strings.Count(written(t, WriteHTML, c), "fail alike, but their bugs may differ"); n != 1 {
		t.Errorf("%d groups warn of different bugs", n)
	}
}

func TestGroupShowsOneProgramAndOffersRows(t *testing.T) {
	c := New()
	c.Maximum = 20
	ann := Entry{Upload: of("ann"), Cell: "13.8", Adjustments: []string{"add 4.8"}}
	c.Add(ann, losing(traced(numericOrder, "Ann's")))
	c.Add(offered(Entry{Upload: of("bob"), Cell: "9"}), losing(traced(numericOrder, "bobsCode")))

	page := written(t, WriteHTML, c)
	rest := page
	for _, want := range []string{
		`<a href="submissions/ann.html">ann</a> <b class="tag">add 4.8</b>`, "13.8 of 20 points",
		`<a href="submissions/bob.html">bob</a> <span>9 of 20 points`,
		"The program of ann", "c10 first", "Ann&#39;s", "p=0", "p=1",
		"Add points: 1 row for", "scale of 20 points", ">bob,add,<",
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order", want)
		}
	}
	if strings.Contains(page, "bobsCode") {
		t.Error("the page shows a second program")
	}
	if screen := written(t, writeTerminal, c); !strings.Contains(screen, "as numbers.\n    ann [add 4.8] and bob\n") {
		t.Error(screen)
	}
}

func TestStudentWithoutARowIsMarked(t *testing.T) {
	offer := gradebook.Offer{LeftOut: []gradebook.Remark{{Name: "Ann Lee", Detail: "locked"}}}
	e := Entry{Upload: of("ann"), ToAdd: offer, ToDeduct: offer}
	e.Late, e.Status = true, "late"
	c := New()
	c.Add(e, losing(numericOrder))

	if n := strings.Count(written(t, WriteHTML, c), "No row is offered for Ann Lee: locked."); n != 2 {
		t.Errorf("%d of the two lists say so", n)
	}
}

func TestOnlyLateWorkIsOfferedADeduction(t *testing.T) {
	c := New()
	for _, u := range []export.Upload{
		{Name: "dan", Status: "Draft (not submitted)"},
		{Name: "lars", Status: "2 days late", Late: true},
		{Name: "aino", Status: "2 päivää myöhässä", MayBeLate: true},
	} {
		c.Add(offered(Entry{Upload: u}), graded(45))
	}

	page := written(t, WriteHTML, c)
	if !strings.Contains(page, "Late or not submitted: 3") || !strings.Contains(page, "Deduct points: 2 rows") ||
		strings.Contains(page, "dan,deduct") || !strings.Contains(page, "a row with <code>add,0</code>") {
		t.Error(page)
	}
}
