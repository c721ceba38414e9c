package summary

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

var numericOrder = explain.Problem{
	ID:    "numeric-member-order",
	Title: "You sort member ids as numbers",
	Case:  &explain.Drawing{Request: "{}", Expected: "c10 first", Got: "c2 first"},
}

func of(name string) export.Upload { return export.Upload{Name: name} }

// graded returns a report with some of 100 points.
func graded(points int, problems ...explain.Problem) *report.Report {
	r := report.New("x")
	r.Verdict = report.Fail
	r.Score = report.Score{Passed: points, Total: 100, Points: points, Of: 100}
	r.Problems = problems

	rules := []report.Rule{{Name: "The order of members", Score: r.Score}}
	r.Levels = []report.Level{{ID: "range", Title: "Range", State: report.Begun, Score: r.Score, Rules: rules}}
	switch points {
	case 0:
		r.Levels[0].State = report.Untouched
	case 100:
		r.Levels[0].State = report.Done
		r.Verdict = report.Pass
	}
	return r
}

// smallClass has everything that a class can have.
func smallClass() *Class {
	broken := graded(0)
	broken.Verdict = report.Broken
	broken.Next = "The program does not compile."
	noProgram := report.New("x")
	noProgram.Next = "There is no program in finn."

	late := export.Upload{
		Name: "eve", Students: []export.Student{{Name: "Eve", ID: "7"}, {Name: "Flo", ID: "8"}},
		Late: true, Status: "2 days late", Submitted: "3 March", Exported: "submission_9", Checksum: "c0ffee",
	}

	previous := New()
	previous.Add(Entry{Upload: of("ada"), Program: "1"}, graded(70))
	previous.Add(Entry{Upload: of("ben-10"), Program: "3"}, graded(85, numericOrder))
	previous.Add(Entry{Upload: of("cem")}, graded(100))
	previous.Add(Entry{Upload: of("finn")}, graded(100))

	c := New()
	c.Add(Entry{Upload: of("ada"), Program: "2", Cell: "25"}, graded(100))
	c.Add(Entry{Upload: of("ben-10"), Program: "4", Cell: "21.25"}, graded(85, numericOrder))
	c.Add(Entry{Upload: of("ben-2"), Program: "4", Cell: "23,00", GraderError: "no page"}, graded(85, numericOrder))
	c.Add(Entry{Upload: of("cem"), Cell: "EX"}, broken)
	c.Add(Entry{Upload: late, Cell: "1.5"}, graded(6, explain.Problem{ID: mistake.HardCoded, Title: "You use a table"}))
	c.Add(Entry{Upload: of("finn")}, noProgram)
	c.Add(Entry{Upload: of("gül"), GraderError: "python3 is not installed"}, report.New("x"))
	c.Add(Entry{Upload: of("hana"), Cell: "5.00"}, graded(0))

	c.Maximum = 25
	c.Adjusted = []gradebook.Remark{{Name: "eve", Detail: "Minus 1, which makes 1.5. Reason: late."}}
	c.Feedback = &Feedback{LeftOut: []string{"finn"}}
	c.Gradebook = &gradebook.Outcome{
		Column:  "Lab",
		Maximum: 25,
		Filled:  5,
		Changed: 4,
		Kept:    []gradebook.Remark{{Name: "cem", Detail: "EX"}},
		LeftOut: []gradebook.Remark{{Name: "ida", Detail: "no submission"}},
		Missing: []gradebook.Remark{{Name: "ida"}},

		Raised:     []gradebook.Remark{{Name: "eve", Detail: "was 1, is now 1.5"}},
		NotLowered: []gradebook.Remark{{Name: "hana", Detail: "5.00 (the program earns 0)"}},
	}
	c.Finish(previous)
	return c
}

// classOf returns a class that has s wherever a student or a platform chooses the text.
func classOf(s string) *Class {
	problem := explain.Problem{Title: s, Rule: s, Case: &explain.Drawing{Request: s, Expected: s, Got: s}}
	remarks := []gradebook.Remark{{Name: s, Detail: s}}

	c := New()
	c.Add(Entry{Upload: of(s), Program: "1", GraderError: s}, graded(50, problem))
	c.Add(Entry{Upload: of(s + "2")}, graded(50, problem))
	late := Entry{Upload: export.Upload{Name: s + "3", Status: s}, Adjustments: []string{s}}
	c.Add(offered(late), losing(traced(problem, s)))
	c.Add(Entry{Upload: of(s), Program: "1", GraderError: s}, report.New(s))
	c.Finish(nil)
	c.Skipped, c.Adjusted = []string{s}, remarks
	c.Gradebook = &gradebook.Outcome{Column: s, Kept: remarks, Replaced: remarks, Missing: remarks, Unmatched: remarks}
	return c
}

func written(t *testing.T, write func(io.Writer, *Class) error, c *Class) string {
	t.Helper()
	var out strings.Builder
	if err := write(&out, c); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func writeTerminal(w io.Writer, c *Class) error { return WriteTerminal(w, c, ".") }

// listed returns the title of a concern, and its names with their details.
func listed(c concern) string {
	var who []string
	for _, r := range c.Who {
		who = append(who, "{"+r.Name+" "+r.Detail+"}")
	}
	return c.Title + fmt.Sprint(who)
}

func TestScoresThatDependOnChance(t *testing.T) {
	changing := explain.Problem{ID: mistake.Nondeterministic, Level: "range"}

	c := New()
	add := func(name string, points int, isHidden bool, p explain.Problem) {
		r := graded(points, p)
		level := &r.Levels[0]
		level.Rules[0].Hidden = isHidden
		r.Tests = []report.TestResult{{Level: level.ID, Rule: level.Rules[0].Name}}
		c.Add(Entry{Upload: of(name)}, r)
	}
	add("lucky", 51, false, changing)
	add("unlucky", 45, false, changing)
	add("in-optional-work", 100, false, changing)
	add("only-hidden", 85, true, changing)
	add("steady", 45, false, numericOrder)

	const want = "Score depends on chance[{lucky } {unlucky }]"
	if all := c.Concerns(); len(all) != 1 || listed(all[0]) != want {
		t.Errorf("got %+v", all)
	}
	if page := written(t, WriteHTML, c); !strings.Contains(page, "can change the score in a regrade") {
		t.Error("the page does not say what follows")
	}
}

func TestOtherWorkIsOneList(t *testing.T) {
	programs := report.Trials{
		{Folder: "old", Language: "Go", Outcome: report.Broken},
		{Folder: "new", Language: "Java", Outcome: report.Fail, Points: 85, IsBest: true},
	}

	c := New()
	add := func(name string, points int, programs report.Trials, files ...string) {
		r := graded(points)
		r.Folder, r.Work = "new", &report.Work{Language: "Java", Programs: programs, Ignored: files}
		c.Add(Entry{Upload: of(name)}, r)
	}
	add("both", 85, programs, "a.txt")
	add("file", 85, nil, "a.txt")
	add("full", 100, programs)
	add("plain", 85, nil)

	const both = "new (Java, graded) earns 85 points; old (Go) does not build or start; see also a.txt"
	const want = "Other work in the upload[{both " + both + "} {file new (Java, graded); see also a.txt}]"
	if first := c.Concerns()[0]; listed(first) != want {
		t.Errorf("got %+v", first)
	}
	var table strings.Builder
	if WriteCSV(&table, c); strings.Count(table.String(), both) != 1 {
		t.Errorf("got %s", &table)
	}
}

func TestUnusualWork(t *testing.T) {
	c := New()
	for name, work := range map[string]report.Work{
		"short":   {Bytes: 2_000},
		"usual":   {Bytes: 9_000},
		"long":    {Bytes: 40_000},
		"library": {Bytes: 900_000},
		"early":   {Bytes: 9_000, Ignored: []string{"early/submission.zip"}},
		"binary":  {Bytes: 9_000, Binaries: []string{"run"}},
	} {
		r := graded(100)
		work.Language = "Go"
		r.Folder, r.Work = name, &work
		c.Add(Entry{Upload: of(name)}, r)
	}

	var got []string
	for _, concern := range c.Concerns() {
		got = append(got, listed(concern))
	}
	want := []string{
		"Other work in the upload[{early early (Go, graded); see also early/submission.zip}]",
		"Binary files[{binary run}]",
		"Far larger than the others[{library 900.0 kB}]",
	}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestGolden(t *testing.T) {
	for name, c := range map[string]*Class{"class": smallClass(), "empty": New()} {
		c.GradedBy = Grader{Version: "5.5.6", Course: "91469ed39a1e", Points: 100}
		goldie.New(t).Assert(t, name+".terminal", []byte(written(t, writeTerminal, c)))
		goldie.New(t).Assert(t, name+".csv", []byte(written(t, WriteCSV, c)))
	}
}

func TestPage(t *testing.T) {
	rest := written(t, WriteHTML, smallClass())
	for _, want := range []string{
		"Needs attention", "Not graded: 2", "There is no program in finn.", "python3 is not installed",
		"No submission found: 1", "<li>ida</li>", "2 days late",
		"Hard-coded answers: 1", `href="submissions/eve.html"`,
		"Possible copies", "Adjusted: 1", "Raised: 1",
		"Not lowered: 1", "Kept: 1", "What to teach next", "c10 first",
		"is 21.25 of 25 points", "1 from 0 points", "1 from 5 points", "1 from 22.5 points", "1 from 25 points",
		"Pass rates", "Gradebook, of 25",
		"cem</a></th>\n" + `<td data-label="Gradebook, of 25" data-key="-1">EX</td>`, "does not compile", "late",
		"ben-2</a></th>", `data-key="23">23,00</td>`, `data-key="85">85</td>`,
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order", want)
		}
	}

	if !strings.Contains(written(t, WriteHTML, smallClass()), "use JPlag or Dolos") {
		t.Error("the page does not say what finds more copies")
	}
	if empty := written(t, WriteHTML, New()); strings.Count(empty, "<h2") != 1 {
		t.Error("an empty class has empty sections")
	}
}

func TestShardSaysWhatGradedIt(t *testing.T) {
	c := New()
	c.GradedBy = Grader{Version: "5.5.6", Course: "91469ed39a1e", Points: 45}

	got := written(t, func(w io.Writer, c *Class) error { return WriteShard(w, c, ".") }, c)
	if !strings.Contains(got, "Muster 5.5.6 with course 91469ed39a1e, which is worth 45 points.") {
		t.Error(got)
	}
}

// Of each class, some programs pass everything, some fail only the hidden rule, and five fail both rules.
func TestUnfairHiddenRule(t *testing.T) {
	for _, test := range []struct {
		pass, fail int
		want       string
	}{
		{pass: 0, fail: 6, want: "6 of the 6"},
		{pass: 1, fail: 2, want: "2 of the 3"},
		{pass: 2, fail: 2},
		{pass: 0, fail: 1},
	} {
		c := New()
		c.Appeal = func(name string) string { return "grader appeal export.zip " + name }
		add := func(name string, n, public, hidden int) {
			for i := range n {
				r := graded(50)
				r.Levels[0].Rules = []report.Rule{
					{Name: "Order", Score: report.Score{Points: public, Of: 6}},
					{Name: "Static", Score: report.Score{Points: hidden, Of: 6}, Hidden: true},
					{Name: "Optional", Score: report.Score{Total: 1}},
				}
				c.Add(Entry{Upload: of(fmt.Sprint(name, i))}, r)
			}
		}
		add("behind", 5, 0, 0)
		add("passes", test.pass, 6, 6)
		add("fails", test.fail, 6, 0)

		for _, output := range []string{written(t, writeTerminal, c), written(t, WriteHTML, c)} {
			isNamed := strings.Contains(output, "Static in level range") && strings.Contains(output, test.want) &&
				strings.Contains(output, "grader appeal export.zip fails0")
			if isNamed != (test.want != "") {
				t.Errorf("%+v: got\n%s", test, output)
			}
		}
	}
}

// After a run of only late work, most of the class has a score but no upload.
func TestKeptIsShortenedOnlyWithoutUploads(t *testing.T) {
	const absent = 59

	for uploads, want := range map[int]struct{ shown, more int }{
		0:  {shown: 10, more: 49},
		3:  {shown: 7, more: 52},
		40: {shown: 0, more: 59},
	} {
		c := New()
		c.Gradebook = &gradebook.Outcome{KeptWithUpload: uploads, Kept: slices.Concat(
			slices.Repeat([]gradebook.Remark{{Name: "ann"}}, uploads),
			slices.Repeat([]gradebook.Remark{{Name: "ida"}}, absent),
		)}

		terminal := written(t, writeTerminal, c)
		rows := strings.Repeat("  - ann\n", uploads) + strings.Repeat("  - ida\n", want.shown)
		if !strings.Contains(terminal, fmt.Sprintf(".\n%s    ... and %d more\n", rows, want.more)) {
			t.Errorf("with %d uploads, want %+v of the other rows in:\n%s", uploads, want, terminal)
		}

		page := written(t, WriteHTML, c)
		if strings.Count(page, "<li>ann<") != uploads || strings.Count(page, "<li>ida<") != absent {
			t.Errorf("with %d uploads, the page lacks rows", uploads)
		}
	}
}

func TestHostileText(t *testing.T) {
	c := classOf(`"><img src=x> ::error::x ##[error] ` + strings.Repeat("x", 200))
	if strings.Contains(written(t, WriteHTML, c), "<img") {
		t.Error("the page has markup from a student")
	}

	for line := range strings.Lines(written(t, writeTerminal, c)) {
		isCommand := strings.HasPrefix(strings.TrimSpace(line), "::") || strings.Contains(line, "##[")
		if isCommand || text.Width(line) > text.Columns {
			t.Errorf("the terminal has %q", line)
		}
	}
}

func TestSpreadsheetFormulas(t *testing.T) {
	for _, name := range []string{"=1+1", "+1", "-1", "@SUM(A1)", "\tx", "\rx"} {
		if got := written(t, WriteCSV, classOf(name)); !strings.Contains(got, "'"+name) {
			t.Errorf("%q: got %q", name, got)
		}
	}
	if got := written(t, WriteCSV, classOf("a;=1+1;.txt")); strings.Contains(got, ";=") {
		t.Errorf("got %q", got)
	}
}

// A new rule that everybody passes costs nobody a point, and everybody who loses one is named.
func TestChangesAreOnOneScale(t *testing.T) {
	class := func(total int, pointsOf func(i int) int, previous *Class) *Class {
		c := New()
		for i := range 30 {
			r := graded(50)
			r.Points, r.Of = pointsOf(i), total
			c.Add(Entry{Upload: of(fmt.Sprint("s", i))}, r)
		}
		c.Finish(previous)
		return c
	}
	first := class(100, func(int) int { return 100 }, nil)
	second := class(125, func(i int) int { return 125 - i%2*5 }, first)

	screen := written(t, writeTerminal, second)
	if !strings.Contains(screen, "0 gained points, 15 lost points") ||
		strings.Count(screen, "was 125, is now 120\n") != 15 {
		t.Error(screen)
	}

	// A gradebook has its own account of the changes.
	second.Gradebook = &gradebook.Outcome{Maximum: 25}
	if both := written(t, writeTerminal, second) + written(t, WriteHTML, second); strings.Contains(both, "ost points") {
		t.Error(both)
	}
}

// The first run after a change shows it, and so does the same run again. The next change
// hides it.
func TestChanges(t *testing.T) {
	type student struct {
		program        string
		points, gained int
		stuck          bool
	}

	var previous *Class
	for run, students := range [][]student{
		{{program: "a", points: 10}, {program: "b", points: 10}},
		{{program: "a2", points: 30, gained: 20, stuck: true}, {program: "b", points: 10}},
		{{program: "a2", points: 30, gained: 20, stuck: true}, {program: "b", points: 10}},
		{{program: "a2", points: 30}, {program: "b2", points: 5, gained: -5, stuck: true}},
		{{program: "a3", points: 30, stuck: true}, {program: "b3", points: 5, stuck: true}},
		{{program: "a3", points: 30}, {program: "b3", points: 40, gained: 35}}, // the course has changed
	} {
		c := New()
		for i, name := range []string{"ann", "bob"} {
			c.Add(Entry{Upload: of(name), Program: students[i].program}, graded(students[i].points, numericOrder))
		}
		c.Finish(previous)
		previous = c

		for i, e := range c.Submissions {
			if want := students[i]; e.Gained != float64(want.gained) || e.isStuck() != want.stuck {
				t.Errorf("run %d: %s gained %v, stuck: %v", run+1, e.Name, e.Gained, e.isStuck())
			}
		}
	}
}

// Ann's score is set, and Bob has a deduction. Both programs have become better.
func TestAdjustmentsAreNoGains(t *testing.T) {
	previous := New()
	previous.Add(Entry{Upload: of("ann"), Program: "a"}, graded(15))
	previous.Add(Entry{Upload: of("bob"), Program: "b"}, graded(15))

	c := New()
	c.Maximum, c.Adjusted = 100, []gradebook.Remark{{Name: "ann"}, {Name: "bob"}}
	c.Add(Entry{Upload: of("ann"), Program: "a2", Cell: "70", IsSet: true}, graded(45))
	c.Add(Entry{Upload: of("bob"), Program: "b2", Cell: "40"}, graded(45))
	c.Finish(previous)

	const want = "before any bonus or deduction: 1 gained points, 0 lost points, and 1 changed without"
	if ann, bob := c.Submissions[0].Gained, c.Submissions[1].Gained; ann != 0 || bob != 30 {
		t.Errorf("Ann has gained %v, and Bob %v", ann, bob)
	}
	if got := c.Changes(); !strings.Contains(got, want) {
		t.Error(got)
	}
}

// Another version of Muster can take another checksum of the same program.
func TestSameUploadIsNoChange(t *testing.T) {
	upload := export.Upload{Name: "ann", Checksum: "c0ffee"}
	previous := New()
	previous.Add(Entry{Upload: upload, Program: "a"}, graded(10, numericOrder))

	for points, unwanted := range map[int]string{10: "changed", 20: "Stuck"} {
		c := New()
		c.Add(Entry{Upload: upload, Program: "b"}, graded(points, numericOrder))
		c.Finish(previous)

		if got := written(t, writeTerminal, c); strings.Contains(got, unwanted) {
			t.Error(got)
		}
	}
}

func TestCopyOfTheSolutionIsNamedInAClassOfOne(t *testing.T) {
	c, r := New(), graded(100)
	r.Work = &report.Work{IsSolution: true}
	c.Add(Entry{Upload: of("eve")}, r)
	c.Finish(nil)

	if got := written(t, writeTerminal, c); !strings.Contains(got, "eve (the course's own solution)") {
		t.Errorf("got %s", got)
	}
	page := written(t, WriteHTML, c)
	if !strings.Contains(page, "own solution") || strings.Contains(page, "found none") {
		t.Error("the page does not name the copy")
	}
}
