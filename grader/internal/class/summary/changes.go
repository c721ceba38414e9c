package summary

import (
	"fmt"
)

// compare notes what has changed since the previous run. If nothing has, it keeps the
// changes of that run, so that repeating the command does not hide them.
func (c *Class) compare(previous *Class) {
	old := map[string]Entry{}
	for _, e := range previous.Submissions {
		old[e.Name] = e
	}

	hasChanged := false
	for i, e := range c.Submissions {
		before := old[e.Name]
		if e.Score != nil && before.Score != nil && (e.Program != before.Program || *e.Score != *before.Score) {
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

// Gained returns how many points the submission has more than in the previous run.
func (e Entry) Gained() int {
	if e.Before == nil {
		return 0
	}
	return e.Points - e.Before.Points
}

// isStuck reports whether the program has changed since the previous run, and still has the
// same thing to fix first.
func (e Entry) isStuck() bool {
	if e.Before == nil || len(e.ToFix) == 0 || len(e.Before.ToFix) == 0 {
		return false
	}
	return e.Program != e.Before.Program && e.ToFix[0] == e.Before.ToFix[0]
}

// Changes says how many submissions have changed since the previous run, or returns "".
func (c *Class) Changes() string {
	var gained, lost, same int
	for _, e := range c.Submissions {
		switch {
		case e.Gained() > 0:
			gained++
		case e.Gained() < 0:
			lost++
		case e.Before != nil:
			same++
		}
	}

	if gained+lost+same == 0 {
		return ""
	}
	return fmt.Sprintf("Since the previous run, %d gained points, %d lost points, "+
		"and %d changed without a difference in points.", gained, lost, same)
}
