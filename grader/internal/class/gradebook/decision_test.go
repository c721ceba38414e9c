package gradebook

import (
	"fmt"
	"slices"
	"testing"
)

// A state is one combination of the arguments of decide.
type state struct {
	cell    shownCell
	history rowHistory
	result  result
	allowed Permissions
}

func (s state) decide() decision { return decide(s.cell, s.history, s.result, s.allowed) }

// with returns s with one more adjustment.
func (s state) with(a Adjustment) state {
	s.result.adjustments = append(slices.Clone(s.result.adjustments), a)
	return s
}

// imported returns the state of the next run, after the import and a new download.
func (s state) imported() state {
	d := s.decide()
	s.cell.value, s.cell.hasNewBytes, s.history, s.allowed = d.after, true, d.history, Permissions{}
	return s
}

var (
	bonus     = Adjustment{verb: add, amount: 2}
	penalty   = Adjustment{verb: deduct, amount: 50, isPercent: true}
	setTo7    = Adjustment{verb: set, amount: 7}
	withholds = Adjustment{verb: withhold}
)

// byHand is a score that Muster never writes in these states.
const byHand value = "13"

// statesWith returns each combination of a cell, a result and permissions with a history.
func statesWith(h rowHistory) []state {
	var all []state
	for _, v := range []value{empty, "0", "7", "10", byHand, "20", "EX"} {
		for _, program := range []value{empty, "10", "20"} {
			for _, adjustments := range [][]Adjustment{nil, {bonus}, {penalty}, {setTo7}, {withholds}} {
				for _, allowed := range []Permissions{{}, {Lower: true}, {Overwrite: true}, {Skipped: true}} {
					for _, hasNewBytes := range []bool{true, false} {
						all = append(all, state{
							cell:    shownCell{value: v, decimals: decimals, hasNewBytes: hasNewBytes},
							history: h,
							result:  result{Scale: Scale{Maximum: 20}, program: program, adjustments: adjustments},
							allowed: allowed,
						})
					}
				}
			}
		}
	}
	return all
}

// allStates returns the states of a first run, and those of a second run after each of them.
func allStates() []state {
	first := slices.DeleteFunc(statesWith(rowHistory{}), func(s state) bool { return !s.cell.hasNewBytes })
	all, isKnown := slices.Clone(first), map[string]bool{}
	for _, s := range first {
		d := s.decide()
		for _, h := range []rowHistory{d.history, d.history.withImported(d.after)} {
			if key := fmt.Sprint(h); !isKnown[key] {
				isKnown[key] = true
				all = append(all, statesWith(h)...)
			}
		}
	}
	return all
}

func TestPromisesInAllStates(t *testing.T) {
	promises := map[string]func(s state, d decision) bool{
		"only writing changes a cell, and only to a number": func(s state, d decision) bool {
			return d.action != write && d.after == s.cell.value || d.action == write && d.after.isNumber()
		},
		"each reason has one action": func(_ state, d decision) bool {
			return (d.action == write) == (d.reason < waived) || d.reason == waived
		},
		"a person's score is never replaced unasked": func(s state, d decision) bool {
			isAsked := s.allowed.Overwrite || d.reason == retried || s.result.has(set)
			return s.cell.value != byHand || d.after == byHand || isAsked
		},
		"a locked, excused or withheld cell stays": func(s state, d decision) bool {
			isBarred := s.cell.value == "EX" || s.result.has(withhold)
			s.cell.isLocked = true
			return s.decide().action == leave && (!isBarred || d.action == leave)
		},
		"a bonus never lowers a score": func(s state, d decision) bool {
			after := s.with(bonus).decide().after
			return !after.isBelow(d.after) && (after != empty || d.after == empty)
		},
		"a regrade lowers no score unasked, once a download has shown it": func(s state, d decision) bool {
			if d.action != write && s.result.adjustments != nil {
				return true // The adjustments may hide a rise.
			}
			s = s.imported()
			before := s.decide()
			s.result.program = "1"
			return !s.decide().after.isBelow(before.after) || before.reason == orphaned
		},
		"deleting an adjustment undoes it": func(s state, _ decision) bool {
			if !s.cell.hasNewBytes || s.allowed != (Permissions{}) {
				return true // After an import, these states are like the others.
			}
			s = s.imported().imported()
			for _, a := range []Adjustment{bonus, penalty, {verb: set, amount: 3}, withholds} {
				undone := s.with(a).imported()
				undone.result = s.result
				d := undone.decide()
				if d.reason == waived && d.after == s.result.program {
					continue
				}
				if d.after != s.cell.value && d.reason != orphaned {
					return false
				}
			}
			return true
		},
		"the cell gets its score, or has a reason that is listed": func(s state, d decision) bool {
			want, _ := s.result.adjust(s.result.program)
			isListed := d.reason > current || d.isKept() || d.reason == restored || d.action == repeat
			return d.after == want || isListed
		},
		"a run that changes no cell raises nobody": func(s state, _ decision) bool {
			s = s.imported().imported()
			mistaken := s
			mistaken.result.program = "19"
			mistaken.history = mistaken.decide().history

			s.result.adjustments = nil
			mistaken.result = s.result
			return !s.decide().after.isBelow(mistaken.decide().after)
		},
		"a score that needs a sentence has one": func(_ state, d decision) bool {
			return !d.after.isNumber() || d.reason == withheld || d.explanation().sentence != ""
		},
		"after the import, nothing is left to write": func(s state, d decision) bool {
			return s.allowed.Skipped || s.imported().decide().after == d.after
		},
	}

	reasons := map[reason]bool{}
	for _, s := range allStates() {
		d := s.decide()
		reasons[d.reason] = true
		for promise, holds := range promises {
			if !holds(s, d) {
				t.Errorf("%s, but\n%+v gives\n%+v", promise, s, d)
				delete(promises, promise)
			}
		}
	}

	for why := range departed + 1 {
		if _, isExplained := explanations[why]; !isExplained {
			t.Errorf("the reason %d has no explanation", why)
		}
		if !reasons[why] && !slices.Contains([]reason{converted, locked, unmatched, departed}, why) {
			t.Errorf("no state has the reason %d", why)
		}
	}
}
