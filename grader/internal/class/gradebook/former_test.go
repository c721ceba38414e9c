package gradebook

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"
)

// These are the maximums and courses of the terms in this file, which begin with atFirst.
var (
	atFirst     = change{maximum: 20, worth: 100}
	courseGrown = change{maximum: 20, worth: 125}
	bothGrown   = change{maximum: 25, worth: 125}
	grownAgain  = change{maximum: 30, worth: 150}
	grownTo100  = change{maximum: 100, worth: 125}
)

// keptTerm returns a term in which the first student keeps 20, although their program now earns 75.
func keptTerm(t *testing.T, kind siteKind) *term {
	m := writtenTerm(t, kind)
	m.step()
	m.earned["s1"] = 75
	m.step()
	return m
}

// hiddenTerm returns a term in which a tutor's 20 for the first student lies under a set.
func hiddenTerm(t *testing.T, kind siteKind) *term {
	m := writtenTerm(t, kind)
	m.enter(1, "20")
	m.step()
	m.add(termRow{id: 1, verb: "set", amount: 12})
	m.step()
	return m
}

// Both kinds of score go the same way. A term ends by deleting the set, if it has one.
func TestScoreAfterAReturn(t *testing.T) {
	rescaled := func(c change) change {
		c.rescales = true
		return c
	}

	for name, test := range map[string]struct {
		changes []change
		want    string
	}{
		"both return":              {[]change{bothGrown, atFirst}, "20"},
		"after two steps":          {[]change{bothGrown, grownAgain, atFirst}, "20"},
		"after growing in turn":    {[]change{courseGrown, bothGrown, atFirst}, "20"},
		"they return in turn":      {[]change{bothGrown, courseGrown, atFirst}, "20"},
		"to the second step":       {[]change{courseGrown, bothGrown, courseGrown}, "20"},
		"to the larger course":     {[]change{bothGrown, atFirst, bothGrown}, "20"},
		"the site rescales":        {[]change{rescaled(bothGrown), rescaled(atFirst)}, "20"},
		"only on the way back":     {[]change{bothGrown, rescaled(atFirst)}, "20"},
		"a later maximum":          {[]change{bothGrown, atFirst, {maximum: 100, worth: 100}}, "100"},
		"redoing earns nothing":    {[]change{courseGrown, bothGrown, courseGrown, bothGrown}, "20"},
		"only the maximum returns": {[]change{bothGrown, courseGrown}, "16"},
		"the maximum becomes 100":  {[]change{bothGrown, grownTo100}, "80"},
	} {
		for kind, begin := range map[string]func(*testing.T, siteKind) *term{"kept": keptTerm, "hidden": hiddenTerm} {
			t.Run(name+"/"+kind, func(t *testing.T) {
				m := begin(t, moodleSite)
				for _, c := range test.changes {
					m.setMaximum(c)
					m.step()
				}
				m.rows = nil
				m.step()
				m.expect(test.want)
			})
		}
	}
}

// The assignment is worth 100. A rule of 9 points is tried, and nothing is imported.
func TestTrialOfARuleLowersNobody(t *testing.T) {
	m := writtenTerm(t, listSite)
	m.site.maximum = 100
	m.enter(2, "80")
	m.step()
	m.earned["s1"] = 75
	m.add(termRow{id: 2, verb: "set", amount: 90})
	m.step()

	for _, n := range []int{109, 100} {
		m.site.maximum, m.worth = float64(n), n
		m.run(Permissions{})
	}
	m.step()
	m.expect("100", "90")

	m.rows = nil
	m.step()
	m.expect("100", "80")
}

// The first student keeps 20, and something happens while the maximum and the course have grown.
func TestKeptScoreAfterMoreThanAReturn(t *testing.T) {
	earn := func(m *term, points int) {
		m.earned["s1"] = points
		m.step()
	}
	allow := func(m *term, allowed Permissions) {
		m.run(allowed)
		m.upload(0)
	}

	for name, test := range map[string]struct {
		meanwhile func(m *term)
		want      string
	}{
		"the program passes the new rule": {func(m *term) { earn(m, 100) }, "20"},
		"and earns even more":             {func(m *term) { earn(m, 110) }, "20"},
		"a run lowers":                    {func(m *term) { allow(m, Permissions{Lower: true}) }, "15"},
		"a run overwrites":                {func(m *term) { allow(m, Permissions{Overwrite: true}) }, "15"},
		"a lowered score is not imported": {func(m *term) { m.run(Permissions{Lower: true}) }, "20"},
		"a tutor enters a score":          {func(m *term) { m.enter(1, "17"); m.step() }, "17"},
	} {
		t.Run(name, func(t *testing.T) {
			m := keptTerm(t, canvasSite)
			m.setMaximum(bothGrown)
			m.step()
			test.meanwhile(m)

			m.setMaximum(atFirst)
			earn(m, 75)
			m.expect(test.want)
		})
	}
}

// The first student's program improves while the maximum and the course have grown, and then is the old one.
func TestRiseCountsAfterAReturnOnlyIfItWasImported(t *testing.T) {
	for isImported, want := range map[bool]string{false: "10", true: "20"} {
		m := writtenTerm(t, canvasSite)
		m.earned["s1"] = 50
		m.step()

		m.setMaximum(bothGrown)
		m.earned["s1"] = 125
		if m.run(Permissions{}); isImported {
			m.upload(0)
		}

		m.setMaximum(atFirst)
		m.earned["s1"] = 50
		m.step()
		m.expect(want)
	}
}

// The history of Muster 7.2.0 lacks the course, which the manifest then has.
func TestReturnToTheScaleOfAnEarlierVersion(t *testing.T) {
	m := keptTerm(t, canvasSite)
	var h History
	m.check(json.Unmarshal(m.history, &h))
	h.Points = 0
	m.history, _ = json.Marshal(h.Upgraded(100, nil))

	for _, c := range []change{bothGrown, atFirst} {
		m.setMaximum(c)
		m.step()
	}
	m.expect("20")
}

// A tutor has entered 16 on the first maximum, and a set lies over it. The set is deleted in the run with
// the last maximum.
func TestRestoredNamesAConvertedScore(t *testing.T) {
	for _, test := range []struct {
		maximums []float64
		want     string
	}{
		{[]float64{100, 20}, "was 18, is now 3.2 (converted from 16 of 100; the program earns 20)"},
		{[]float64{20, 100}, "was 18, is now 80 (converted from 16 of 20; the program earns 100)"},
		{[]float64{20, 100, 50}, "was 18, is now 40 (converted from 16 of 20; the program earns 50)"},
		{[]float64{20, 100, 20}, "was 18, is now 16 (the program earns 20)"},
		{[]float64{20, 20}, "was 18, is now 16 (the program earns 20)"},
	} {
		t.Run(fmt.Sprint(test.maximums), func(t *testing.T) {
			m := writtenTerm(t, listSite)
			m.enter(1, "16")
			m.add(termRow{id: 1, verb: "set", amount: 18})

			last := len(test.maximums) - 1
			for _, m.site.maximum = range test.maximums[:last] {
				m.step()
			}
			m.site.maximum, m.rows = test.maximums[last], nil
			if got := details(m.step().Outcome.Restored); !slices.Equal(got, []string{test.want}) {
				t.Errorf("got %q", got)
			}
		})
	}
}

// Converted there and back, the 1.63 becomes 1.5, which is also the score that lies above it.
func TestHiddenScoreReturnsFromTheValueOfItsSet(t *testing.T) {
	m := writtenTerm(t, canvasSite)
	m.enter(1, "1.63")
	row := termRow{id: 1, verb: "set", amount: 1.5}
	m.add(row)
	m.settle()

	m.setMaximum(change{maximum: 100, worth: 109})
	m.run(Permissions{})
	m.setMaximum(change{maximum: 20, worth: 100})
	m.settle()
	m.expect("1.5")

	m.delete(row)
	m.step()
	m.expect("1.63")
}
