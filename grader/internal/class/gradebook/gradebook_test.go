package gradebook

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/class/export"
)

// grade returns some of 100 points for a student, who is named after the first id.
func grade(points int, ids ...string) Grade {
	upload := export.Upload{Name: ids[0], Students: []export.Student{{Name: ids[0], IDs: ids}}}
	return Grade{Upload: upload, Points: points, Of: 100}
}

var named = Options{ID: "id", Grade: "lab"}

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
		file: "\ufeffStudent,ID,SIS User ID,Lab (4711),Final Score (2026)\n,,,Manual Posting,\n" +
			"    Points Possible,,,25.00,(read only)\n\"Doe, \"\"B\"\"\",7,101,,0.0\n\"Lee, Ann\",101,7,@,0.0\n",
		want: "21.25",
	},
	"Canvas in German, with two assignments": {
		platform: export.Canvas,
		options:  Options{Grade: "Lab"},
		file:     "Student;ID;Quiz (1);Lab (2)\r\n    Points Possible;;5,00;1.010,00\r\nLee, Ann;101;;@\r\n",
		want:     "858,5",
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
		file:     "ID,Vollständiger Name,ID-Nummer,Status,Bewertung,Bestwertung\nTeilnehmer/in101,A,12,,@,\"24,00\"\n",
		want:     `"20,4"`,
	},
	"Moodle in Japanese": {
		platform: export.Moodle,
		file:     "ID,フルネーム,ステータス,評点,最大評点\n参加者101,A,,@,3.00\n",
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
	"tabs, and the grade first": {options: named, file: "lab\tid\n\t7\n\n@\t101", want: "85"},
	"no newline at the end":     {options: named, file: "id;name;lab\r\n101;Ann, die Erste;@", want: "85"},
}

func fill(t *testing.T, file string, o Options, from export.Platform, grades ...Grade) (string, *Outcome) {
	t.Helper()
	book, err := parse([]byte(file), o, from)
	if err != nil {
		t.Fatal(err)
	}
	filled, outcome := book.Fill(grades)
	return string(filled), outcome
}

func TestFormats(t *testing.T) {
	for name, test := range formats {
		t.Run(name, func(t *testing.T) {
			at := strings.LastIndex(test.file, "@")
			before, after := test.file[:at], test.file[at+1:]
			want := before + test.want + after

			got, _ := fill(t, before+after, test.options, test.platform, grade(85, "101"))
			if diff := cmp.Diff(want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}

			if again, _ := fill(t, want, test.options, test.platform, grade(0, "101")); again != want {
				t.Errorf("a second run changes the file to %q", again)
			}
		})
	}
}

// Gradescope demands an email address of each student, but no SID.
func TestStudentsWithoutSID(t *testing.T) {
	const header = "Name,SID,Email,Total Score,Max Points\n"
	const file = header + "Ann,101,ann@a.edu,,10\nBob,,bob@a.edu,,10\nCem,,cem@a.edu,,10\n"
	const want = header + "Ann,101,ann@a.edu,8,10\nBob,,bob@a.edu,5,10\nCem,,cem@a.edu,,10\n"

	ann := grade(80, "101", "ann@a.edu")
	bob := grade(50, "", "bob@a.edu")
	got, outcome := fill(t, file, Options{}, export.Gradescope, ann, bob)
	if diff := cmp.Diff([]Remark{{Name: "Cem (cem@a.edu)"}}, outcome.Missing); diff != "" || got != want {
		t.Errorf("got %q (-want +got):\n%s", got, diff)
	}
}

func TestOldGrades(t *testing.T) {
	const file = "id,lab\nann,EX\nbob,75\ncem,\ndora,\neve,\nfinn,60\n"
	grades := []Grade{
		grade(10, "ann"),
		{Upload: grade(0, "bob").Upload},
		{Upload: grade(0, "cem").Upload},
		grade(0, "eve"),
	}

	got, outcome := fill(t, file, named, export.Folders, grades...)
	want := &Outcome{
		Column: "lab",
		Filled: 1,
		Kept: []Remark{
			{Name: "ann", Detail: "EX (the program earns 10)"},
			{Name: "bob", Detail: "75 (the submission is not graded)"},
			{Name: "finn", Detail: "60"},
		},
		LeftOut: []Remark{{Name: "cem", Detail: "not graded"}, {Name: "dora", Detail: "no submission"}},
		Missing: []Remark{{Name: "dora"}},
	}
	if diff := cmp.Diff(want, outcome); diff != "" || got != "id,lab\nann,EX\nbob,75\ncem,\ndora,\neve,0\nfinn,60\n" {
		t.Errorf("got %q (-want +got):\n%s", got, diff)
	}

	got, outcome = fill(t, file, Options{ID: "id", Grade: "lab", Overwrite: true}, export.Folders, grades...)
	diff := cmp.Diff([]Remark{{Name: "ann", Detail: "was EX, is now 10"}}, outcome.Replaced)
	if diff != "" || got != "id,lab\nann,10\nbob,75\ncem,\ndora,\neve,0\nfinn,60\n" {
		t.Errorf("with Overwrite, got %q (-want +got):\n%s", got, diff)
	}
}

func TestWhoseRow(t *testing.T) {
	team := grade(1, "ann")
	team.Students = append(team.Students, export.Student{IDs: []string{"", "bob"}})

	for name, test := range map[string]struct {
		grades     []Grade
		rows, want string // with spaces for newlines
		unmatched  int
	}{
		"a part of an id": {grades: []Grade{grade(1, "kim2_b")}, rows: "kim2,", want: "kim2,", unmatched: 1},
		"the exact row":   {grades: []Grade{grade(1, "a-kim", "kim")}, rows: "kim, a-kim,", want: "kim, a-kim,1"},
		"capital letters": {grades: []Grade{grade(1, "AnnLee")}, rows: "annLEE,", want: "annLEE,1"},
		"two rows":        {grades: []Grade{grade(1, "ann")}, rows: "ann, ann,", want: "ann, ann,", unmatched: 1},
		"a team":          {grades: []Grade{team}, rows: "ann, , bob,", want: "ann,1 , bob,1"},
		"the exact upload": {
			grades: []Grade{grade(1, "a-kim", "kim"), grade(2, "kim")},
			rows:   "kim,", want: "kim,2", unmatched: 1,
		},
		"two uploads": {
			grades: []Grade{grade(1, "a", "12"), grade(2, "b", "12")},
			rows:   "12,", want: "12,", unmatched: 2,
		},
	} {
		file := strings.ReplaceAll("id,lab "+test.rows, " ", "\n")
		got, outcome := fill(t, file, named, export.Folders, test.grades...)
		if strings.ReplaceAll(got, "\n", " ") != "id,lab "+test.want || len(outcome.Unmatched) != test.unmatched {
			t.Errorf("%s: got %q and %+v, want %q", name, got, outcome.Unmatched, test.want)
		}
	}
}

// The team with the number 12 is not participant 12.
func TestMoodleTeam(t *testing.T) {
	const file = "Identifier,Full name,Status,Group,Grade,Maximum grade\n" +
		"Participant 11,Ann,,Team_A,,10.00\nParticipant 12,Bob,,Team_B,,10.00\n"

	got, outcome := fill(t, file, Options{}, export.Moodle, grade(50, "Team A", "12"))
	if got != file || len(outcome.Unmatched) != 1 {
		t.Errorf("got %q and %+v", got, outcome)
	}
}

func TestAnonymous(t *testing.T) {
	anonymous := grade(50, "anon_x7Fq2")
	anonymous.Students[0].Anonymous = true

	_, o := fill(t, "id,lab\n101,\n", named, export.Canvas, anonymous)
	if !strings.Contains(o.Unmatched[0].Detail, "anonymous") || o.LeftOut[0].Detail != "no submission has this id" {
		t.Errorf("got %+v", o)
	}
}

func TestLoginIsNoParticipant(t *testing.T) {
	const file = "id,lab\ns101,\ns102,\n"
	if got, _ := fill(t, file, named, export.Moodle, grade(50, "101")); got != file {
		t.Errorf("got %q", got)
	}
}

func TestErrors(t *testing.T) {
	for _, test := range []struct {
		file    string
		options Options
		want    string
	}{
		{file: "id,points\nann,1\n", options: named, want: "--grade COLUMN:\n  id\n  points"},
		{file: "id,lab,id\n1,1,2", options: named, want: `does not have one column "id"`},
		{file: "id,lab\nann\n", options: named, want: "line 2: wrong number of fields"},
		{file: "id,lab\n\"ann,1\n", options: named, want: "extraneous or missing"},
		{file: "id,lab\n", options: Options{ID: "id", Grade: "id"}, want: "has the ids"},
		{file: "i\x00d\x00,\x00", want: "UTF-8"},
		{file: "", want: "not a CSV file"},
		{file: "ID,lab\n1,\n", want: "--id COLUMN"},
		{file: "Student,ID,A (1),B (2)\nPoints Possible,,1,1\n", want: "--grade COLUMN"},
		{file: "Student,ID,A (1)\nPoints Possible,,0.00\n", want: "give the assignment points"},
	} {
		_, err := parse([]byte(test.file), test.options, export.Canvas)
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("%q: got %v, want %q", test.file, err, test.want)
		}
	}
}

// Filling in changes no cell but one grade.
func FuzzFill(f *testing.F) {
	for _, format := range formats {
		f.Add(format.file, string(format.platform), format.options.ID, format.options.Grade)
	}

	f.Fuzz(func(t *testing.T, file, platform, id, column string) {
		book, err := parse([]byte(file), Options{ID: id, Grade: column, Overwrite: true}, export.Platform(platform))
		if err != nil {
			return
		}

		filled, _ := book.Fill([]Grade{grade(85, "101")})
		after := &table{content: filled, separator: book.separator}
		if err := after.parse(); err != nil || len(after.rows) != len(book.rows) {
			t.Fatalf("got %q, %v", filled, err)
		}

		for i, row := range book.rows {
			if book.idOf(row) == "101" {
				after.rows[i][book.grade] = row[book.grade]
			}
			if !slices.EqualFunc(row, after.rows[i], func(a, b cell) bool { return a.text == b.text }) {
				t.Errorf("row %d has changed: %q", i, filled)
			}
		}
	})
}
