package gradebook

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"muster/grader/internal/class/export"
)

// adjusted returns the register of a class, after the given rows of adjustments. book may be nil.
func adjusted(book *Book, class export.Roster, rows string) (*Register, error) {
	scale := Scale{Maximum: 100}
	if book != nil {
		scale = book.scale
	}
	r := NewRegister(class.Uploads, book, nil, scale)

	adjustments, err := ParseAdjustments([]byte("student,action,amount,reason\n" + rows))
	if err == nil {
		err = r.Adjust(adjustments)
	}
	return r, err
}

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
		{eighty, "deduct,200;add,5", "5"},
		{eighty, "deduct,33.33%", "53.34"},
		{eighty, "set,50%", "40"},
		{eighty, "set,10;add,1", "11"},
		{eighty, "withhold,;set,10", ""},
		{notGraded, "add,5", ""},
		{notGraded, "set,50%", ""},
		{notGraded, "add,5;set,70;deduct,10%", "63"},
	} {
		r, err := adjusted(nil, folders("ann"), rowsOfAnn(test.actions))
		if got := r.StandingOf("ann", test.grade).Cell; err != nil || got != test.want {
			t.Errorf("%+v: got %q, %v", test, got, err)
		}
	}
}

// Moodle would skip a score above the maximum.
func TestStepsOnTheScaleOfMoodle(t *testing.T) {
	class := roster(export.Moodle, fromMoodle("Ann", "1"))
	book := mustParse(t, "ID,Name,Status,Grade,Maximum\nParticipant 1,Ann,,,25.00\n", Options{}, class)
	r, err := adjusted(book, class, "1,deduct,10%,one day late\nParticipant 1,add,8,\n")

	const want = "The program earns 20 of 25 points.|Minus 10%, which makes 18. Reason: one day late.|" +
		"Plus 8, which makes 26.|The gradebook takes no score above its maximum.|The result is 25 of 25 points."
	got := r.StandingOf("Ann", Grade{Points: 80, Of: 100})
	if err != nil || strings.Join(got.Steps, "|") != want || got.Words != "Your score is 25 of 25 points." {
		t.Errorf("got %+v, %v", got, err)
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
		"a removed row replaces nothing":  {"- 80 90 add,5;add,5", "90 80 90 add,5;add,5", "9 80 9 add,5"},
		"a second row replaces a cell":    {first, imported, "70 80 65 deduct,20%;add,1"},
		"it spares an excused cell":       {"EX 80 EX set,50"},
		"it fills a cleared cell":         {first, "80 80 80", "- 80 -", "- 80 80 add,0"},
		"it is added with a stale file":   {first, "- 80 64 deduct,20%", imported},
		"it waits for a score":            {"0 - 0 deduct,20%", "0 80 64 deduct,20%"},
		"it sets work that is not graded": {"- - 50 set,50", "50 100 50 set,50"},
		"it withholds":                    {"- 80 - withhold,", first},
		"withholding replaces nothing":    {first, "9 80 9 withhold,", "9 80 9"},
		"a withheld cell is filled again": {first, "80 80 80", "- 80 - withhold,", "- 80 80"},
		"a deleted score is not imported": {"- - 50 set,50", "- - -"},
		"it withholds a later score":      {first, "80 100 80 withhold,"},
	} {
		var history History
		for _, run := range runs {
			words := append(strings.Fields(run), "")
			earned := points{}
			if n, err := strconv.Atoi(words[1]); err == nil {
				earned["ann"] = n
			}

			book := mustParse(t, "id,lab\nann,"+words[0], named, folders("ann"))
			err := book.Recall(history)
			if err == nil {
				_, err = adjusted(book, folders("ann"), rowsOfAnn(words[3]))
			}

			var filled []byte
			filled, _, history = book.Fill(earned.grades())
			if err != nil || string(filled) != "id,lab\nann,"+words[2] {
				t.Errorf("%s: the run %q gives %q, %v", name, run, filled, err)
			}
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
		"Ann Lee":         `line 2: "Ann Lee" can be Lee, Ann (1) or Lee, Ann (2)`,
		"1":               `line 2: "1" can be Lee, Ann (1) or Lee, Ann (2)`,
		"Dora":            `line 2: no student has the id or name "Dora"`,
		"":                `line 2: no student has the id or name ""`,
		"Points Possible": "line 2: no student",
	} {
		r, err := adjusted(mustParse(t, file, Options{}, class), class, typed+",set,5,\n")
		if got := fmt.Sprint(r.Adjusted(nil), err); !strings.Contains(got, want) {
			t.Errorf("%s: got %s", typed, got)
		}
	}
}

func TestAdjustmentsInATeam(t *testing.T) {
	const file = "ID,Name,Status,Group,Grade,Maximum\n" +
		"Participant 1,Ann,,Red,,100.00\nParticipant 2,Bob,,Red,,100.00\nParticipant 3,Cem,,Blue,,100.00\n"
	class := roster(export.Moodle, fromMoodle("Red", "3"), fromMoodle("Blue", "4"))
	book := mustParse(t, file, Options{}, class)
	r, err := adjusted(book, class, "Red,deduct,10,late\nBob,add,5,was in hospital\n")

	earned := points{"Red": 50, "Blue": 50}.grades()
	filled, _, _ := book.Fill(earned)
	want := strings.NewReplacer("nn,,Red,", "nn,,Red,40", "ob,,Red,", "ob,,Red,45", "Blue,", "Blue,50").Replace(file)
	if err != nil || string(filled) != want {
		t.Errorf("got %q, %v", filled, err)
	}
	if page := fmt.Sprint(r.StandingOf("Red", earned["Red"])); strings.Contains(page, "hospital") {
		t.Errorf("the team reads %s", page)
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
		headings + "ann,withhold,5,\n":           "line 2: withhold takes no amount",
		headings + "ann,deduct,2,5,late\n":       "line 2 has 5 cells",
		headings + "ann,add,1,\nbob,add,1,\"a\n": "line 3: extraneous or missing",
	} {
		if _, err := ParseAdjustments([]byte(file)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v", file, err)
		}
	}
}
