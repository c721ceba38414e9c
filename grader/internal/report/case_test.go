package report

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/kafka/wire"
)

// Every byte is in one field, in order, and one field has what is wrong.
func TestFieldViews(t *testing.T) {
	far := *farBytes("long").Bytes
	far.Mark = 304 // where a field begins
	eight := strings.Fields("00 01 02 03 04 05 06 07")
	for name, b := range map[string]Bytes{
		"ends too early":      *userData.Bytes,
		"long":                far,
		"after the end":       {Hex: eight, Fields: []wire.Field{{Path: "userData", Offset: 0, Length: 8, Value: ""}}, Mark: 8},
		"an empty field":      {Hex: eight, Fields: []wire.Field{{Path: "length", Offset: 0, Length: 2, Value: "0"}, {Path: "name", Offset: 2, Length: 0, Value: ""}, {Path: "rest", Offset: 2, Length: 6, Value: ""}}, Mark: 2},
		"an empty last field": {Hex: eight, Fields: []wire.Field{{Path: "length", Offset: 0, Length: 8, Value: "0"}, {Path: "name", Offset: 8, Length: 0, Value: ""}}, Mark: 8},
		"no field":            {Hex: eight},
		"no byte":             {Hex: []string{}},
	} {
		b.Wrong = "here"
		var hex []string
		marks := 0
		for _, v := range b.views() {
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
	for _, s := range samples {
		r := s.make()
		var want, got []string
		for _, p := range r.problems() {
			if p.Case == nil || p.Case.ByOrder {
				continue
			}
			for _, strip := range p.Case.Strips {
				for _, c := range strip.Cells {
					want = append(want, fmt.Sprint(c.Partition))
				}
				for _, c := range strip.Cells {
					want = append(want, strings.Join(c.Expected, ""))
				}
				for _, c := range strip.Cells {
					want = append(want, fmt.Sprint(strings.Join(c.Got, ""), c.Differs()))
				}
			}
		}
		for strip := range elements(parse(t, reportHTML(t, r))) {
			if attribute(strip, "class") != "strip" {
				continue
			}
			row := 0
			for n := range elements(strip) {
				text := strings.Trim(textIn(n), "-.")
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
			t.Errorf("%s shows %q, want %q", s.name, got, want)
		}
	}
}
