package gradebook

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"muster/grader/internal/text"
)

// A directory finds students by what an instructor has typed, or has copied from Muster's output.
type directory struct {
	// ofUpload is keyed by the name of an upload.
	ofUpload map[string][]*Student

	// meanings maps a nameKey to the students, and the teams, that it can stand for.
	meanings map[string][]meaning

	// exactMeanings is like meanings, but is keyed by a name's spelling.
	exactMeanings map[string][]meaning
}

// A meaning is one student, or all students of an upload.
type meaning []*Student

// label returns a name that has only this meaning.
func (m meaning) label() string {
	if len(m) > 1 {
		return m[0].Upload
	}
	return m[0].label()
}

// isIdentifiedBy reports whether a name is exactly that of the upload, or an id.
func (m meaning) isIdentifiedBy(name string) bool {
	return m[0].Upload == name || slices.Contains(m[0].IDs, name)
}

func newDirectory(students []*Student) *directory {
	d := &directory{
		ofUpload: map[string][]*Student{}, meanings: map[string][]meaning{}, exactMeanings: map[string][]meaning{},
	}
	for _, s := range students {
		d.add(meaning{s}, s.IDs...)
		d.add(meaning{s}, s.Name, s.label())
		if s.Upload != "" {
			d.ofUpload[s.Upload] = append(d.ofUpload[s.Upload], s)
		}
	}

	for _, s := range students {
		if team := d.ofUpload[s.Upload]; team != nil && team[0] == s {
			d.add(team, s.Upload, s.Sender)
			d.add(team, listsOf(team)...)
		}
	}
	return d
}

// NameOf returns the name that the student or the team of an upload has on all pages. The result is safe to print.
func (d *directory) NameOf(upload string) string {
	if owners := d.ofUpload[upload]; len(owners) == 1 {
		return owners[0].shownName()
	}
	return upload
}

// listsOf returns the names and the ids of a team, as the spreadsheet of the class has them.
func listsOf(team []*Student) []string {
	var names, ids []string
	for _, s := range team {
		names = append(names, s.Name)
		ids = append(ids, s.IDs[:min(1, len(s.IDs))]...)
	}
	return []string{strings.Join(names, "; "), strings.Join(ids, "; ")}
}

func (d *directory) add(m meaning, names ...string) {
	// Neither a student who has left nor an upload without a row and an id may make the name of a row ambiguous.
	isStray := m[0].HasLeft || m[0].Key == "" && m[0].IDs == nil
	goesFirst := func(other meaning) bool { return isStray || slices.Equal(other, m) }

	addTo := func(meanings map[string][]meaning, key string) {
		if key != "" && !slices.ContainsFunc(meanings[key], goesFirst) {
			meanings[key] = append(meanings[key], m)
		}
	}

	for _, name := range names {
		addTo(d.meanings, nameKey(name))
		addTo(d.exactMeanings, spelling(name))
	}
}

// spelling returns a name without what Muster does to it in order to print it.
func spelling(name string) string { return text.EscapeLine(text.UnescapeFormula(name)) }

// nameKey returns the form in which names are compared. It ignores commas and the order of the words, so
// that "Ann Lee" finds Canvas's "Lee, Ann". It also ignores what Muster does to a name in order to print it.
func nameKey(name string) string {
	name = strings.TrimPrefix(text.UnescapeFormula(name), "'") // A spreadsheet may have put it before an id.
	words := strings.FieldsFunc(text.Fold(name), func(r rune) bool { return unicode.IsSpace(r) || r == ',' })
	slices.Sort(words)
	return text.EscapeLine(strings.Join(words, " "))
}

var errNobody = errors.New("no student has the id or name")

// find returns the student with an id or a name, or all students of the upload or team with that name.
// It returns an error if the name has several meanings, and one that wraps errNobody if it has none.
func (d *directory) find(typed string) ([]*Student, error) {
	meanings := d.meanings[nameKey(typed)]
	switch len(meanings) {
	case 0:
		return nil, fmt.Errorf("%w %q: copy one from the gradebook, or from the class page", errNobody, typed)
	case 1:
		return meanings[0], nil
	}

	// The folders "Ann Lee" and "Lee, Ann" have no other names, so their spelling must tell them apart. That of
	// a person's name does not, since an instructor may type it from memory.
	name := spelling(typed)
	if exact := d.exactMeanings[name]; len(exact) == 1 && exact[0].isIdentifiedBy(name) {
		return exact[0], nil
	}

	var labels []string
	for _, m := range meanings {
		labels = append(labels, `"`+m.label()+`"`)
	}
	return nil, fmt.Errorf("%q can be %s: write one of these",
		typed, text.Truncate(strings.Join(labels, " or "), 2*text.Columns))
}
