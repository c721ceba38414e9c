package gradebook

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"muster/grader/internal/class/export"
)

// upload returns the upload of one student. It is called like the id.
func upload(id string) export.Upload {
	return export.Upload{Name: id, Students: []export.Student{{Name: "Ann", ID: id}}}
}

func roster(from export.Platform, uploads ...export.Upload) export.Roster {
	return export.Roster{Platform: from, Uploads: uploads}
}

func folders(names ...string) export.Roster {
	r := roster(export.Folders)
	for _, name := range names {
		r.Uploads = append(r.Uploads, upload(name))
	}
	return r
}

// points are those of 100, by the names of uploads.
type points map[string]int

func (p points) grades() map[string]Grade {
	grades := map[string]Grade{}
	for name, n := range p {
		grades[name] = Grade{Points: n, Of: 100, HasProgram: true}
	}
	return grades
}

// withoutLinks compares remarks by their words alone.
var withoutLinks = cmpopts.IgnoreFields(Remark{}, "Upload")

var named = Options{ID: "id", Grade: "lab", Maximum: 100}

// formats are gradebooks as the platforms write them. The @ is the empty cell of a student
// with 85 of 100 points.
var formats = map[string]struct {
	platform export.Platform
	options  Options
	file     string
	want     string
}{
	"Canvas": {
		platform: export.Canvas,
		file: "\ufeffStudent,ID,SIS User ID,Lab (4711),Final Score\n,,,Manual Posting,\n" +
			"    Points Possible,,,25.00,(read only)\n\"Doe, \"\"B\"\"\",7,101,,0.0\n\"Lee, Ann\",101,7,@,0.0\n",
		want: "21.25",
	},
	"Canvas in German": {
		platform: export.Canvas,
		options:  Options{Grade: "Lab"},
		file:     "Student;ID;Lab (2)\r\n    Points Possible;;1.010,00\r\nLee, Ann;101;@\r\n",
		want:     "858,5",
	},
	"Canvas's extra credit": {
		platform: export.Canvas,
		options:  Options{Maximum: 5},
		file:     "Student,ID,Bonus (4711)\n    Points Possible,,0.00\nLee,101,@\n",
		want:     "4.25",
	},
	"Canvas's extra credit in German, for Gradescope's export": {
		platform: export.Gradescope,
		options:  Options{Maximum: 5},
		file:     "Student;ID;SIS User ID;Bonus (4711)\n    Points Possible;;;0,00\nLee;7;101;@\n",
		want:     "4,25",
	},
	"Canvas, for Gradescope's export": {
		platform: export.Gradescope,
		file:     "Student,ID,SIS User ID,Lab (4711)\n    Points Possible,,,20\nDoe,101,7,\nLee,7,101,@\n",
		want:     "17",
	},
	"Moodle": {
		platform: export.Moodle,
		file: "Identifier,\"Full name\",Status,Grade,\"Maximum grade\",\"Feedback comments\"\r\n" +
			"\"Participant 1101\",Bob,,,10.00,\"<p>Two,\r\n\r\nlines</p>\"\r\n\"Participant 101\",Ann,,@,10.00,\r\n",
		want: "8.5",
	},
	"Moodle in German": {
		platform: export.Moodle,
		file: "ID,Vollständiger Name,ID-Nummer,Status,Bewertung,Bestwertung\n" +
			"Teilnehmer/in101,Ann,12,,@,\"24,00\"\n",
		want: "20.4",
	},
	"Moodle from a spreadsheet that has dropped the decimals, and a department that looks like a maximum": {
		platform: export.Moodle,
		file:     "Identifier,Name,Institution,Department,Status,Grade,Maximum\nParticipant 101,Ann,,4.1,,@,25\n",
		want:     "21.25",
	},
	"Moodle in Japanese": {
		platform: export.Moodle,
		file:     "ID,フルネーム,ステータス,評点,最大評点\n参加者101,Ann,,@,3.00\n",
		want:     "2.55",
	},
	"Gradescope's assignment": {
		platform: export.Gradescope,
		file:     "Name,SID,Email,Total Score,Max Points,Status\nAnn,101,a@b.c,@,50.0,Ungraded\n",
		want:     "42.5",
	},
	"Gradescope's course": {
		platform: export.Gradescope,
		options:  Options{Grade: "Lab"},
		file:     "Name,SID,Quiz,Quiz - Max Points,Lab,Lab - Max Points\nAnn,101,,5.0,@,2.0\n",
		want:     "1.7",
	},
	"a short row": {
		platform: export.Gradescope,
		file:     "Name,SID,Total Score,Max Points,Status,Submission ID\nBob,7,,5.0,Missing\nAnn,101,@,5.0,Graded,9\n",
		want:     "4.25",
	},
	"a score that is rounded up": {
		options: Options{ID: "id", Grade: "lab", Maximum: 0.75},
		file:    "id,lab\n101,@\n",
		want:    "0.64", // of 0.6375
	},
	"Blackboard, whose heading has the maximum": {
		options: Options{ID: "id", Grade: "HW [Total Pts: 25 Score]"},
		file:    "id,HW [Total Pts: 25 Score]\n7,Needs Grading\n101,@\n",
		want:    "21.25",
	},
	"a thousand points": {
		options: Options{ID: "id", Grade: "lab", Maximum: 1000},
		file:    "id,lab,Max Points\n101,@,\"1,000\"\n",
		want:    "850",
	},
	"Sakai, which wants its title back": {options: named, file: "Lab 3,Points\n\nid,lab\n101,@\n", want: "85"},
	"a row that ends before the cell":   {options: named, file: "id,x,lab\r\n101@\r\n7\r\n", want: ",,85"},
	"colons in a heading":               {options: named, file: "id,lab,H:M:S:X\n101,@,\n", want: "85"},
	"tabs, and the grade first":         {options: named, file: "lab\tid\n\t7\n\n@\t101", want: "85"},
	"no newline at the end":             {options: named, file: "id;name;lab\r\n101;Ann, die Erste;@", want: "85"},
}

// A tester is a *testing.T or a *rapid.T.
type tester interface {
	Helper()
	Fatalf(format string, args ...any)
}

func mustParse(t tester, file string, o Options, r export.Roster) *Book {
	t.Helper()
	book, err := parse([]byte(file), o, r, Earlier{})
	if err != nil {
		t.Fatalf("%v", err)
	}
	return book
}

// A run has what a test gives a run of Muster besides its files.
type run struct {
	history History
	allowed Permissions

	// rows has the lines of the adjustments below headings, which may be left out.
	headings, rows string
}

// adjustments returns the file of adjustments.
func (r run) adjustments() string {
	if r.headings == "" {
		r.headings = AdjustmentHeadings
	}
	return r.headings + "\n" + r.rows
}

// register returns the register of a class. book may be nil.
func (r run) register(book *Book, class export.Roster) (*Register, error) {
	adjustments, layout, err := ParseAdjustments([]byte(r.adjustments()))
	if err != nil {
		return nil, err
	}
	c := Class{Uploads: class.Uploads, Book: book, History: r.history, Points: 100, Layout: layout}
	return NewRegister(c, adjustments)
}

func (r run) plan(t *testing.T, book *Book, class export.Roster, grades map[string]Grade) *Plan {
	t.Helper()
	register, err := r.register(book, class)
	if err != nil {
		t.Fatal(err)
	}
	return register.Plan(grades, r.allowed, time.Time{})
}

func (r run) fill(t *testing.T, file string, o Options, class export.Roster, p points) *Plan {
	t.Helper()
	return r.plan(t, mustParse(t, file, o, class), class, p.grades())
}

// fill returns the file to import and the outcome of a first run.
func fill(t *testing.T, file string, o Options, class export.Roster, p points) (string, *Outcome) {
	t.Helper()
	plan := run{}.fill(t, file, o, class, p)
	return string(plan.File), plan.Outcome
}

var otherStudents = regexp.MustCompile(`(?m)^"?Doe.*\n|(?s)"Participant 1101.*</p>"\r\n`)

func TestFormats(t *testing.T) {
	for name, test := range formats {
		t.Run(name, func(t *testing.T) {
			at := strings.LastIndex(test.file, "@")
			before, after := test.file[:at], test.file[at+1:]
			class := roster(test.platform, upload("101"))

			// These platforms get only their heading rows, and the row that changes.
			filled := before + test.want + after
			want := filled
			if strings.Contains(name, "Canvas") || strings.Contains(name, "Moodle") {
				want = otherStudents.ReplaceAllString(filled, "")
			}

			got, _ := fill(t, before+after, test.options, class, points{"101": 85})
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}

			if again, o := fill(t, filled, test.options, class, points{"101": 0}); o.Changed != 0 {
				t.Errorf("a run without a history changes the file to %q", again)
			}
		})
	}
}

// Gradescope demands an email address of each student, but no SID. Its list says who was late.
func TestGradescope(t *testing.T) {
	const header = "Name,SID,Email,Total Score,Max Points,Submission Time,Lateness (H:M:S)\n"
	const file = header + "Ann,101,ann@a.edu,,10,Monday,00:00:00\nBob,,bob@a.edu,,10,Friday,71:05:59\nCem,,cem@a.edu\n"

	ann := export.Upload{Name: "ann", Students: []export.Student{{ID: "101", Email: "ann@a.edu"}}}
	bob := export.Upload{Name: "bob", Students: []export.Student{{Email: "Bob@a.edu"}}}
	class := roster(export.Gradescope, ann, bob)

	got, outcome := fill(t, file, Options{}, class, points{"ann": 80, "bob": 50})
	want := strings.NewReplacer("ann@a.edu,", "ann@a.edu,8", "bob@a.edu,", "bob@a.edu,5").Replace(file)
	if diff := cmp.Diff([]Remark{{Name: "Cem (cem@a.edu)"}}, outcome.Missing); diff != "" || got != want {
		t.Errorf("got %q (-want +got):\n%s", got, diff)
	}

	book := mustParse(t, file, Options{}, class)
	ann, bob = book.Complete(ann), book.Complete(bob)
	if ann.Late || ann.Status != "" || !bob.Late || bob.Status != "71:05:59 late" || bob.Submitted != "Friday" {
		t.Errorf("got %+v and %+v", ann, bob)
	}
}

func TestOldGrades(t *testing.T) {
	const file = "id,lab,name\nann,EX\nbob,75,\ncem,\ndora,\neve,,\nfinn,60\n,,Gus\n"
	class, earned := folders("ann", "bob", "cem", "eve"), points{"ann": 10, "eve": 0}

	got, outcome := fill(t, file, named, class, earned)
	want := &Outcome{
		Column: "lab", Maximum: 100, Filled: 1, Changed: 1,
		Kept: []Remark{
			{Name: "ann", Detail: "EX (the program earns 10)"},
			{Name: "bob", Detail: "75 (not graded)"},
			{Name: "finn", Detail: "60 (no submission found)"},
		},
		KeptWithUpload: 2,
		LeftOut: []Remark{
			{Name: "cem", Detail: "not graded"},
			{Name: "dora", Detail: "no submission found"},
			{Name: "Gus", Detail: "the row has no id"},
		},
		Missing: []Remark{{Name: "dora"}, {Name: "Gus", Detail: "the row has no id"}},
	}
	if diff := cmp.Diff(want, outcome, withoutLinks); diff != "" || got != strings.Replace(file, "eve,", "eve,0", 1) {
		t.Errorf("got %q (-want +got):\n%s", got, diff)
	}

	earned["bob"] = 10
	plan := run{allowed: Permissions{Overwrite: true}}.fill(t, file, named, class, earned)
	got, outcome = string(plan.File), plan.Outcome
	diff := cmp.Diff([]Remark{{Name: "bob", Detail: "was 75, is now 10", Upload: "bob"}}, outcome.Replaced)
	if diff != "" || got != strings.NewReplacer("eve,", "eve,0", "75", "10").Replace(file) {
		t.Errorf("with Overwrite, got %q (-want +got):\n%s", got, diff)
	}
}

// A platform has entered 0 for everybody who missed the deadline, and Finn's late program is correct.
func TestKeptBeginsWithScoresThatDiffer(t *testing.T) {
	const file = "id,lab\nann,0.00\nbob,0.00\ncem,EX\ndora,80.00\neve,90\nfinn,0.00\n"
	class := folders("bob", "cem", "dora", "eve", "finn")

	got, outcome := fill(t, file, named, class, points{"cem": 0, "dora": 80, "eve": 45, "finn": 100})
	want := []Remark{
		{Name: "cem", Detail: "EX (the program earns 0)"},
		{Name: "eve", Detail: "90 (the program earns 45)"},
		{Name: "finn", Detail: "0 (the program earns 100, which add,0 gives)"},
		{Name: "bob", Detail: "0 (not graded)"},
		{Name: "dora", Detail: "80 (the program earns 80)"},
		{Name: "ann", Detail: "0 (no submission found)"},
	}
	if diff := cmp.Diff(want, outcome.Kept, withoutLinks); diff != "" || got != file {
		t.Errorf("got %q (-want +got):\n%s", got, diff)
	}
}

// Muster has given everybody 45. Then points were taken off for late work, except from Dora, and
// Cem's appeal succeeded. Repeating the regrade must give the same list.
func TestKeptBeginsWithDeductionsFromAnOldScore(t *testing.T) {
	const empty = "id,lab\nann,\nbob,\ncem,\ndora,\neve,\nfinn,\n"
	const file = "id,lab\nann,35.00\nbob,35.00\ncem,100.00\ndora,45.00\neve,35.00\nfinn,40.00\n"

	first := points{"ann": 45, "bob": 45, "cem": 45, "dora": 45, "eve": 45, "finn": 45}
	history := run{}.fill(t, empty, named, folders("ann", "bob", "cem", "dora", "eve", "finn"), first).History

	earned := points{"bob": 45, "cem": 100, "dora": 6, "eve": 100, "finn": 6}
	kept := []Remark{
		{Name: "eve", Detail: "35 (the program earns 100; Muster last wrote 45)"},
		{Name: "finn", Detail: "40 (the program earns 6; Muster last wrote 45)"},
		{Name: "bob", Detail: "35 (the program earns 45)"},
		{Name: "cem", Detail: "100 (the program earns 100)"},
		{Name: "ann", Detail: "35 (no submission found)"},
	}
	notLowered := []Remark{{Name: "dora", Detail: "45 (the program earns 6)"}}

	for range 2 {
		plan := run{history: history}.fill(t, file, named, folders("bob", "cem", "dora", "eve", "finn"), earned)
		filled, o := plan.File, plan.Outcome
		history = plan.History

		if diff := cmp.Diff(kept, o.Kept, withoutLinks); diff != "" || string(filled) != file {
			t.Errorf("got %q (-want +got):\n%s", filled, diff)
		}
		if o.KeptWithUpload != 4 || !cmp.Equal(o.NotLowered, notLowered, withoutLinks) {
			t.Errorf("%d kept rows have an upload, and %v is not lowered", o.KeptWithUpload, o.NotLowered)
		}
	}
}

// Muster has given both 45 of 100 points, and the teacher has locked these scores.
func TestKeptComparesLockedCellsOnTheScaleOfTheGradebook(t *testing.T) {
	const file = "ID,Name,Status,Grade,Maximum,Can be changed,Submitted,Graded\n" +
		`Participant 1,Ann,,"9,00","25,00",No,-,-` + "\n" +
		`Participant 2,Bob,,"11,25","25,00",No,-,-` + "\n"

	class := roster(export.Moodle, fromMoodle("Ann", "1"), fromMoodle("Bob", "2"))
	empty := strings.NewReplacer(`"9,00"`, "", `"11,25"`, "", "No", "Yes").Replace(file)
	history := run{}.fill(t, empty, Options{}, class, points{"Ann": 45, "Bob": 45}).History

	o := run{history: history}.fill(t, file, Options{}, class, points{"Ann": 45, "Bob": 100}).Outcome
	want := []Remark{
		{
			Name:   "Bob (Participant 2)",
			Detail: "11,25 (Moodle has locked it; the program earns 25; Muster last wrote 11,25)",
		},
		{Name: "Ann (Participant 1)", Detail: "9 (Moodle has locked it; the program earns 11,25)"},
	}
	if diff := cmp.Diff(want, o.Kept, withoutLinks); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestKeptRowWithSeveralUploadsIsNotAbsent(t *testing.T) {
	class := folders("hw-ann", "hw-bob", "hw-cem", "cem")
	_, o := fill(t, "id,lab\nann,\nbob,\ndora,5\ncem,7\n", named, class, nil)

	want := []Remark{
		{Name: "cem", Detail: "7 (several submissions)"},
		{Name: "dora", Detail: "5 (no submission found)"},
	}
	if !cmp.Equal(o.Kept, want, withoutLinks) || o.KeptWithUpload != 1 {
		t.Errorf("got %v, of which %d have an upload", o.Kept, o.KeptWithUpload)
	}
}

// Each run has Ann's cell in the gradebook, what she earns, her cell after the run, and the list
// that names her. A fifth word asks for lowering.
func TestRegrade(t *testing.T) {
	const first = "- 80 80 none"

	for name, runs := range map[string][]string{
		"nothing changes":                         {first, "80 80 80 none"},
		"the platform writes numbers its own way": {first, "80.00 90 90 raised"},
		"a score is lowered only on request":      {first, "80 70 80 notLowered", "80 70 70 lowered lower"},
		"the teacher gives an old score back":     {first, "80 70 70 lowered lower", "80 70 80 notLowered"},
		"the teacher changes a cell":              {first, "85 90 85 kept", "85 70 85 kept lower"},
		"the teacher adds a sign":                 {first, "80* 90 80* kept"},
		"the teacher was first":                   {"80 80 80 kept", "80 90 80 kept"},
		"the teacher takes the score not written": {first, "80 70 80 notLowered", "70 75 70 kept"},
		"the teacher withholds a score":           {first, "80 80 80 none", "- 90 - kept"},
		"the first score is not imported":         {first, "- 70 70 none"},
		"a trial that is not imported":            {first, "80 99 99 raised", "80 90 90 raised"},
		"an old score becomes a penalty":          {"- 0 0 none", "0 90 90 raised", "90 90 90 none", "0 90 0 kept"},
		"a run in which she is not graded":        {first, "80 - 80 kept", "80 90 90 raised"},
	} {
		var history History
		for _, step := range runs {
			words := strings.Fields(step)
			file := func(cell string) string { return "id,lab\nbob,1\ncem,1\nann," + cell }

			earned := points{}
			if n, err := strconv.Atoi(words[1]); err == nil {
				earned["ann"] = n
			}
			r := run{history: history, allowed: Permissions{Lower: len(words) > 4}}
			plan := r.fill(t, file(words[0]), named, folders("ann"), earned)
			history = plan.History

			filled, list, cell := plan.File, listOf(plan.Outcome, "ann"), history.Students[2].Cell
			if string(filled) != file(words[2]) || cell != string(valueOf(words[2])) || list != words[3] {
				t.Errorf("%s: the run %q gives %q, the cell %q and the list %s", name, step, filled, cell, list)
			}
		}
	}
}

// Each run has the maximum, the course's points, what Ann's program earns of those, her cell in the download, and her
// cell after the import.
func TestNewMaximum(t *testing.T) {
	for name, runs := range map[string][]string{
		"a kept score keeps its share": {"20 100 100 - 20", "20 100 75 20 20", "100 100 75 20 100"},
		"also on a smaller scale":      {"100 100 100 - 100", "90 100 50 100 90"},
		"the platform has rescaled":    {"100 100 75 - 75", "20 100 50 15 15", "20 100 90 15 18"},
		"both grow":                    {"100 100 80 - 80", "109 109 70 80 80"},
		"both grow, and it rescales":   {"100 100 80 - 80", "109 109 80 87.2 80"},
		"both grow in another unit":    {"20 100 100 - 20", "100 125 50 20 80", "100 125 50 20.0 80"},
		"only the course grows":        {"100 100 80 - 80", "100 109 80 80 80"},
		"the maximum catches up":       {"100 100 80 - 80", "100 109 80 80 80", "109 109 80 80 80"},
		"a new unit comes later":       {"20 100 100 - 20", "20 125 100 20 20", "100 125 100 20 100"},
		"a mistyped maximum":           {"20 100 75 - 15", "200 100 50 15 150", "20 100 50 15 15"},
		"rounding is no reward":        {"20 3 1 - 6.67", "100 3 1 6.67 33.33"},
		"a person's score stays":       {"20 100 50 - 10", "20 100 50 14 14", "100 100 50 14 14"},
	} {
		var history History
		for _, step := range runs {
			var points, earned int
			var before, after string
			options := named
			fmt.Sscan(step, &options.Maximum, &points, &earned, &before, &after)

			class := folders("ann")
			book := mustParse(t, "id,lab\nann,"+before, options, class)
			register, _ := NewRegister(Class{Uploads: class.Uploads, Book: book, History: history, Points: points}, nil)
			plan := register.Plan(map[string]Grade{"ann": {Points: earned, Of: points}}, Permissions{}, time.Time{})
			if history = plan.History; string(plan.File) != "id,lab\nann,"+after {
				t.Errorf("%s: the run %q gives %q", name, step, plan.File)
			}
		}
	}
}

// A spreadsheet has dropped the zeros from the second download, and the 11 in it is the teacher's.
func TestRoundedScoreOfAPersonStays(t *testing.T) {
	var history History
	for _, cells := range []string{",15.00", "11,15"} {
		file := "Identifier,Name,Status,Grade,Maximum\nParticipant 101,Ann,," + cells
		plan := run{history: history}.fill(t, file, Options{}, roster(export.Moodle, upload("101")), points{"101": 75})
		if history = plan.History; cells == "11,15" && len(plan.Outcome.Kept) != 1 {
			t.Errorf("got %+v", plan.Outcome)
		}
	}
}

// Moodle is set to show whole points, so it shows 2.5 as 3.
func TestMoodleShowsFewerDecimals(t *testing.T) {
	var history History
	for _, step := range []struct {
		shown  string
		earned int
		want   string
	}{{"", 50, "2.5"}, {"3", 50, ""}, {"3", 60, "3"}, {"3", 68, "3.4"}, {"4", 100, ""}} {
		const header = "Identifier,Name,Status,Grade,Maximum\n"
		row := func(cell string) string { return "Participant 101,Ann,," + cell + ",5\n" }

		class := roster(export.Moodle, upload("101"))
		plan := run{history: history}.fill(t, header+row(step.shown), Options{}, class, points{"101": step.earned})
		filled := plan.File
		history = plan.History

		want := header
		if step.want != "" {
			want += row(step.want)
		}
		if string(filled) != want {
			t.Errorf("%+v: got %q", step, filled)
		}
	}
}

// listOf returns the lists of changed and kept cells that have a name, or "none".
func listOf(o *Outcome, name string) string {
	found := ""
	for title, list := range map[string][]Remark{
		"raised": o.Raised, "lowered": o.Lowered, "notLowered": o.NotLowered,
		"replaced": o.Replaced, "kept": o.Kept,
	} {
		if slices.ContainsFunc(list, func(r Remark) bool { return r.Name == name }) {
			found += title
		}
	}
	if found == "" {
		return "none"
	}
	return found
}

func TestHistoryOfAnotherAssignment(t *testing.T) {
	canvas := func(heading string, ids ...string) *Book {
		file := "Student,ID," + heading + "\nPoints Possible,,10\n"
		for _, id := range ids {
			file += "Ann," + id + ",\n"
		}
		return mustParse(t, file, Options{}, roster(export.Canvas, upload(ids[0]), upload(ids[1])))
	}
	grades := points{"1": 50, "2": 60}.grades()
	history := run{}.plan(t, canvas("Lab (7)", "1", "2", "3"), folders("1", "2"), grades).History

	for name, test := range map[string]struct {
		book *Book
		want string // in the error
	}{
		"renamed":            {book: canvas("Kafka (7)", "1", "2", "3")},
		"students changed":   {book: canvas("Lab (7)", "2", "4", "5", "6")},
		"another assignment": {book: canvas("Lab (8)", "1", "2", "3"), want: `another assignment than "Lab (8)"`},
		"another section":    {book: canvas("Lab (7)", "4", "5"), want: "other students"},
	} {
		err := test.book.CheckHistory(history)
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %q", name, err, test.want)
		}
	}
}

func TestWhoseRow(t *testing.T) {
	for name, test := range map[string]struct {
		uploads   string // the first earns 1 point, the second 2, and so on
		rows      string // with their cells afterwards
		unmatched int
	}{
		"a part of an id": {uploads: "kim2_b bob", rows: "kim2, bob,2", unmatched: 1},
		"capital letters": {uploads: "AnnLee", rows: "annLEE,1"},
		"two rows":        {uploads: "ann bob", rows: "ann, ann, bob,2", unmatched: 1},
		"two uploads":     {uploads: "hw-ann hw-bob hw-cem cem", rows: "ann,1 bob,2 cem,", unmatched: 2},
		"the whole name":  {uploads: "a-kim a-lee", rows: "kim, lee, a-kim,1 a-lee,2"},
		"underscores":     {uploads: "hw_1_ann hw_1_bob", rows: "ann,1 bob,2"},

		"a login like the prefix":   {uploads: "kafka-leader-ann kafka-leader-bob", rows: "ann,1 leader-ann, bob,2"},
		"both hand in":              {uploads: "kafka-leader-ann kafka-leader-leader-ann", rows: "ann,1 leader-ann,2"},
		"logins with one beginning": {uploads: "hw-s-1 hw-s-2 hw-s-3", rows: "s-1,1 s-2,2 s-3,3 1,"},
		"no second try":             {uploads: "k-l-ann k-l-bob k-l-cem", rows: "ann,1 bob,2 l-cem,", unmatched: 1},
	} {
		earned := points{}
		for i, name := range strings.Fields(test.uploads) {
			earned[name] = i + 1
		}
		want := strings.ReplaceAll("id,lab "+test.rows, " ", "\n")
		file := regexp.MustCompile(`,\d`).ReplaceAllString(want, ",")

		got, outcome := fill(t, file, named, folders(strings.Fields(test.uploads)...), earned)
		if got != want || len(outcome.Unmatched) != test.unmatched {
			t.Errorf("%s: got %q and %+v", name, got, outcome.Unmatched)
		}
	}
}

func fromMoodle(name, number string) export.Upload {
	return export.Upload{Name: name, Students: []export.Student{{Name: name, ID: number}}}
}

// The number of a team is never taken for that of a participant, whatever else fails.
func TestMoodleTeams(t *testing.T) {
	const file = "ID,Name,Status,Gruppe,Bewertung,Bestwertung\n" +
		"Teilnehmer/in1,Ann,,R&D_1,A,10.00\nTeilnehmer/in2,Bob,,R&D_1,A,10.00\nTeilnehmer/in3,Cem,,Ann,B,10.00\n" +
		"Teilnehmer/in4,Dora,,x/y,C,10.00\nTeilnehmer/in5,Eve,,xy,C,10.00\n"
	class := roster(export.Moodle,
		fromMoodle("Ramp;D 1", "3"), fromMoodle("Ann", "1"), fromMoodle("xy", "4"), fromMoodle("Gone", "2"))

	empty := strings.NewReplacer(",A,", ",,", ",B,", ",,", ",C,", ",,").Replace(file)
	got, outcome := fill(t, empty, Options{}, class, points{"Ramp;D 1": 10, "Ann": 20, "xy": 30, "Gone": 40})
	matched, _, _ := strings.Cut(file, "Teilnehmer/in4")
	want := strings.NewReplacer(",A,", ",1,", ",B,", ",2,").Replace(matched)
	if got != want || len(outcome.Unmatched) != 2 {
		t.Errorf("got %q and %+v", got, outcome.Unmatched)
	}
}

// A comment has the score of its row, also if the teacher has given an old one back.
func TestMoodleCommentsAndLocks(t *testing.T) {
	const file = "ID,Name,Status,Grade,Maximum,Can be changed,Submitted,Graded,Comments\n" +
		"Participant 1,Ann,,,100.00,Yes,-,-,\n"
	const locked = "Participant 2,Bob,,,100.00,No,-,-,\n"

	var history History
	regrade := func(file string, points int, lower bool) (string, *Outcome) {
		class := roster(export.Moodle, fromMoodle("Ann", "1"), fromMoodle("Bob", "2"))
		grade := Grade{Points: points, Of: 100, Comment: "Use <, not <=."}
		r := run{history: history, allowed: Permissions{Lower: lower}}
		book := mustParse(t, file+locked, Options{}, class)
		plan := r.plan(t, book, class, map[string]Grade{"Ann": grade, "Bob": grade})
		history = plan.History
		return string(plan.File), plan.Outcome
	}

	first, _ := regrade(file, 90, false)
	second, _ := regrade(first, 70, true)
	third, outcome := regrade(strings.Replace(second, ",70,", ",90,", 1), 70, false)

	// Only the comment changes, so the grade is left empty.
	want := strings.Replace(file, ",,100.00,Yes,-,-,",
		`,,100.00,Yes,-,-,"Your score is 90 of 100 points. Your instructor has set or kept it. `+
			`Use &lt;, not &lt;=."`, 1)
	if third != want || len(outcome.NotLowered) != 1 || !strings.Contains(outcome.Kept[0].Detail, "locked") {
		t.Errorf("got %q and %+v", third, outcome)
	}
}

// The state of most uploads is the usual one, in any language, unless it is known to be a draft.
func TestMoodleStatus(t *testing.T) {
	for statuses, want := range map[string]string{
		"Lähetetty -  -|Lähetetty - 2 päivää myöhässä -  -|Luonnos -  -": "|2 päivää myöhässä|Luonnos",
		"Draft -  -|Draft - Graded -  -|Submitted - Graded -  -":         "Draft|Draft|",
	} {
		file, class := "ID,Nimi,Tila,Arvosana,Maksimi\n", roster(export.Moodle)
		for i, status := range strings.Split(statuses, "|") {
			file += fmt.Sprintf("Osallistuja %d,S%[1]d,%s,,10.00\n", i, status)
			class.Uploads = append(class.Uploads, fromMoodle(fmt.Sprint("S", i), fmt.Sprint(i)))
		}

		var got []string
		for _, u := range class.Uploads {
			got = append(got, mustParse(t, file, Options{}, class).Complete(u).Status)
		}
		if strings.Join(got, "|") != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

// The worksheet was downloaded before Cem handed in, and the export has only his work.
func TestLateWorkDoesNotSetTheUsualStatus(t *testing.T) {
	const file = "ID,Name,Status,Grade,Maximum\n" +
		"Participant 1,Ann,Submitted for grading -  -,,10.00\n" +
		"Participant 2,Bob,Submitted for grading -  -,,10.00\n" +
		"Participant 3,Cem,No submission -  -,,10.00\n"
	ann, bob, cem := fromMoodle("Ann", "1"), fromMoodle("Bob", "2"), fromMoodle("Cem", "3")

	book, err := parse([]byte(file), Options{}, roster(export.Moodle, cem), Earlier{Absent: []export.Upload{ann, bob}})
	if err != nil {
		t.Fatal(err)
	}
	punctual, late := book.Complete(ann).Status, book.Complete(cem).Status
	if punctual != "" || late != "No submission" {
		t.Errorf("Ann has the status %q, and Cem %q", punctual, late)
	}
}

func TestWhetherWorkMayBeLate(t *testing.T) {
	class := roster(export.Moodle, fromMoodle("Ann", "1"))

	for status, want := range map[string]bool{
		"Submitted for grading - 2 days late":                      true,
		"Submitted for grading - Extension granted until: 3 May":   false,
		"Draft (not submitted) - Assignment is overdue by: 2 days": false,
		"Lähetetty - 2 päivää myöhässä":                            true,
		"Luonnos":                                                  false,
	} {
		file := "ID,Name,Status,Grade,Maximum\nParticipant 1,Ann," + status + " -  -,,10.00\n"
		if u := mustParse(t, file, Options{}, class).Complete(class.Uploads[0]); (u.Late || u.MayBeLate) != want {
			t.Errorf("%s: got %+v", status, u)
		}
	}
}

func TestCanvasTeamsAndAnonymousWork(t *testing.T) {
	const file = "Student,ID,Lab (1)\nPoints Possible,,100\n\"Lee, Ann\",1,\n\"Müller, Zoë\",2,\n\"Ray, Bob\",3,\n"
	from := func(s export.Student) export.Upload { return export.Upload{Name: s.ID, Students: []export.Student{s}} }
	class := roster(export.Canvas, from(export.Student{Name: "group1", ID: "1"}),
		from(export.Student{Name: "mllerzo", ID: "2"}), from(export.Student{ID: "anon_x7Fq2", Anonymous: true}))

	_, o := fill(t, file, Options{}, class, points{"1": 50, "2": 60})
	diff := cmp.Diff([]Remark{{Name: "1", Detail: "has the id of Lee, Ann (1)", Upload: "1"}}, o.Teams)
	if diff != "" || o.Filled != 2 || !strings.Contains(o.Unmatched[0].Detail, "anonymous") {
		t.Errorf("got %+v", o)
	}
}

func TestErrors(t *testing.T) {
	const worksheet = "Identifier,Full name,ID number,Status,Grade,Maximum\nParticipant 101,Ann,101,,,10.00\n"
	canvas, moodle := roster(export.Canvas, upload("101")), roster(export.Moodle, upload("101"))
	withScale := strings.Replace(worksheet, "10.00", "Fail Pass", 1)
	noMaximum := Options{ID: "id", Grade: "lab"}
	blackboard := Options{ID: "id", Grade: "HW [Total Pts: 25 Score]", Maximum: 100}

	for _, test := range []struct {
		file    string
		options Options
		class   export.Roster
		want    string
	}{
		{"id,points\nann,1\n", named, canvas, "--grade 'COLUMN':\n  id\n  points"},
		{"id,lab,id\n1,1,2", named, canvas, `does not have one column "id"`},
		{"id,lab\n101,\nann,1,2\n", named, canvas, "line 3 has 3 cells"},
		{"id,lab\n\"ann,1\n", named, canvas, "extraneous or missing"},
		{"id,lab\n", Options{ID: "id", Grade: "id"}, canvas, "has the ids"},
		{"i\x00d\x00,\x00", named, canvas, `save it as "CSV UTF-8"`},
		{"id,name,lab\n101,\xc8\xe2\xe0\xed,\n", named, canvas, "not text in UTF-8"},
		{"PK\x03\x04,a", named, canvas, "it is a workbook"},
		{"\xd0\xcf\x11\xe0,a", named, canvas, "it is a workbook"},
		{"", named, canvas, "not a CSV file"},
		{"ID,lab\n1,\n", Options{}, canvas, "--id 'COLUMN'"},
		{"Student,ID,A (1),B (2)\nPoints Possible,,1,1\n", Options{}, canvas, "--grade 'COLUMN'"},
		{"Student,ID,SIS,A (1)\nPoints Possible,,,5\nBob,7,101,\n", Options{ID: "SIS"}, canvas, "leave out --id"},

		{"Student,ID,A (1)\nPoints Possible,,0.00\n", Options{}, canvas, "extra credit, add --max POINTS"},
		{"Student,ID,A (1)\nPoints Possible,,10.00\n", Options{Maximum: 5}, canvas, "both 5 and 10"},
		{"Student,ID,A (1)\nPoints Possible,,x\n", Options{Grade: "A", Maximum: 5}, canvas, `is "x": give`},
		{"id,lab,Max Points\n101,,0\n", named, canvas, `is "0": give the assignment points`},
		{strings.Replace(worksheet, "10.00", "0.00", 1), Options{Maximum: 5}, moodle, `is "0.00": give`},
		{"id,lab,points_available\n101,,10\n", noMaximum, canvas, "add --max POINTS"},
		{"id,lab,Max Points\n101,,10\n102,,20\n", noMaximum, canvas, "both 10 and 20"},
		{"id,lab,Max Points\n101,,10\n", named, canvas, "both 100 and 10"},
		{"id,lab,Max Points\n101,,\"1,000\"\n", noMaximum, canvas, "can mean 1 or 1000: say which with --max"},
		{"id,HW [Total Pts: 25 Score]\n101,\n", blackboard, canvas, "both 100 and 25"},
		{"id,lab\n101,\n102,incomplete\n", named, canvas, "graded in points"},
		{"id,lab\n101,gut\n102,EX\n103,schlecht\n", named, canvas, "graded in points"},

		{"id,lab\n7,\n", named, canvas, "no submission has a row"},
		{"id,lab\n", named, canvas, "no submission has a row"},
		{"id,lab\n7,\n", named, folders("007"), "may have dropped its zeros"},
		{"id,lab\nlee,\n", named, folders("kafka-ann-lee"), "no submission has a row"},
		{"id,lab\n1,\n2,\n", named, folders("team-1", "team-2"), "no submission has a row"},
		{"id,lab\na,\nb,\nl-a,\nl-b,\n", named, folders("k-l-a", "k-l-b"), "with its id alone"},

		{"id,lab\n101,\n", named, moodle, "Download grading worksheet"},
		{worksheet, Options{ID: "ID number"}, moodle, "leave out --id"},
		{strings.Replace(worksheet, "Ann", "Bob", 1), Options{}, moodle, "has another name"},
		{strings.Replace(worksheet, "Ann", "? ?", 1), Options{}, moodle, "may have lost its letters"},
		{worksheet + "Participant 7,Bob,,,,10.00\nAverage\n", Options{}, moodle, "line 4 (Average) is no participant"},
		{withScale, Options{Grade: "Grade", Maximum: 9}, moodle, "on a scale"},
	} {
		_, err := parse([]byte(test.file), test.options, test.class, Earlier{})
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%q: got %v, want %q", test.file, err, test.want)
		}
	}
}

// A lone clone shares its prefix with nobody, so it needs another name. A platform's upload must keep its own.
func TestOnlyFoldersAreToldToRename(t *testing.T) {
	const file, advice = "id,lab\nbo,\n", "name it with the id alone"

	_, err := parse([]byte(file), named, folders("kafka-bo"), Earlier{})
	if !strings.Contains(fmt.Sprint(err), advice) {
		t.Errorf("a lone clone: got %v", err)
	}
	if _, err := parse([]byte(file), named, folders("bo"), Earlier{}); err != nil {
		t.Errorf("after following the advice: %v", err)
	}

	for name, format := range formats {
		if format.platform == export.Folders {
			continue
		}
		empty := strings.Replace(format.file, "@", "", 1)
		_, err := parse([]byte(empty), format.options, roster(format.platform, upload("999")), Earlier{})
		if got := fmt.Sprint(err); !strings.Contains(got, "no submission has a row") || strings.Contains(got, advice) {
			t.Errorf("%s: got %v", name, err)
		}
	}
}

// Filling in changes no cell but Muster's own in the rows of the upload. Only the files of Moodle and Canvas
// lose rows, and only that of Canvas loses columns.
func FuzzFill(f *testing.F) {
	for _, format := range formats {
		o := format.options
		f.Add(format.file, string(format.platform), o.ID, o.Grade, uint8(o.Maximum))
	}
	for _, layout := range canvasLayouts {
		f.Add(asExported(layout), string(export.Canvas), "", "Lab", uint8(0))
	}
	f.Add("a,b,c,d,e,f,g\nPart 101,Ann,,1.0,-,-,\nPart 7,Bob,,1.0,-,-", string(export.Moodle), "", "", uint8(0))

	f.Fuzz(func(t *testing.T, file, platform, id, column string, maximum uint8) {
		o := Options{ID: id, Grade: column, Maximum: float64(maximum)}
		class := roster(export.Platform(platform), upload("101"))
		book, err := parse([]byte(file), o, class, Earlier{})
		if err != nil {
			return
		}

		grades := map[string]Grade{"101": {Points: 85, Of: 100, Comment: `a, "b"; c: d`}}
		plan := run{allowed: Permissions{Overwrite: true}}.plan(t, book, class, grades)
		filled, outcome := plan.File, plan.Outcome
		separator := book.separator
		if book.omitsRows() && (book.worksheet != nil || separator != ';') {
			separator = ','
		}
		after := &table{content: strings.TrimPrefix(string(filled), "\ufeff"), separator: separator}
		records, err := after.records()
		if err != nil {
			t.Fatalf("got %q, %v", filled, err)
		}

		// Apart from the score, the comment and what Moodle cannot read, each row of the file is a row of the download.
		omitted := book.omittedColumns()
		written := []int{book.grade}
		if w := book.worksheet; w != nil {
			written = append(written, w.comment)
			for column := w.submitted + 1; column <= w.graded; column++ {
				written = append(written, column)
			}
		}
		isCopy := func(got, row []cell) bool {
			for column, c := range row {
				if slices.Contains(omitted, column) || len(got) == 0 {
					continue
				}
				if got[0].text != c.text && !slices.Contains(written, column) {
					return false
				}
				got = got[1:]
			}
			return true
		}

		for _, got := range records[len(records)-min(len(records), outcome.Changed):] {
			if !slices.ContainsFunc(book.rows, func(row []cell) bool { return isCopy(got, row) }) {
				t.Errorf("a row has changed: %q", filled)
			}
		}
		if outcome.Changed > len(book.claims) {
			t.Errorf("%d rows have changed: %q", outcome.Changed, filled)
		}
	})
}

// A platform would not import a column that was added by hand.
func TestOnlyARosterIsToldToAddAColumn(t *testing.T) {
	for file, want := range map[string]bool{
		"identifier,id,name\nAnn Lee,ann,\n":     true,
		"identifier,login,name\nAnn Lee,ann,\n":  false, // The column of ids is the one that is missing.
		"Student,id,A (1)\nPoints Possible,,5\n": false,
		"Name,id,A,A - Max Points\nAnn,ann,,5\n": false,
	} {
		_, err := parse([]byte(file), named, folders("ann"), Earlier{})
		if err == nil || strings.Contains(err.Error(), "add an empty column") != want {
			t.Errorf("%q: got %v", file, err)
		}
	}
}

func TestRowWithoutNameAndID(t *testing.T) {
	const file = "identifier,id,name,lab\r\n\"Ann\nLee\",ann,,\r\n\r\nCy Orr,,,\r\n,,,\r\n"
	_, outcome := fill(t, file, named, folders("ann"), nil)
	want := []Remark{{Name: "line 5 (Cy Orr)", Detail: "the row has no id"}}
	if diff := cmp.Diff(want, outcome.Missing); diff != "" {
		t.Error(diff)
	}
}
