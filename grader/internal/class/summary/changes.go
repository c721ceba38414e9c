package summary

import (
	"fmt"

	"muster/grader/internal/class/gradebook"
)

// compare sets Before for each submission whose program or score has changed since the previous
// run. If nothing has changed, compare carries over the changes that the previous run reported, so
// that repeating the command does not hide them.
func (c *Class) compare(previous *Class) {
	old := map[string]Entry{}
	for _, e := range previous.Submissions {
		old[e.Name] = e
	}

	hasChanged := false
	for i, e := range c.Submissions {
		before := old[e.Name]
		if e.Score != nil && before.Score != nil && (e.hasOtherProgram(before) || *e.Score != *before.Score) {
			before.Before = nil
			c.Submissions[i].Before = &before
			hasChanged = true
		}
	}
	if hasChanged {
		return
	}

	for i, e := range c.Submissions {
		if e.Score != nil {
			c.Submissions[i].Before = old[e.Name].Before
		}
	}
}

// hasOtherProgram reports whether the student has changed the program since an earlier run. Program alone
// cannot tell, since another version of Muster may count other files of the same upload as the student's.
func (e Entry) hasOtherProgram(before Entry) bool {
	isSameUpload := e.Checksum != "" && e.Checksum == before.Checksum
	return !isSameUpload && e.Program != before.Program
}

// scale returns the maximum score: that of the cells, or else the total points of this run.
// The previous run may have had a different total, so the scores of both runs are converted to this
// scale before they are compared.
func (c *Class) scale() float64 {
	if c.Maximum != 0 {
		return c.Maximum
	}

	total := c.GradedBy.Points
	for _, e := range c.Submissions {
		if e.Score != nil {
			total = max(total, e.Of)
		}
	}
	return float64(total)
}

func (c *Class) findGains() {
	scale := c.scale()
	for i, e := range c.Submissions {
		if e.Before != nil && !e.IsSet && e.Of > 0 && e.Before.Of > 0 {
			c.Submissions[i].Gained = hundredths(e.on(scale) - e.Before.on(scale))
		}
	}
}

func (e Entry) on(scale float64) float64 {
	return hundredths(scale * float64(e.Points) / float64(e.Of))
}

// losers returns everybody who has fewer points than in the previous run.
func (c *Class) losers() []gradebook.Remark {
	var all []gradebook.Remark
	scale := c.scale()
	for _, e := range c.Submissions {
		if e.Gained < 0 {
			change := fmt.Sprintf("was %v, is now %v", e.Before.on(scale), e.on(scale))
			all = append(all, e.remark(change))
		}
	}
	return all
}

// isStuck reports whether the program has changed since the previous run, but the first problem to
// fix is still the same.
func (e Entry) isStuck() bool {
	if e.Before == nil || len(e.ToFix) == 0 || len(e.Before.ToFix) == 0 {
		return false
	}
	return e.hasOtherProgram(*e.Before) && e.ToFix[0] == e.Before.ToFix[0]
}

// Changes says how many submissions have changed since the previous run. It returns "" if none has
// changed. It also returns "" if there is a gradebook, since the changes to the gradebook are
// reported instead.
func (c *Class) Changes() string {
	if c.Gradebook != nil {
		return ""
	}

	var gained, lost, same int
	for _, e := range c.Submissions {
		switch {
		case e.Gained > 0:
			gained++
		case e.Gained < 0:
			lost++
		case e.Before != nil:
			same++
		}
	}

	if gained+lost+same == 0 {
		return ""
	}

	scale := fmt.Sprint("on a scale of ", c.scale())
	if c.Adjusted != nil {
		scale += ", before any bonus or deduction"
	}
	return fmt.Sprintf("Since the previous run, %s: %d gained points, %d lost points, "+
		"and %d changed without a difference in points.", scale, gained, lost, same)
}
