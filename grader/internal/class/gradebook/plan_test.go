package gradebook

import (
	"encoding/json"
	"testing"
)

// The first student has a 0 before the first run, and then gets a deduction, which is deleted again.
func TestWhoseZeroItIs(t *testing.T) {
	for name, test := range map[string]struct {
		site            siteKind
		isMissing       bool
		lacksRuntime    bool
		deducted, after string
	}{
		"a tutor's in Moodle":        {site: moodleSite, deducted: "0", after: "0"},
		"in German too":              {site: germanSite, deducted: "0", after: "0"},
		"beside an ungraded program": {site: moodleSite, lacksRuntime: true, deducted: "0", after: "0"},
		"for missing work in Moodle": {site: moodleSite, isMissing: true, deducted: "16", after: "20"},
		"Canvas's own":               {site: canvasSite, deducted: "16", after: "20"},
		"any in a list":              {site: listSite, deducted: "16", after: "20"},
	} {
		t.Run(name, func(t *testing.T) {
			m := writtenTerm(t, test.site)
			m.enter(1, "0")
			delete(m.byHand, 1)
			if test.isMissing {
				delete(m.earned, "s1")
			}
			m.lacksRuntime = test.lacksRuntime
			m.step()

			m.earned["s1"], m.lacksRuntime = 100, false
			if offer := m.step().offer("s1", deduct); (offer.Rows != nil) != (test.deducted != "0") {
				t.Errorf("the offer is %+v", offer)
			}
			m.add(termRow{id: 1, verb: "deduct", amount: 20, unit: "%"})
			m.step()
			m.expect(test.deducted)

			m.rows = nil
			m.step()
			m.expect(test.after)
		})
	}
}

func TestSetReplacesATutorsZero(t *testing.T) {
	m := writtenTerm(t, moodleSite)
	m.enter(1, "0")
	m.add(termRow{id: 1, verb: "set", amount: 12})
	m.step()
	m.expect("12")

	m.rows = nil
	m.step()
	m.expect("0")
}

// The formats 1 to 4 have no history of a row without a score, although a run has seen its 0.
func TestZeroThatAnEarlierFormatHasSeen(t *testing.T) {
	m := writtenTerm(t, moodleSite)
	m.site.enter(1, "0")
	history, err := ConvertHistory(OldResults{History: []byte(`{"scores": {"2": ["20"]}}`), Scale: Scale{Maximum: 20}})
	m.check(err)
	m.history, _ = json.Marshal(history)
	m.add(termRow{id: 1, verb: "add", amount: 0})
	m.step()
	m.expect("20")
}
