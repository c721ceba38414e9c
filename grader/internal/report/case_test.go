package report

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// Every byte is in one field, in order, and one field has what is wrong.
func TestFieldViews(t *testing.T) {
	eight := strings.Fields("00 01 02 03 04 05 06 07")
	emptyInside := []wire.Field{{Length: 2}, {Path: "name", Offset: 2}, {Offset: 2, Length: 6}}
	emptyLast := []wire.Field{{Length: 8}, {Path: "name", Offset: 8}}

	for name, b := range map[string]explain.Bytes{
		"ends too early":      {Hex: eight, Fields: []wire.Field{{Length: 6}}, Mark: 6},
		"long":                *farBytes().Bytes,
		"after the end":       {Hex: eight, Fields: []wire.Field{{Length: 8}}, Mark: 8},
		"an empty field":      {Hex: eight, Fields: emptyInside, Mark: 2},
		"an empty last field": {Hex: eight, Fields: emptyLast, Mark: 8},
		"no field":            {Hex: eight},
		"no byte":             {},
	} {
		b.Wrong = "here"

		var hex []string
		marks := 0
		for _, v := range newCaseView(&explain.Drawing{Bytes: &b}, "").Fields() {
			if v.Wrong {
				marks++
				if len(hex) != b.Mark || v.Path == "name" {
					t.Errorf("%s: the mark is at byte %d, %q", name, len(hex), v.Path)
				}
			}
			hex = append(hex, strings.Fields(v.Hex)...)
		}

		if !slices.Equal(hex, b.Hex) || marks != 1 {
			t.Errorf("%s: %d marks, and the bytes %s, want %s", name, marks, hex, b.Hex)
		}
	}
}

// The tables on a page have all partitions in order, their owners, and a mark for
// each that differs.
func TestStripsShowEveryCell(t *testing.T) {
	for _, r := range []*Report{oneMistake(), hostile()} {
		var want, got []string
		for _, p := range r.Problems {
			for _, strip := range p.Case.Strips {
				for _, c := range strip.Cells {
					want = append(want, fmt.Sprint(c.Partition))
				}
				for _, c := range strip.Cells {
					want = append(want, strings.Join(c.Expected, ""))
				}
				for _, c := range strip.Cells {
					want = append(want, fmt.Sprint(strings.Join(c.Got, ""), c.Wrong))
				}
			}
		}

		for strip := range elements(parse(t, reportHTML(t, r))) {
			if attribute(strip, "class") != "strip" {
				continue
			}

			row := 0
			for n := range elements(strip) {
				text := strings.NewReplacer(noOwner, "", noPartition, "").Replace(textIn(n))
				switch {
				case n.Data == "tr":
					row++
				case attribute(n, "scope") == "col":
					got = append(got, textIn(n))
				case n.Data == "td" && row == 2:
					got = append(got, text)
				case n.Data == "td":
					got = append(got, fmt.Sprint(text, attribute(n, "class") == "differs"))
				}
			}
		}

		if !slices.Equal(got, want) {
			t.Errorf("%s shows %q, want %q", r.Submission, got, want)
		}
	}
}

// If this table were cut after eight partitions, the member with the most would seem to have the fewest.
func TestWideTableShowsWholeRanges(t *testing.T) {
	req := group.Request{Op: group.Assign, Topics: []group.Topic{{Name: "orders", Partitions: 11}}}
	for _, id := range []string{"c1", "c2", "c3"} {
		req.Members = append(req.Members, group.Member{ID: id, Topics: []string{"orders"}})
	}
	got := group.Assignment{
		"c1": {"orders": {0, 1, 2}}, "c2": {"orders": {3, 4, 5}}, "c3": {"orders": {6, 7, 8, 9, 10}},
	}

	s := newScreen(text.Style{})
	s.picture(newCaseView(explain.NewDrawing(counterexample.New(req, group.Answer{Assignment: got})), ""), brief)

	const want = "partition 0-2 3 4-5 6-7 8-10 expected c1 c1 c2 c2 c3 yours c1 c2 c2 c3 c3"
	if !strings.Contains(strings.Join(strings.Fields(s.String()), " "), want) {
		t.Errorf("got:\n%s", s.String())
	}
}
