package gradebook

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/class/export"
)

// rowsOfAnn turns "add,5;set,1" into rows of adjustments.
func rowsOfAnn(actions string) string {
	var rows strings.Builder
	for action := range strings.FieldsFuncSeq(actions, func(r rune) bool { return r == ';' }) {
		rows.WriteString("ann," + action + "\n")
	}
	return rows.String()
}

func TestAdjustedScore(t *testing.T) {
	eighty, notGraded := Grade{Points: 80, Of: 100}, Grade{}

	for _, test := range []struct {
		grade         Grade
		actions, want string
	}{
		{eighty, "deduct,20%", "64"},
		{eighty, "deduct,5;deduct,20%", "60"},
		{eighty, "deduct,20%;deduct,5", "59"},
		{eighty, `add,"2,5";add,.25`, "82.75"},
		{eighty, "add,50%", "120"},
		{eighty, "deduct,100;add,5", "5"},
		{eighty, "deduct,33.33%", "53.34"},
		{eighty, "set,10;add,1", "11"},
		{eighty, "withhold,;set,10", ""},
		{notGraded, "add,5", ""},
		{notGraded, "add,5;set,70;deduct,10%", "63"},
	} {
		plan := run{rows: rowsOfAnn(test.actions)}.plan(t, nil, folders("ann"), map[string]Grade{"ann": test.grade})
		if got := plan.StandingOf("ann").Cell; got != test.want {
			t.Errorf("%+v: got %q", test, got)
		}
	}
}

// Moodle would skip a score above the maximum.
func TestStepsOnTheScaleOfMoodle(t *testing.T) {
	class := roster(export.Moodle, fromMoodle("Ann", "1"))
	book := mustParse(t, "ID,Name,Status,Grade,Maximum\nParticipant 1,Ann,,,25.00\n", Options{}, class)
	r := run{rows: "1,deduct,10%,one day late\nParticipant 1,add,8,\n"}

	const want = "The program earns 20 of 25 points.|Minus 10%, which makes 18. Reason: one day late.|" +
		"Plus 8, which makes 26.|The gradebook takes no score above its maximum.|The result is 25 of 25 points."
	got := r.plan(t, book, class, points{"Ann": 80}.grades()).StandingOf("Ann")
	if strings.Join(got.Steps, "|") != want || got.Words != "Your score is 25 of 25 points." {
		t.Errorf("got %+v", got)
	}
}

// Each run has Ann's cell in the download, what she earns, her cell after the import, and her adjustments.
func TestAdjustmentsInRegrades(t *testing.T) {
	const first, imported = "- 80 80", "80 80 64 deduct,20%"

	for name, runs := range map[string][]string{
		"it needs no --lower":             {first, imported, imported, "64 80 64 deduct,20%"},
		"it survives a correction":        {first, imported, "64 100 80 deduct,20%"},
		"it does not allow later losses":  {first, imported, "64 50 64 deduct,20%"},
		"it is changed":                   {first, imported, "64 80 40 deduct,50%"},
		"it is taken back":                {first, "80 80 90 add,10", "90 80 80"},
		"it replaces an automatic 0":      {"0.00 80 0.00", "0.00 80 80 add,0", "0.00 90 90 add,0"},
		"it replaces that 0 only once":    {"0 80 80 add,0", "80 80 80 add,0", "0 80 0 add,0"},
		"it spares a later decision":      {first, imported, "70 100 70 deduct,20%"},
		"a new reason replaces nothing":   {first, imported, "70 80 70 deduct,20%,late"},
		"a removed row replaces nothing":  {"- 80 90 add,5;add,5,again", "90 80 90 add,5;add,5,again", "9 80 9 add,5"},
		"a bonus spares a later decision": {first, imported, "70 80 70 deduct,20%;add,1"},
		"it moves a kept score":           {first, "80 50 80", "80 50 85 add,5", "85 50 75 deduct,5", "75 50 80"},
		"withholding lowers nothing":      {first, "80 50 80 withhold,", "80 50 80"},
		"it is written before a 0":        {"- - - add,0", "0 - 0 add,0", "0 80 80 add,0"},
		"a bonus forgives no copying":     {first, "80 80 80", "0 80 0 add,1"},
		"the 0 does not come back":        {"0 80 64 deduct,20%", "64 80 80", "80 80 0 set,0"},
		"nor does it after a set":         {"0 - 50 set,50", "50 - 0 set,0", "0 80 80"},
		"nor while it is withheld":        {"0 80 64 deduct,20%", "64 80 64 withhold,", "- 80 - withhold,", "- 80 80"},
		"nor over a score that is kept":   {"0 80 64 deduct,20%", "64 - 80"},
		"it does without a program":       {"0 - 50 set,50", "50 - 0", "0 80 0"},
		"it stays without an import":      {"0 80 64 deduct,20%", "0 80 0", "0 80 0"},
		"a set hides a mistaken run":      {"- 50 60 set,60", "60 100 60 set,60", "60 50 60 set,60", "60 50 50"},
		"so it does before its import":    {"- 50 60 set,60", "- 100 60 set,60", "60 50 50"},
		"and in the run that adds it":     {"- 50 50", "50 100 60 set,60", "60 50 50"},
		"so does a score of 0":            {"- 5 0 deduct,30", "0 25 0 deduct,30", "0 5 5"},
		"so does a withheld cell":         {first, "80 100 100", "- 80 - withhold,", "- 80 80"},
		"a person's score comes back":     {"15 5 18 set,18", "18 5 19 set,19", "19 5 15 add,2", "15 90 15"},
		"a second set is taken back":      {"- 5 8 set,8", "2 5 2 set,8", "2 5 8 set,8;set,8,again", "8 5 2 set,8"},
		"it sets a score once":            {"15 5 18 set,18", "18 5 18 set,18", "15 5 15 set,18"},
		"it sets after withholding":       {"15 5 15 set,18;withhold,", "15 5 18 set,18"},
		"it is undone without a program":  {first, imported, "64 - 80"},
		"it spares an excused cell":       {"EX 80 EX set,50"},
		"it fills a cleared cell":         {first, "80 80 80", "- 80 -", "- 80 - add,0", "- 80 80 set,80"},
		"it is added with a stale file":   {first, "- 80 64 deduct,20%", imported},
		"it waits for a score":            {"0 - 0 deduct,20%", "0 80 64 deduct,20%"},
		"it sets work that is not graded": {"- - 50 set,50", "50 100 50 set,50"},
		"it withholds":                    {"- 80 - withhold,", first},
		"withholding replaces nothing":    {first, "9 80 9 withhold,", "9 80 9"},
		"a withheld cell is filled again": {first, "80 80 80", "- 80 - withhold,", "- 80 80"},
		"a deleted score is not imported": {"- - 50 set,50", "- - -"},
		"a verdict on a withheld score":   {"- 80 - withhold,", "0 80 0", "0 80 0 add,1"},
		"a cleared 0 is no decision":      {"0 - 0", "- - -", first},
		"an old download disowns nothing": {first, "80 80 80", "- 80 -", "- 80 -", imported},
		"nor does one with an old score":  {first, imported, "64 80 64 deduct,20%", "80 80 80 deduct,20%", "64 80 80"},
		"a person has been quicker":       {first, "80 80 80", "64 80 64", "64 80 64 deduct,20%", "64 90 64"},
		"it withholds a later score":      {first, "80 100 80 withhold,"},
	} {
		var history History
		for i, step := range runs {
			words := append(strings.Fields(step), "")
			earned := points{}
			if n, err := strconv.Atoi(words[1]); err == nil {
				earned["ann"] = n
			}

			// Each download has new bytes.
			file := func(cell string) string { return fmt.Sprintf("id,lab,quiz\nann,%s,%d", cell, i) }
			r := run{history: history, rows: rowsOfAnn(words[3])}
			plan := r.fill(t, file(words[0]), named, folders("ann"), earned)
			if history = plan.History; string(plan.File) != file(words[2]) {
				t.Errorf("%s: the run %q gives %q", name, step, plan.File)
			}
		}
	}
}

// A person has replaced Ann's set. The maximum grows, and the amount is converted only in the run after that.
func TestConvertedSetIsNoNewOne(t *testing.T) {
	var history History
	for _, step := range []struct {
		maximum             float64
		cell, actions, want string
	}{
		{20, "", "set,12", "12"},
		{20, "17", "set,12", "17"},
		{100, "85", "set,12", "85"},
		{100, "85", "set,60", "85"},
		{100, "85", "set,61", "61"},
	} {
		options := Options{ID: "id", Grade: "lab", Maximum: step.maximum}
		r := run{history: history, rows: rowsOfAnn(step.actions)}
		plan := r.fill(t, "id,lab\nann,"+step.cell, options, folders("ann"), nil)
		if history = plan.History; string(plan.File) != "id,lab\nann,"+step.want {
			t.Fatalf("%+v gives %q", step, plan.File)
		}
	}
}

func TestWhomAnAdjustmentNames(t *testing.T) {
	const file = "Student,ID,SIS User ID,SIS Login ID,Lab (1)\nPoints Possible,,,,100\n" +
		"\"Lee, Ann\",1,70,alee,\n\"Lee, Ann\",2,1,ann@example.edu,\n\"Roy, Renée\",3,,,\n\"Doe, Dora\",4,,,\n"
	class := roster(export.Canvas, upload("1"), upload("2"), upload("3"))
	class.Uploads[2].Name = "royrene_3"

	for typed, want := range map[string]string{
		"2":               "Lee, Ann (2)",
		"ALEE":            "Lee, Ann (1)",
		"Ann@Example.edu": "Lee, Ann (2)",
		"rene\u0301e roy": "Roy, Renée (3)",
		"royrene_3":       "Roy, Renée (3)",
		"\"Doe, Dora\"":   "Doe, Dora (4)",
		"Doe, Dora":       "Doe, Dora (4)",
		"Lee, Ann (2)":    "Lee, Ann (2)",
		`"Lee, Ann (1)"`:  "Lee, Ann (1)",
		"Ann Lee":         `line 2: "Ann Lee" can be "Lee, Ann (1)" or "Lee, Ann (2)"`,
		"1":               `line 2: "1" can be "Lee, Ann (1)" or "Lee, Ann (2)"`,
		"Dora":            `line 2: no student has the id or name "Dora"`,
		"":                `line 2: no student has the id or name ""`,
		"Points Possible": "line 2: no student",
	} {
		if got := whoIsNamed(t, run{rows: typed + ",set,5,\n"}, file, class); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s", typed, got)
		}
	}
}

// whoIsNamed returns the students who have an adjustment in a run, or else its error.
func whoIsNamed(t *testing.T, r run, file string, class export.Roster) string {
	register, err := r.register(mustParse(t, file, Options{}, class), class)
	if err != nil {
		return err.Error()
	}

	var names []string
	for _, remark := range register.Plan(nil, Permissions{}, time.Time{}).Adjusted() {
		names = append(names, remark.Name)
	}
	return strings.Join(names, " and ")
}

// The team called 2 has the number 3.
func TestNameOfATeamAndAParticipant(t *testing.T) {
	const file = "ID,Name,Status,Group,Grade,Maximum\n" +
		"Participant 1,Ann,,2,,100.00\nParticipant 2,Bob,,Cem,,100.00\nParticipant 3,Cem,,2,,100.00\n"
	const team = "Ann (Participant 1) and Cem (Participant 3)"
	class := roster(export.Moodle, fromMoodle("2", "3"), fromMoodle("Cem", "4"))
	class.Uploads[0].Name, class.Uploads[1].Name = "2_3", "Cem_4"

	for typed, want := range map[string]string{
		"2":                            `line 2: "2" can be "Bob (Participant 2)" or "2_3": write one of these`,
		"Cem":                          `line 2: "Cem" can be "Cem (Participant 3)" or "Bob (Participant 2)"`,
		"2_3":                          team,
		"Ann; Cem":                     team,
		"Participant 1; Participant 3": team,
		"Bob (Participant 2)":          "Bob (Participant 2)",
		"3":                            "Cem (Participant 3)",
	} {
		if got := whoIsNamed(t, run{rows: typed + ",deduct,5,\n"}, file, class); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s", typed, got)
		}
	}

	// Without the worksheet, 3 has named the team.
	r := run{rows: "3,deduct,10%,\n"}
	r.history = r.plan(t, nil, class, nil).History
	if got := whoIsNamed(t, r, file, class); !strings.Contains(got, `can be "Cem (Participant 3)" or "2_3"`) {
		t.Errorf("after a run without the worksheet, got %s", got)
	}
}

// Two uploads claim Cem's row, so only an adjustment can fill it.
func TestStrayUploadHidesNoID(t *testing.T) {
	class := folders("hw-ann", "hw-bob", "hw-cem", "cem")
	for i := range class.Uploads {
		class.Uploads[i].Students[0].Name = ""
	}

	plan := run{rows: "cem,set,7,\n"}.fill(t, "id,lab\nann,\nbob,\ncem,\n", named, class, nil)
	if got := string(plan.File); got != "id,lab\nann,\nbob,\ncem,7\n" {
		t.Errorf("got %q", got)
	}
}

func TestStudentsWhoLeaveOrChangeTheirName(t *testing.T) {
	const before = "Student,ID,Lab (1)\nPoints Possible,,100\nAnn Lee,1,\nBob Ray,2,\nCem Kim,3,\n"
	const after = "Student,ID,Lab (1)\nPoints Possible,,100\nAnn Fox,1,\nCem Kim,3,\n"

	r := run{rows: "Ann Lee,deduct,5,\nBob Ray,add,5,\n"}
	r.history = r.fill(t, before, Options{}, roster(export.Canvas, upload("1"), upload("2")), nil).History

	want := []Remark{
		{Name: "Ann Fox (1)", Upload: "1", Detail: "The program earns 50 of 100 points. Minus 5, which makes 45. " +
			"The result is 45 of 100 points."},
		{Name: "Bob Ray", Detail: "Line 3 changes no score, since this student has left."},
	}
	for range 2 {
		plan := r.fill(t, after, Options{}, roster(export.Canvas, upload("1")), points{"1": 50})
		if r.history = plan.History; !cmp.Equal(plan.Adjusted(), want) {
			t.Errorf("got %v", plan.Adjusted())
		}
	}
}

func TestAdjustmentsInATeam(t *testing.T) {
	const file = "ID,Name,Status,Group,Grade,Maximum\n" +
		"Participant 1,Ann,,Red,,100.00\nParticipant 2,Bob,,Red,,100.00\nParticipant 3,Cem,,Blue,,100.00\n"
	class := roster(export.Moodle, fromMoodle("Red", "3"), fromMoodle("Blue", "4"))
	r := run{rows: "Red,deduct,10,late\nBob,add,5,was in hospital\n"}

	plan := r.fill(t, file, Options{}, class, points{"Red": 50, "Blue": 50})
	want := strings.NewReplacer("nn,,Red,", "nn,,Red,40", "ob,,Red,", "ob,,Red,45", "Blue,", "Blue,50").Replace(file)
	if string(plan.File) != want {
		t.Errorf("got %q", plan.File)
	}
	if page := fmt.Sprint(plan.StandingOf("Red")); strings.Contains(page, "hospital") {
		t.Errorf("the team reads %s", page)
	}

	r.rows = "Bob,withhold,,copied\n"
	got := r.fill(t, file, Options{}, class, points{"Red": 50}).StandingOf("Red")
	if !got.HasWithheld || got.IsWithheld || got.Words != "Your instructor has withheld your team's results." {
		t.Errorf("with a withheld member, got %+v", got)
	}
}

func TestRowsThatDoNotFitTheClass(t *testing.T) {
	const file = "Student,ID,Lab (1)\nPoints Possible,,20\nBob Ray,2,\n"
	const repeats = "line 3: it repeats the action and the reason of line 2 for Bob Ray (2): delete one of them."
	class := roster(export.Canvas, upload("2"))

	for rows, want := range map[string]string{
		"2,set,80,\n":                 "line 2: 80 is above the maximum of 20 points",
		"2,set,20,\n":                 "Bob Ray (2)",
		"2,add,30,\n":                 "line 2: 30 is above the maximum of 20 points",
		"2,add,20,\n":                 "Bob Ray (2)",
		"2,deduct,30,\n":              "line 2: 30 is above the maximum of 20 points",
		"2,deduct,20,\n":              "Bob Ray (2)",
		"2,add,30%,\n2,deduct,30%,\n": "Bob Ray (2)",
		"2,deduct,150%,\n":            "line 2: 150% is more than the whole score: deduct at most 100%",
		"2,deduct,100.5 %,\n":         "line 2: 100.5% is more than the whole score",
		"2,deduct,100%,\n":            "Bob Ray (2)",
		"2,add,150%,\n":               "Bob Ray (2)",
		"2,deduct,20%,late\nBob Ray,Deduct,20 %,Late\n":  repeats,
		"2,deduct,20%,late\nBob Ray,deduct,20%,copied\n": "Bob Ray (2)",
		"2,deduct,1,late\nBob Ray,deduct,2,late\n":       repeats,
		"2,deduct,1,late\nBob Ray,add,1,late\n":          "Bob Ray (2)",
		"2,add,4,\nBob Ray,add,5,\n":                     "Bob Ray (2)",
		"2,add,4,\nBob Ray,add,4,\n":                     repeats,
	} {
		if got := whoIsNamed(t, run{rows: rows}, file, class); !strings.HasPrefix(got, want) {
			t.Errorf("%q: got %s", rows, got)
		}
	}
}

func TestBadAdjustments(t *testing.T) {
	const headings = "student,action,amount,reason\n"

	for file, want := range map[string]string{
		"ann,add,5,late\n":                       "line 1: the headings must be student,action,amount,reason",
		headings + "\nann,subtract,5,\n":         `line 3: "subtract" is no action`,
		"ann,add,5,\n" + headings:                "line 1: this row is above the headings",
		headings + "ann,deduct,-5,\n":            `line 2: "-5" is no amount`,
		headings + "ann,deduct,,late\n":          `line 2: "" is no amount`,
		headings + "ann,add,NaN,\n":              `line 2: "NaN" is no amount`,
		headings + "ann,set,\"1,000\",\n":        `line 2: "1,000" has two readings`,
		headings + "ann,set,70%,\n":              "line 2: set takes no percentage",
		headings + "ann,deduct,2,5\n":            "line 2: the comma in 2,5 ends the amount: write 2.5.",
		headings + "Lee, Ann,deduct,2,5%,\n":     "line 2: the comma in 2,5% ends the amount",
		headings + "ann,withhold,5,\n":           "line 2: withhold takes no amount",
		headings + "ann,deduct,2,5,late\n":       "line 2 has 5 cells",
		headings + "ann,add,1,\nbob,add,1,\"a\n": "line 3: extraneous or missing",
	} {
		if _, _, err := ParseAdjustments([]byte(file)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v", file, err)
		}
	}
}

// Ann's bonus is imported and deleted. A copy of a download from before it has a score that Muster has forgotten.
func TestScoreInACopyStaysMusters(t *testing.T) {
	var history History
	for _, step := range []struct {
		cell, rows string
		earned     int
		want       string
	}{
		{cell: "", earned: 50, want: "50"},
		{cell: "50", rows: "add,5", earned: 50, want: "55"},
		{cell: "55", rows: "add,5", earned: 50, want: "55"},
		{cell: "50", earned: 50, want: "50"},
		{cell: "50.0", earned: 60, want: "60"},
	} {
		r := run{history: history, rows: rowsOfAnn(step.rows)}
		plan := r.fill(t, "id,lab\nann,"+step.cell, named, folders("ann"), points{"ann": step.earned})
		if history = plan.History; string(plan.File) != "id,lab\nann,"+step.want {
			t.Fatalf("%+v gives %q", step, plan.File)
		}
	}
}

// A first file gives 50 to each of four students. The keys are their cells in the next download.
func TestWhetherAFileWasImported(t *testing.T) {
	class, earned := folders("a", "b", "c", "d"), points{"a": 50, "b": 50, "c": 50, "d": 50}
	file := func(cells string) string {
		c := strings.Fields(cells)
		return fmt.Sprintf("id,lab\na,%s\nb,%s\nc,%s\nd,%s", c[0], c[1], c[2], c[3])
	}
	first := run{}.fill(t, file("- - - -"), named, class, earned)

	for cells, want := range map[string]string{
		"50 - - -":   "50 50 50 50",
		"51 - - -":   "51 50 50 50",
		"50 50 - -":  "50 50 - -",
		"51 51 51 -": "51 51 51 -",
	} {
		plan := run{history: first.History}.fill(t, file(cells), named, class, earned)
		if string(plan.File) != file(want) || len(plan.Outcome.Skipped) != strings.Count(want, "-") {
			t.Errorf("%s gives %q, and lists %v", cells, plan.File, plan.Outcome.Skipped)
		}
	}
}

func TestRowsWithAnotherSeparator(t *testing.T) {
	const commas, semicolons = "student,action,amount,reason\n", "student;action;amount;reason\n"
	const hasCommas = `has "," between its cells, but the headings have ";": write ";"`

	for file, want := range map[string]string{
		semicolons + "ann,add,4,one slip\n":                   "line 2 " + hasCommas,
		semicolons + "bob;add;1;\n\"Lee, Ann\",add,4,\n":      "line 3 " + hasCommas,
		commas + "ann;add;2,5;one slip\n":                     `line 2 has ";" between its cells`,
		semicolons + "ann;add;4;\"slip:\nread, add, sort\"\n": "<nil>",
		commas + "ann,plus,4,to do: add\n":                    `line 2: "plus" is no action`,
	} {
		if _, _, err := ParseAdjustments([]byte(file)); !strings.HasPrefix(fmt.Sprint(err), want) {
			t.Errorf("%q: got %v", file, err)
		}
	}
}
