package gradebook

import (
	"fmt"
	"slices"
	"strings"
	"testing"
)

// The terms of this file are written out. The assignment is worth 20, the course 100, and each program earns 100.

func writtenTerm(t *testing.T, kind siteKind) *term {
	m := newTerm(t, kind)
	for id := 1; id <= siteSize; id++ {
		m.earned[nameOf(id)] = 100
	}
	return m
}

// step runs Muster with a new download, and imports its file.
func (m *term) step() *Plan {
	plan := m.run(Permissions{})
	m.upload(0)
	return plan
}

// expect checks the cells of the first students.
func (m *term) expect(cells ...string) {
	m.t.Helper()
	for i, want := range cells {
		if got := m.site.cell(i + 1); got != want {
			m.t.Fatalf("s%d has %q, want %q", i+1, got, want)
		}
	}
}

// question returns the lines and the scores that the question on the scale would name now.
func (m *term) question() string {
	r := m.register(m.site.download(), 0)
	lines, _ := r.UnconvertedAmounts()
	scores, _ := r.UnconvertedScores()

	var named []string
	for _, line := range lines {
		named = append(named, fmt.Sprint("line ", line))
	}
	for _, score := range scores {
		named = append(named, score.Upload+" "+score.Detail)
	}
	return strings.Join(named, ", ")
}

func (m *term) expectQuestion(want string) {
	m.t.Helper()
	if got := m.question(); got != want {
		m.t.Fatalf("the question names %q, want %q", got, want)
	}
}

func TestScoresConvertedByHandShowNoRescaling(t *testing.T) {
	m := writtenTerm(t, canvasSite)
	m.earned["s2"] = 75
	for id := 3; id <= siteSize; id++ {
		m.enter(id, "10")
	}
	m.step()
	m.step()

	m.setMaximum(change{maximum: 100, worth: 100})
	for id := 3; id <= siteSize; id++ {
		m.enter(id, "50")
	}
	m.expectQuestion("")
	m.step()
	m.expect("100", "75", "50")
}

// The first download with the new maximum has only the row with a tutor's score, which is converted.
func TestFilteredDownloadWithoutAScoreOfMusters(t *testing.T) {
	for kind, rescales := range map[siteKind]bool{moodleSite: true, canvasSite: false} {
		m := writtenTerm(t, kind)
		m.earned["s2"] = 75
		m.enter(1, "14")
		m.step()

		m.setMaximum(change{maximum: 100, worth: 100, rescales: rescales})
		m.enter(1, "70")
		m.site.gone = map[int]bool{2: true, 3: true, 4: true, 5: true, 6: true}
		m.step()

		clear(m.site.gone)
		m.earned["s2"] = 90
		m.step()
		m.expect("70", "90", "100")
	}
}

func TestSetThatIsNotImportedReplacesAConvertedScore(t *testing.T) {
	m := writtenTerm(t, canvasSite)
	m.enter(1, "16")
	m.add(termRow{id: 1, verb: "set", amount: 18})
	m.run(Permissions{})

	m.setMaximum(change{maximum: 100, worth: 100})
	m.enter(1, "80")
	m.step()
	m.expect("90", "100")

	m.rows = nil
	m.step()
	m.expect("80")
}

func TestScoreUnderASetIsConverted(t *testing.T) {
	for name, test := range map[string]struct {
		changes []change
		want    string
	}{
		"a larger maximum":       {[]change{{maximum: 100, worth: 100}}, "80"},
		"a smaller one":          {[]change{{maximum: 5, worth: 100}}, "4"},
		"there and back":         {[]change{{maximum: 100, worth: 100}, {maximum: 20, worth: 100}}, "16"},
		"the site rescales":      {[]change{{maximum: 100, worth: 100, rescales: true}}, "80"},
		"the course grows too":   {[]change{{maximum: 25, worth: 125}}, "16"},
		"and then the maximum":   {[]change{{maximum: 25, worth: 125}, {maximum: 100, worth: 125}}, "64"},
		"the maximum catches up": {[]change{{maximum: 20, worth: 125}, {maximum: 25, worth: 125}}, "16"},
		"it is a new unit":       {[]change{{maximum: 20, worth: 125}, {maximum: 100, worth: 125}}, "80"},
	} {
		t.Run(name, func(t *testing.T) {
			m := writtenTerm(t, moodleSite)
			m.enter(1, "16")
			m.step()
			m.add(termRow{id: 1, verb: "set", amount: 18})
			m.step()

			for _, c := range test.changes {
				m.setMaximum(c)
				m.earned["s1"] = c.worth
				m.expectQuestion("")
				m.step()
			}
			m.rows = nil
			m.step()
			m.expect(test.want)
		})
	}
}

// Each term has a tutor's 16, and ends by deleting the set.
func TestScoreUnderASetInOtherTerms(t *testing.T) {
	set := func(m *term, amount float64) {
		m.add(termRow{id: 1, verb: "set", amount: amount})
		m.step()
	}

	for name, test := range map[string]struct {
		want string
		play func(m *term)
	}{
		"the course has grown before the set": {"16", func(m *term) {
			m.worth = 125
			m.step()
			set(m, 18)
			m.setMaximum(change{maximum: 25, worth: 125})
		}},
		"the first of two changes is not imported": {"64", func(m *term) {
			set(m, 18)
			m.setMaximum(change{maximum: 25, worth: 125})
			m.run(Permissions{})
			m.setMaximum(change{maximum: 100, worth: 125})
		}},
		"the set has the same score": {"80", func(m *term) {
			set(m, 16)
			m.setMaximum(change{maximum: 100, worth: 100})
		}},
		"the set has the score that the tutor's becomes": {"32", func(m *term) {
			m.add(termRow{id: 1, verb: "set", amount: 20})
			m.add(termRow{id: 1, verb: "add", amount: 12})
			m.step()
			m.setMaximum(change{maximum: 40, worth: 100})
		}},
	} {
		t.Run(name, func(t *testing.T) {
			m := writtenTerm(t, canvasSite)
			m.enter(1, "16")
			m.step()
			test.play(m)
			m.expectQuestion("")
			m.step()

			m.rows = nil
			m.step()
			m.expect(test.want)
		})
	}
}

// The first student has 20, and then hands in a program that earns 0.
func TestKeptScoreIsConverted(t *testing.T) {
	for name, test := range map[string]struct {
		changes []change
		want    []string
	}{
		"the course grows, and later the maximum": {
			[]change{{maximum: 20, worth: 125}, {maximum: 100, worth: 125}}, []string{"20", "100"},
		},
		"both grow, and later the maximum": {
			[]change{{maximum: 25, worth: 125}, {maximum: 100, worth: 125}}, []string{"20", "80"},
		},
		"the maximum grows, and later the course": {
			[]change{{maximum: 100, worth: 100}, {maximum: 100, worth: 125}}, []string{"100", "100"},
		},
		"a round maximum catches up with the course": {
			[]change{{maximum: 20, worth: 109}, {maximum: 22, worth: 109}}, []string{"20", "20.18"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			m := writtenTerm(t, canvasSite)
			m.step()
			m.earned["s1"] = 0
			m.step()
			for i, c := range test.changes {
				m.setMaximum(c)
				m.step()
				m.expect(test.want[i])
			}
		})
	}
}

// A person's score stays, even if it is what Muster's would be on the other scale.
func TestScoreThatFitsTheOtherScaleStays(t *testing.T) {
	for _, test := range []struct {
		change          change
		score, question string
	}{
		{change{maximum: 25, worth: 125}, "25", ""},
		{change{maximum: 100, worth: 100, rescales: true}, "20", "s1 20"},
	} {
		m := writtenTerm(t, moodleSite)
		m.step()
		m.step()
		m.setMaximum(test.change)
		m.enter(1, test.score)
		m.expectQuestion(test.question)
		m.step()
		m.expect(test.score)
	}
}

func TestQuestionNamesWhatIsNotConverted(t *testing.T) {
	for _, test := range []struct {
		isFiltered, rescales bool
		want                 string
	}{
		{want: "line 2, line 3, s3 14, s4 13"},
		{isFiltered: true, want: "line 2, line 3, s4 13, s3 14 in an earlier download"},
		{rescales: true, want: "line 2, line 3, s4 65"},
		{isFiltered: true, rescales: true, want: "line 2, line 3, s4 65"},
	} {
		m := writtenTerm(t, moodleSite)
		m.add(termRow{id: 1, verb: "deduct", amount: 3})
		m.add(termRow{id: 2, verb: "set", amount: 18})
		m.add(termRow{id: 6, verb: "deduct", amount: 20, unit: "%"})
		m.enter(3, "14")
		m.enter(5, "0")
		m.step()
		m.enter(4, "13") // No run has seen this score, so none can tell whether it is converted.
		m.expectQuestion("")

		m.site.setMaximum(100, test.rescales)
		m.site.gone = map[int]bool{1: test.isFiltered, 2: test.isFiltered, 3: test.isFiltered}
		m.expectQuestion(test.want)

		m.run(Permissions{})
		clear(m.site.gone)
		m.expectQuestion("")
	}
}

// The first student's deduction is deleted, the second gets one, and the third keeps theirs. The program of the
// fourth earns more than before. The run is repeated before the import.
func TestMoreThanAConversionIsRaisedOrLowered(t *testing.T) {
	for _, test := range []struct {
		change                     change
		raised, lowered, converted []string
	}{
		{
			change: change{maximum: 100, worth: 100},
			raised: []string{
				"was 16, is now 100 (the new maximum alone gives 80)",
				"was 10, is now 75 (the new maximum alone gives 50)",
			},
			lowered:   []string{"was 20, is now 50 (the new maximum alone gives 100)"},
			converted: []string{"was 16, is now 80", "was 20, is now 100", "was 20, is now 100"},
		},
		{
			change: change{maximum: 10, worth: 100},
			raised: []string{
				"was 16, is now 10 (the new maximum alone gives 8)",
				"was 10, is now 7.5 (the new maximum alone gives 5)",
			},
			lowered:   []string{"was 20, is now 5 (the new maximum alone gives 10)"},
			converted: []string{"was 16, is now 8", "was 20, is now 10", "was 20, is now 10"},
		},
		{
			change:  change{maximum: 100, worth: 100, rescales: true},
			raised:  []string{"was 80, is now 100", "was 50, is now 75"},
			lowered: []string{"was 100, is now 50"},
		},
	} {
		m := writtenTerm(t, canvasSite)
		if test.change.rescales {
			m = writtenTerm(t, moodleSite)
		}
		m.earned["s4"] = 50
		m.rows = []termRow{{id: 3, verb: "deduct", amount: 20, unit: "%"}, {id: 1, verb: "deduct", amount: 4}}
		m.step()

		m.setMaximum(test.change)
		m.earned["s4"] = 75
		m.rows[1] = termRow{id: 2, verb: "deduct", amount: 50, unit: "%"}
		for range 2 {
			o := m.run(Permissions{}).Outcome
			got := [][]string{details(o.Raised), details(o.Lowered), details(o.Converted)}
			if !slices.EqualFunc(got, [][]string{test.raised, test.lowered, test.converted}, slices.Equal) {
				t.Errorf("%+v: got %q", test.change, got)
			}
		}
	}
}

// Moodle makes 20 of 25 out of 16 of 20, and deleting the deduction then multiplies that by the same factor.
func TestRiseByTheFactorIsNoConversion(t *testing.T) {
	m := writtenTerm(t, moodleSite)
	m.add(termRow{id: 1, verb: "deduct", amount: 20, unit: "%"})
	m.step()
	m.rows = nil
	m.setMaximum(change{maximum: 25, worth: 100, rescales: true})

	if got := details(m.step().Outcome.Raised); !slices.Equal(got, []string{"was 20, is now 25"}) {
		t.Errorf("got %q", got)
	}
}

// The program earns 5 of 20, so the set is nearer to its score on the new scale than to that on the old one.
func TestDeletedSetIsLoweredInEachRun(t *testing.T) {
	m := writtenTerm(t, canvasSite)
	m.earned["s1"] = 25
	m.add(termRow{id: 1, verb: "set", amount: 18})
	m.step()
	m.rows = nil
	m.setMaximum(change{maximum: 100, worth: 100})

	want := []string{"was 18, is now 25 (the new maximum alone gives 90)"}
	for range 2 {
		if got := details(m.run(Permissions{}).Outcome.Lowered); !slices.Equal(got, want) {
			t.Errorf("got %q", got)
		}
	}
}

func details(remarks []Remark) []string {
	var all []string
	for _, r := range remarks {
		all = append(all, r.Detail)
	}
	return all
}

// s1 and s2 fail a rule of 20 points, which is dropped. Their cells keep their numbers.
func TestScoreThatKeepsItsNumberIsNotLowered(t *testing.T) {
	for _, kind := range siteKinds {
		m := writtenTerm(t, kind)
		m.site.maximum, m.worth = 25, 125
		m.add(termRow{id: 2, verb: "deduct", amount: 20, unit: "%"})
		m.step()
		m.expect("20", "16")

		m.setMaximum(change{maximum: 20, worth: 100})
		m.step()
		m.expect("20", "16")

		m.earned["s1"], m.earned["s2"] = 75, 75
		o := m.step().Outcome
		m.expect("20", "16")
		if o.Lowered != nil || !isIn(1, o.NotLowered) || !isIn(2, o.NotLowered) {
			t.Errorf("%s: %v are lowered, and %v are not", kind, o.Lowered, o.NotLowered)
		}

		m.run(Permissions{Lower: true})
		m.upload(0)
		m.expect("15", "12")
	}
}

// A late upload earns just what its deduction takes away.
func TestScoreThatKeepsItsNumberUnderANewRowIsNotLowered(t *testing.T) {
	m := writtenTerm(t, canvasSite)
	m.earned["s1"] = 80
	m.step()

	m.earned["s1"] = 100
	m.add(termRow{id: 1, verb: "deduct", amount: 20, unit: "%"})
	m.step()
	m.earned["s1"] = 90
	m.step()
	m.expect("16")
}
