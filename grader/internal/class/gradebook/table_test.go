package gradebook

import (
	"regexp"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"muster/grader/internal/class/export"
)

// savings are ways in which people and spreadsheets save a CSV file that has no comma in a cell.
var savings = map[string]func(string) string{
	"as it is":   func(s string) string { return s },
	"a title":    func(s string) string { return "Kafka leader\n\n" + s },
	"two titles": func(s string) string { return "Kafka leader,,,\nExported,2026-12-26,,\n,,,\n" + s },
	"sep=":       func(s string) string { return "sep=;\n" + strings.ReplaceAll(s, ",", ";") },
	"empty rows": func(s string) string { return "\n" + strings.ReplaceAll(s, "\n", "\n,,\n\n") },
	"CR":         func(s string) string { return strings.ReplaceAll(s, "\n", "\r") },
	"CRLF":       func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") },
	"no end":     func(s string) string { return strings.TrimSuffix(s, "\n") },
	"accents":    func(s string) string { return strings.ReplaceAll(s, "ë", "e\u0308") },
	"Windows-1252": func(s string) string {
		s, _ = charmap.Windows1252.NewEncoder().String(s)
		return s
	},
	"UTF-16 with tabs": func(s string) string {
		s, _ = unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(s, ",", "\t"))
		return s
	},
}

func TestGradebookAsPeopleSaveIt(t *testing.T) {
	const moodleHeadings = "Identifier,Full name,Status,Grade,Maximum\n"
	const canvasHeadings = "Student,ID,Section,Lab (7)\nPoints Possible,,,5.00\n"

	for _, test := range []struct {
		file    string
		options Options
		class   export.Roster
		want    string // want is the file to import, or "" if that keeps the form of the download.
	}{
		{
			file:  moodleHeadings + "Participant 1,Zoë,,,5.00\nParticipant 2,Bob,,EX,5.00\n",
			class: roster(export.Moodle, fromMoodle("Zoë", "1")),
			want:  moodleHeadings + "Participant 1,Zoë,,2.5,5.00\n",
		},
		{
			file:  canvasHeadings + "Zoë,1,A,\nBob,2,A,EX\n",
			class: roster(export.Canvas, export.Upload{Name: "Zoë", Students: []export.Student{{ID: "1"}}}),
			want:  canvasHeadings + "Zoë,1,A,2.5\n",
		},
		{file: "id,lab\nzoë,\nbob,1.5\n", options: Options{ID: "ID", Grade: "Lab", Maximum: 5}, class: folders("Zoë")},
	} {
		for name, save := range savings {
			filled, o := fill(t, save(test.file), test.options, test.class, points{"Zoë": 50})
			got := strings.NewReplacer("\ufeff", "", "\r", "", "e\u0308", "ë").Replace(filled)
			if test.class.Platform != export.Moodle && name == "sep=" {
				got = strings.ReplaceAll(got, ";", ",")
			}

			isFilled := got == test.want || test.want == "" && regexp.MustCompile(`(?m)^zoë[,\t]2\.5$`).MatchString(got)
			if !isFilled || o.Filled != 1 || len(o.Kept) != 1 || o.LeftOut != nil {
				t.Errorf("%s, %s: got %q and %+v", test.class.Platform, name, filled, o)
			}
		}
	}
}

func TestAdjustmentsAsPeopleSaveThem(t *testing.T) {
	want := Adjustment{student: "zoë", verb: deduct, amount: 12.5, isPercent: true, reason: "late"}
	for name, save := range savings {
		got, _, err := ParseAdjustments([]byte(save("Reason,Student,Action,Amount\nlate, zoë, Deduct, 12.5 %\n")))
		if err != nil || len(got) != 1 {
			t.Fatalf("%s: got %v, %v", name, got, err)
		}

		got[0].line, got[0].student = 0, strings.ReplaceAll(got[0].student, "e\u0308", "ë")
		if got[0] != want {
			t.Errorf("%s: got %+v", name, got[0])
		}
	}
}

// Ann's row is open, and Bob's is locked.
func TestLocksAndCommentsBesideOtherDates(t *testing.T) {
	worksheet := func(yes, no, date string) string {
		return "ID,Name,Status,Grade,Maximum,Can be changed,Submitted,Text,Graded,Comments\n" +
			"Participant 1,Ann,,,10," + yes + "," + date + ",,-,\n" +
			"Participant 2,Bob,,,10," + no + "," + date + ",," + date + ",\n"
	}
	class := roster(export.Moodle, fromMoodle("Ann", "1"), fromMoodle("Bob", "2"))

	for _, file := range []string{
		worksheet("Yes", "No", "12/23/26 1:09"),
		worksheet("Yes", "No", "23-Dec-26"),
		worksheet("Ja", "Nein", "23.12.2026"),
		worksheet("Kyllä", "Ei", "2026-12-23 01:09:00"),
		worksheet("はい", "いいえ", "2026年 12月 23日(水曜日) 01:09"),
		worksheet("Ja", "Neen", "-"),
	} {
		got, o := fill(t, file, Options{}, class, points{"Ann": 50, "Bob": 50})
		if o.Changed != 1 || !strings.HasSuffix(got, ",-,Your score is 5 of 10 points.\n") {
			t.Errorf("%q: got %q", file, got)
		}
	}

	for file, want := range map[string]string{
		worksheet("Bai", "Ez", "-"):        "Replace the word that means no with No",
		worksheet("Yes", "No", "########"): "do not hold dates",
	} {
		_, err := parse([]byte(file), Options{}, class, Earlier{})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v", file, err)
		}
	}
}

func TestNeedsGradingIsEmpty(t *testing.T) {
	got, _ := fill(t, "id,lab\nann,Needs Grading\nbob,Needs Grading\n", named, folders("ann"), points{"ann": 85})
	if got != "id,lab\nann,85\nbob,Needs Grading\n" {
		t.Errorf("got %q", got)
	}
}
