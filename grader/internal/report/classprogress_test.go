package report

import "testing"

// The first run after a change shows it, and so does the same run again. The next
// change hides it.
func TestCompare(t *testing.T) {
	result := func(points float64) *Report {
		r := New("x")
		r.Levels = []Level{{ID: ReadLevel, State: Begun, Points: points, Of: 40}}
		r.Mistakes = []Mistake{numericOrder}
		return r
	}
	previous := NewClass()
	for i, run := range []struct {
		ann, bob           float64
		annsCode, bobsCode string
		annGained          float64
		bobGained          float64
		stuck              int
	}{
		{10, 10, "a", "b", 0, 0, 0},
		{30, 10, "a2", "b", 20, 0, 1},
		{30, 10, "a2", "b", 20, 0, 1},
		{30, 5, "a2", "b2", 0, -5, 1},
		{30, 5, "a3", "b3", 0, 0, 2},
		{30, 40, "a3", "b3", 0, 35, 0}, // the checks have changed, not the program
	} {
		c := NewClass()
		c.Add("ann", result(run.ann), run.annsCode)
		c.Add("bob", result(run.bob), run.bobsCode)
		c.Compare(previous)
		stuck := 0
		for _, concern := range c.Concerns() {
			stuck += len(concern.Names)
		}
		if a, b := c.Submissions[0].Gained(), c.Submissions[1].Gained(); a != run.annGained || b != run.bobGained || stuck != run.stuck {
			t.Errorf("run %d: ann %+v, bob %+v, %d stuck; want %+v", i+1, a, b, stuck, run)
		}
		previous = c
	}
}
