package report

import (
	"cmp"
	"fmt"
	"slices"
)

// Compare notes what has changed since the previous run, which may be nil. If nothing
// has, the class is compared with the run before that, so that running the command
// again does not hide the changes.
func (c *Class) Compare(previous *Class) {
	if previous == nil {
		return
	}
	old := map[string]ClassEntry{}
	for _, e := range previous.Submissions {
		old[e.Name] = e
	}
	changed := false
	for i, e := range c.Submissions {
		before := old[e.Name]
		areGraded := before.Of > 0 && e.Of > 0
		if areGraded && (e.Program != before.Program || e.Points != before.Points || e.Passed != before.Passed) {
			before.Before, changed = nil, true
			c.Submissions[i].Before = &before
		}
	}
	for i, e := range c.Submissions {
		if !changed {
			c.Submissions[i].Before = old[e.Name].Before
		}
	}
}

// Gained returns how many points the submission has more than in the previous run.
func (e ClassEntry) Gained() float64 {
	if e.Before == nil {
		return 0
	}
	return e.Points - e.Before.Points
}

// isStuck reports whether the student has changed the program since the previous
// run, and still has the same thing to fix first.
func (e ClassEntry) isStuck() bool {
	return e.Before != nil && e.Program != e.Before.Program &&
		len(e.ToFix) > 0 && len(e.Before.ToFix) > 0 && e.ToFix[0] == e.Before.ToFix[0]
}

// Changes says how many submissions have changed since the previous run, or
// returns "" if none has.
func (c *Class) Changes() string {
	var count [3]int // of those with fewer, as many and more points
	for _, e := range c.Submissions {
		if e.Before != nil {
			count[1+cmp.Compare(e.Gained(), 0)]++
		}
	}
	if count == [3]int{} {
		return ""
	}
	return fmt.Sprintf("Since the previous run, %d gained points, %d lost points, and %d changed without a difference in points.", count[2], count[0], count[1])
}

// concern is a reason to talk to some students.
type concern struct {
	Title, Why string
	Names      []string
}

// Concerns returns the reasons that somebody has.
func (c *Class) Concerns() []concern {
	all := []concern{
		{Title: "Not graded", Why: "This is not the students' fault."},
		{Title: "Not started", Why: "Nothing is written yet."},
		{Title: "Does not run", Why: "The program does not build, or it does not start."},
		{Title: "Stuck", Why: "The program has changed since the previous run, but the first thing to fix is the same."},
	}
	for _, e := range c.Submissions {
		i := 3
		switch {
		case e.Verdict == NotGraded:
			i, all[0].Why = 0, "This is not the students' fault. The last problem was: "+e.Next
		case e.Verdict == Broken:
			i = 2
		case !e.Started:
			i = 1
		case !e.isStuck():
			continue
		}
		all[i].Names = append(all[i].Names, e.Name)
	}
	return slices.DeleteFunc(all, func(c concern) bool { return c.Names == nil })
}
