package class

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"muster/grader/internal/report"
)

// Gradebook is a CSV file that a learning platform has exported, and will import
// again. The first row names the columns.
type Gradebook struct {
	File  string
	ID    string // the column that says whose row it is
	Grade string // the column to fill in
}

type gradebookRow struct {
	id       string
	from, to int // where the grade is in the file
}

// Check returns an error if the gradebook cannot be filled in. Without a file there
// is nothing to do.
func (g Gradebook) Check() error {
	if g == (Gradebook{}) {
		return nil
	}
	_, _, err := g.read()
	return err
}

// Fill writes the points of each submission into the gradebook, and returns what
// the instructor should know. It fills in a row only if exactly one submission has
// its id, and no other row has that submission. All else in the file stays as it is,
// byte for byte.
func (g Gradebook) Fill(c *report.Class) ([]string, error) {
	content, rows, err := g.read()
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	var notFilled, notFound []string
	found := map[string]bool{}
	done := 0
	for i, row := range rows {
		k := only(c.Submissions, func(e report.ClassEntry) bool { return isOf(e.Name, row.id) })
		if k < 0 || c.Submissions[k].Verdict == report.NotGraded ||
			only(rows, func(r gradebookRow) bool { return isOf(c.Submissions[k].Name, r.id) }) != i {
			notFilled = append(notFilled, row.id)
			continue
		}
		out.Write(content[done:row.from])
		fmt.Fprint(&out, c.Submissions[k].Points)
		found[c.Submissions[k].Name], done = true, row.to
	}
	out.Write(content[done:])
	for _, e := range c.Submissions {
		if !found[e.Name] {
			notFound = append(notFound, e.Name)
		}
	}
	said := []string{fmt.Sprintf("Grades filled in: %d, in %s.", len(rows)-len(notFilled), g.File)}
	if notFilled != nil {
		said = append(said, "Not filled in, because there is no submission with this id, or more than one: "+strings.Join(notFilled, ", ")+".")
	}
	if notFound != nil {
		said = append(said, "Submissions whose points are not in the gradebook: "+strings.Join(notFound, ", ")+".")
	}
	return said, report.Save(g.File, writeBytes, out.Bytes())
}

func writeBytes(w io.Writer, content []byte) error {
	_, err := w.Write(content)
	return err
}

// isOf reports whether a submission's folder belongs to the student with an id: it
// is named after the id, or the id is the first part of the name with a digit, such
// as 1001 in "leeann_1001_55501_leader" from Canvas. Moodle writes "Participant 657792"
// for "Ann Lee_657792_assignsubmission_file_".
func isOf(folder, id string) bool {
	parts := strings.Split(folder, "_")
	first := slices.IndexFunc(parts, func(part string) bool { return strings.ContainsAny(part, "0123456789") })
	number := id[strings.LastIndex(id, " ")+1:]
	return folder == id || first >= 0 && parts[first] == id || strings.Contains(folder, "_"+number+"_assignsubmission")
}

// only returns the index of the only element that is wanted, or -1.
func only[T any](all []T, isWanted func(T) bool) int {
	i := slices.IndexFunc(all, isWanted)
	if i >= 0 && slices.ContainsFunc(all[i+1:], isWanted) {
		return -1
	}
	return i
}

// read returns the file, and the rows that have an id. It finds out by which
// character the columns are separated.
func (g Gradebook) read() ([]byte, []gradebookRow, error) {
	if g.File == "" || g.ID == "" || g.Grade == "" {
		return nil, nil, errors.New("a gradebook needs --gradebook FILE, and the names of two of its columns: --id COLUMN and --grade COLUMN")
	}
	content, err := os.ReadFile(g.File)
	if err != nil {
		return nil, nil, err
	}
	start := len(content) - len(bytes.TrimPrefix(content, []byte("\ufeff")))
	for _, separator := range ",;\t:" {
		r := csv.NewReader(bytes.NewReader(content[start:]))
		r.Comma = separator
		columns, err := r.Read()
		id := only(columns, func(name string) bool { return name == g.ID })
		grade := only(columns, func(name string) bool { return name == g.Grade })
		if err != nil || id < 0 || grade < 0 {
			continue
		}
		rows, err := gradebookRows(r, content, start, id, grade)
		if err != nil {
			err = fmt.Errorf("%s: %w", g.File, err)
		}
		return content, rows, err
	}
	first, _, _ := bytes.Cut(content[start:], []byte("\n"))
	return nil, nil, fmt.Errorf("%s does not have one column %q and one column %q. Its first line is: %s", g.File, g.ID, g.Grade, bytes.TrimSpace(first))
}

// gradebookRows reads the rows after the first. The CSV begins at start.
func gradebookRows(r *csv.Reader, content []byte, start, id, grade int) ([]gradebookRow, error) {
	lines := []int{start} // where each line begins
	for i, b := range content {
		if b == '\n' {
			lines = append(lines, i+1)
		}
	}
	position := func(field int) int {
		line, column := r.FieldPos(field)
		return lines[line-1] + column - 1
	}
	var rows []gradebookRow
	for {
		record, err := r.Read()
		if err == io.EOF {
			return rows, nil
		}
		if err != nil {
			return nil, err
		}
		row := gradebookRow{strings.TrimSpace(record[id]), position(grade), 0}
		if grade+1 < len(record) {
			row.to = position(grade+1) - 1
		} else {
			end := start + int(r.InputOffset())
			row.to = len(bytes.TrimRight(content[:end], "\r\n"))
		}
		if row.id != "" { // Canvas has a row with the points of each assignment
			rows = append(rows, row)
		}
	}
}
