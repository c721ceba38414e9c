package trace

import (
	"context"
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file separates loading from the case. A student's functions can run before the first request,
// to fill a table or for a test call at the end of a file, and their events look like any others. So
// the recorded program first gets a sentinel: a request that the starter's main file refuses without
// calling the student's code. All events before that refusal belong to loading, and make no visits.
// Java loads a class only when a request needs it, so its recorder marks those events by itself.

// recordCase runs the recorded program on a case, and returns an output for each of the case's requests.
// The events of loading begin with recorder.LoadingPrefix, unless the program has a main file of its
// own, or one with which the sentinel does not work.
func recordCase(
	ctx context.Context, p *student.Program, limits student.Limits, c *counterexample.Case,
) ([]student.Output, error) {
	// An answer that is not flushed comes out after the events of later requests.
	if !p.UsesStarter() || c.Got.HasCause(group.Unflushed) {
		return p.RunOnce(ctx, limits, c.Conversation())
	}
	return record(ctx, p, limits, c.Conversation())
}

// record is like recordCase for any requests. The program must use the starter's main file.
func record(
	ctx context.Context, p *student.Program, limits student.Limits, requests []group.Request,
) ([]student.Output, error) {
	// The main file may have been edited. A second sentinel shows whether it calls the student's code.
	sentinel := group.Request{Op: student.UnknownStrategy}
	outputs, err := p.RunOnce(ctx, limits, append([]group.Request{sentinel, sentinel}, requests...))
	if err != nil {
		return nil, err
	}
	first, second, outputs := outputs[0], outputs[1], outputs[2:]
	if second.Answer != nil && !strings.Contains(second.Printed, recorder.Prefix) {
		return withLoading(first, outputs), nil
	}

	// Either the sentinel does not work, or loading has used up the recording. If the main file skips
	// the sentinel, the case may have used it up instead, so it takes a run without the case to tell.
	alone, err := p.RunOnce(ctx, limits, []group.Request{sentinel})
	if err != nil {
		return nil, err
	}
	if strings.Contains(alone[0].Printed, "\t"+recorder.Stopped+"\t") {
		return withLoading(alone[0], outputs), nil
	}
	return p.RunOnce(ctx, limits, requests)
}

// withLoading marks the events of loading as such, and puts them in front of the first output.
func withLoading(loading student.Output, outputs []student.Output) []student.Output {
	marked := strings.ReplaceAll(loading.Printed, recorder.Prefix, recorder.LoadingPrefix)
	outputs[0].Printed = marked + "\n" + outputs[0].Printed
	return outputs
}

// dropTestCalls keeps a file's test calls and their data out of the listing. A test call is a line
// outside of all functions that calls a function of the exercise. The listing shows each declaration whose
// name it mentions, and in "result = assign_range(topics, members)" all three may be local names too.
// Only what is declared below the last function counts as data, since a test call can also use real globals.
func (r *recording) dropTestCalls(l submission.Language, file string) {
	var declarations []text.Place
	inTestCall := map[string]bool{}
	for at := (text.Place{File: file, Line: 1}); at.Line <= len(r.source[file]); at.Line++ {
		if last, isFunction := r.functions[at]; isFunction {
			at.Line, declarations = last, nil
			continue
		}
		if r.declared[at] != nil {
			declarations = append(declarations, at)
		}

		code, _ := r.code(at)
		if !l.CallsFunction([]byte(code)) {
			continue
		}
		for word := range words(code) {
			inTestCall[word] = true
		}
		// The call can be a later line of a declaration, such as a static block in Java.
		if n := len(declarations); n > 0 && at.Line <= r.declarations[declarations[n-1]] {
			delete(r.declared, declarations[n-1])
		}
	}

	for _, at := range declarations {
		r.declared[at] = slices.DeleteFunc(r.declared[at], func(name string) bool { return inTestCall[name] })
	}
}
