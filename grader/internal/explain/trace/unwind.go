package trace

import (
	"path"
	"slices"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/text"
)

// unwind moves each interrupted visit behind the visits of its calls.
//
// A statement that ends is listed after the functions that it calls; see takeOpenVisit. One that throws has
// no event at its end, so its visit stands where it began. For n = take(4), a reader would learn that the line
// throws, and only then step through take.
func (r *recording) unwind(visits []Visit) {
	for i := 0; i < len(visits); i++ {
		if v := visits[i]; v.isInterrupted {
			end := i + r.countCalled(v, visits[i+1:])
			copy(visits[i:end], visits[i+1:])
			visits[end] = v
			r.unwind(visits[i:end])
			i = end
		}
	}
}

// countCalled returns how many of the visits that follow an interrupted one belong to its calls. Those lie in
// functions that have been entered since, unlike a catch block and its calls. They end with a return or a
// throw, unlike a deferred function in Go, or the next callback after an empty catch block.
//
// If no catch block follows at all, the calls need no such end, and may resume a generator.
func (r *recording) countCalled(caller Visit, later []Visit) (count int) {
	var called []block
	isInside := func(at text.Place) bool {
		return slices.ContainsFunc(called, func(b block) bool { return b.contains(at) })
	}

	hasResumed := false
	for i, v := range later {
		function, isEntered := r.entered(v)
		switch {
		case v.Request != caller.Request, v.calledFrom.IsKnown() && !isInside(v.calledFrom):
			return count
		case isInside(v.place):
		case isEntered:
			called = append(called, function)
		case v.resumes != nil:
			called, hasResumed = append(called, *v.resumes), true
		default:
			return count
		}

		if !hasResumed && (v.isInterrupted || v.kind == recorder.Returns) {
			count = i + 1
		}
	}

	if path.Ext(caller.File) == ".go" {
		return count
	}
	return len(later)
}

// entered returns the function that begins with a visit, if there is one.
func (r *recording) entered(v Visit) (function block, ok bool) {
	last, isFunction := r.functions[v.place]
	return block{first: v.place, last: last}, isFunction && v.kind == recorder.Entered
}

// markResumed sets Visit.resumes in a generator's first visit after each of its yields.
func (r *recording) markResumed() {
	var entered, suspended []block // entered has the latest function first.
	for i, v := range r.visits {
		isAround := func(b block) bool { return b.contains(v.place) }

		if function, ok := r.entered(v); ok {
			entered = slices.Insert(entered, 0, function)
		}
		if j := slices.IndexFunc(suspended, isAround); j >= 0 {
			r.visits[i].resumes = new(suspended[j])
			suspended = slices.Delete(suspended, j, j+1)
		}
		if j := slices.IndexFunc(entered, isAround); j >= 0 && v.yields() {
			suspended = append(suspended, entered[j])
		}
	}
}

// yields reports whether a visit leaves a generator suspended.
func (v Visit) yields() bool {
	hasGenerators := path.Ext(v.File) != ".go" && path.Ext(v.File) != ".java"
	return hasGenerators && !v.isInterrupted && slices.Contains(slices.Collect(words(v.Code)), "yield")
}
