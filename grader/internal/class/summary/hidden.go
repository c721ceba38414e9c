package summary

import (
	"fmt"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// hiddenRules counts how the programs that pass all public rules do on the hidden ones. If most of them
// fail one, it probably asks for something that no public rule teaches.
type hiddenRules struct {
	finished int
	failures []hiddenFailure
}

// A hiddenFailure is a hidden rule, and the finished programs that fail it.
type hiddenFailure struct {
	rule string
	by   []string
}

func (f hiddenFailure) key() string { return f.rule }

func (h *hiddenRules) add(name string, r *report.Report) {
	if !r.HasRun() {
		return
	}

	var failed []string
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			switch {
			case rule.Points == rule.Of:
			case !rule.Hidden:
				return
			default:
				failed = append(failed, text.EscapeLine(rule.Name+" in level "+level.ID))
			}
		}
	}

	h.finished++
	for _, rule := range failed {
		failure := findOrAdd(&h.failures, hiddenFailure{rule: rule})
		failure.by = append(failure.by, name)
	}
}

// unfairRules returns a concern for each hidden rule that most finished programs fail. A single program,
// as in a run of late work, shows nothing about a rule.
func (c *Class) unfairRules() []concern {
	var all []concern
	for _, f := range c.hidden.failures {
		if len(f.by) < 2 || 2*len(f.by) <= c.hidden.finished {
			continue
		}

		detail := fmt.Sprintf("%d of the %d programs that pass all public rules fail it", len(f.by), c.hidden.finished)
		all = append(all, concern{
			Title:   "A hidden rule may be unfair",
			Why:     "Does a public rule teach what it asks for? The command shows why one program fails.",
			Who:     []gradebook.Remark{{Name: f.rule, Detail: detail}},
			Command: c.Appeal(f.by[0]),
		})
	}
	return all
}
