package trace

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// This file separates loading from the case. A student's functions can run before the first request,
// to fill a table or for a test call at the end of a file, and their events look like any others. So
// the recorded program first gets a sentinel: a request that the starter's main file refuses without
// calling the student's code. All events before that refusal belong to loading, and make no visits.
// Java loads a class only when a request needs it, so its recorder marks those events by itself.

// record runs the recorded program on a case, and returns an output for each of the case's requests.
// The events of loading begin with recorder.LoadingPrefix, unless the program has a main file of its
// own, or one that no longer refuses the sentinel.
func record(
	ctx context.Context, p *student.Program, limits student.Limits, c *counterexample.Case,
) ([]student.Output, error) {
	// An answer that is not flushed comes out after the events of later requests.
	if !p.UsesStarter() || c.Got.HasCause(group.Unflushed) {
		return p.RunOnce(ctx, limits, c.Conversation())
	}

	sentinel := []group.Request{{Op: student.UnknownStrategy}}
	outputs, err := p.RunOnce(ctx, limits, slices.Concat(sentinel, c.Conversation()))
	if err != nil {
		return nil, err
	}

	loading, outputs := outputs[0], outputs[1:]
	if !refusesSentinel(loading) {
		// Without an answer, the output can have events of the case too. So it takes a run without
		// the case to show that loading uses up the recording.
		alone, err := p.RunOnce(ctx, limits, sentinel)
		if err != nil {
			return nil, err
		}
		if loading = alone[0]; !isUsedUp(loading) {
			return p.RunOnce(ctx, limits, c.Conversation())
		}
	}

	marked := strings.ReplaceAll(loading.Printed, recorder.Prefix, recorder.LoadingPrefix)
	outputs[0].Printed = marked + "\n" + outputs[0].Printed
	return outputs, nil
}

// refusesSentinel reports whether the answer is an error that names the sentinel's strategy. Any other
// error may come from the student's assignor.
func refusesSentinel(o student.Output) bool {
	return o.Answer != nil && strings.Contains(o.Answer.Refusal, string(student.UnknownStrategy))
}

// isUsedUp reports whether the recorder has ended the program.
func isUsedUp(o student.Output) bool {
	return strings.Contains(o.Printed, "\t"+recorder.Stopped+"\t")
}

// functionValue matches a function in a value, as the recorders of Python, JavaScript and Java show it.
var functionValue = regexp.MustCompile(`\b(function|lambda)\b`)

// addLoading takes note of an event from while the program was loading.
func (r *recording) addLoading(kind string, at text.Place, values []string) {
	r.ranAtLoad = true
	if kind == recorder.Returns && slices.ContainsFunc(values, functionValue.MatchString) {
		r.returnedClosure[at] = true
	}
}
