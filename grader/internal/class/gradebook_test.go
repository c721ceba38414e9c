package class

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/report"
)

// Gradebooks as the platforms write them. Everything but the grades stays the same.
func TestGradebook(t *testing.T) {
	for name, c := range map[string]struct {
		id, grade   string
		submissions string // names; the first has 1 point, the next 2.5, then 4 and so on
		file, want  string
		said        string
	}{
		"Canvas": {"ID", "Kafka leader (4711)", "leeann_1001_55501_leader doebob_LATE_1002_55502_leader-1 kimcem_1009_55503_leader",
			"\ufeffStudent,ID,SIS Login ID,Section,Kafka leader (4711),Final Score\n    Points Possible,,,,100.00,(read only)\n" +
				"\"Lee, Ann\",1001,alee,\"CS 1, CS 2\",,0.0\n\"Doe, \"\"Bob\"\"\",1002,bdoe,CS 1,12.00,0.0\n\"Student, Test\",1003,,CS 1,,\n",
			"\ufeffStudent,ID,SIS Login ID,Section,Kafka leader (4711),Final Score\n    Points Possible,,,,100.00,(read only)\n" +
				"\"Lee, Ann\",1001,alee,\"CS 1, CS 2\",1,0.0\n\"Doe, \"\"Bob\"\"\",1002,bdoe,CS 1,2.5,0.0\n\"Student, Test\",1003,,CS 1,,\n",
			"Grades filled in: 2, in FILE.|Not filled in, because there is no submission with this id, or more than one: 1003.|Submissions whose points are not in the gradebook: kimcem_1009_55503_leader."},
		"Moodle": {"Identifier", "Grade", "Ann_657792_assignsubmission_file_ Bob_657793_assignsubmission_file_",
			"Identifier,\"Full name\",Status,Grade,\"Maximum Grade\",\"Feedback comments\"\r\n" +
				"\"Participant 657793\",\"Bob Doe\",\"Submitted for grading - \",\"\",100.00,\"<p>Two,\r\n\r\nlines</p>\"\r\n\"Participant 657792\",Ann,,55.00,100.00,\"\"\r\n",
			"Identifier,\"Full name\",Status,Grade,\"Maximum Grade\",\"Feedback comments\"\r\n" +
				"\"Participant 657793\",\"Bob Doe\",\"Submitted for grading - \",2.5,100.00,\"<p>Two,\r\n\r\nlines</p>\"\r\n\"Participant 657792\",Ann,,1,100.00,\"\"\r\n",
			"Grades filled in: 2, in FILE."},
		"semicolons, and the grade comes last": {"Login", "Note", "ann bob", "Login;Name;Note\r\nann;Ann, die Erste;\r\n\r\nbob;B;\"1,5\"", "Login;Name;Note\r\nann;Ann, die Erste;1\r\n\r\nbob;B;2.5", "Grades filled in: 2, in FILE."},
		"not in alphabetical order":            {"id", "g", "ann bob", "g\tid\n\tbob\n7\tann", "g\tid\n2.5\tbob\n1\tann", "Grades filled in: 2, in FILE."},
		"two submissions of one student":       {"id", "g", "x_12_1 x_12_2 y_13", "id,g\n12,\n13,\n", "id,g\n12,\n13,4\n", "Grades filled in: 1, in FILE.|Not filled in, because there is no submission with this id, or more than one: 12.|Submissions whose points are not in the gradebook: x_12_1, x_12_2."},
		"two rows of one student":              {"id", "g", "ann bob", "id,g\nann,\nann,\nbob,\n", "id,g\nann,\nann,\nbob,2.5\n", "Grades filled in: 1, in FILE.|Not filled in, because there is no submission with this id, or more than one: ann, ann.|Submissions whose points are not in the gradebook: ann."},
		"one of many ids":                      {"id", "g", "s17_hw2 s18_hw2 Kim_2", "id,g\nhw2,\ns18,\nLee 2,\n", "id,g\nhw2,\ns18,2.5\nLee 2,\n", "Grades filled in: 1, in FILE.|Not filled in, because there is no submission with this id, or more than one: hw2, Lee 2.|Submissions whose points are not in the gradebook: s17_hw2, Kim_2."},
		"a part of a name is no id":            {"id", "g", "ann_lee", "id,g\nlee,\nann,\n", "id,g\nlee,\nann,\n", "Grades filled in: 0, in FILE.|Not filled in, because there is no submission with this id, or more than one: lee, ann.|Submissions whose points are not in the gradebook: ann_lee."},
	} {
		file := filepath.Join(t.TempDir(), "grades.csv")
		writeFile(t, file, c.file)
		all := report.NewClass()
		for i, submission := range strings.Fields(c.submissions) {
			all.Submissions = append(all.Submissions, report.ClassEntry{Name: submission, Points: 1 + 1.5*float64(i)})
		}
		said, err := Gradebook{file, c.id, c.grade}.Fill(all)
		if got, _ := os.ReadFile(file); err != nil || string(got) != c.want {
			t.Errorf("%s: %v\n%q, want\n%q", name, err, got, c.want)
		}
		if got := strings.ReplaceAll(strings.Join(said, "|"), file, "FILE"); got != c.said {
			t.Errorf("%s: says %s\nwant %s", name, got, c.said)
		}
	}
}

func TestGradebookErrors(t *testing.T) {
	for content, want := range map[string]string{
		"id,points\nann,1\n":   `does not have one column "id" and one column "grade". Its first line is: id,points`,
		"id,grade\nann\n":      "wrong number of fields",
		"id,grade\n\"ann,1\n":  "extraneous or missing",
		"i\x00d\x00,\x00g\x00": "does not have one column",
		"id,grade,id\n1,1,2":   "does not have one column",
		"":                     "does not have one column",
	} {
		file := filepath.Join(t.TempDir(), "grades.csv")
		writeFile(t, file, content)
		_, err := Gradebook{file, "id", "grade"}.Fill(report.NewClass())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", content, err, want)
		}
	}
	if _, err := (Gradebook{File: "x"}).Fill(report.NewClass()); err == nil || !strings.Contains(err.Error(), "--id COLUMN and --grade COLUMN") {
		t.Error(err)
	}
}
