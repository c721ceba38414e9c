package quiz

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A Finding has the questions on a student's code, or says why there are none.
type Finding struct {
	Excerpt *Excerpt

	// Reason has one or more sentences for the key. It is "" if there is an Excerpt.
	Reason string
}

func (f Finding) answers() []int {
	if f.Excerpt == nil {
		return nil
	}
	return []int{f.Excerpt.Questions[0].Answer(), f.Excerpt.Questions[1].Answer()}
}

// doesNotRun is the finding for a program that cannot be built or started.
var doesNotRun = Finding{Reason: "The program does not build or start."}

// A Task says what to look for in one upload.
type Task struct {
	Syllabus Syllabus

	// Seeds has the result of Quiz.seeds for each student of the upload.
	Seeds [][]uint64

	// Trials say which of the upload's programs was graded.
	Trials report.Trials
}

// Examine builds and runs a program, and returns a Finding for each student of a task. An error is the fault of the
// machine.
func Examine(ctx context.Context, s *submission.Submission, limits student.Limits, task Task) ([]Finding, error) {
	forAll := func(f Finding) []Finding { return slices.Repeat([]Finding{f}, len(task.Seeds)) }
	if !s.RunsGradersMain() {
		return forAll(Finding{Reason: "The program has a main file of its own, so its input is not known."}), nil
	}

	program, err := student.BuildSubmission(ctx, *s, limits)
	if isBroken(err) {
		return forAll(doesNotRun), nil
	} else if err != nil {
		return nil, err
	}
	defer program.Close()

	recorder, err := trace.NewRecorder(ctx, program, limits)
	if isBroken(err) {
		return forAll(Finding{Reason: "The program cannot be recorded."}), nil
	} else if err != nil {
		return nil, err
	}
	defer recorder.Close()

	x := &examiner{program: program, recorder: recorder, limits: limits, syllabus: task.Syllabus}
	findings := make([]Finding, len(task.Seeds))
	for i, seeds := range task.Seeds {
		for _, seed := range seeds {
			if findings[i], err = x.examine(ctx, seed, findings[i].answers()); err != nil {
				return nil, err
			}
		}
	}
	return findings, nil
}

func isBroken(err error) bool {
	_, ok := errors.AsType[*student.Broken](err)
	return ok
}

// An examiner looks for questions on one program.
type examiner struct {
	program  *student.Program
	recorder *trace.Recorder
	limits   student.Limits
	syllabus Syllabus
}

// An obstacle says why there are no questions on some code. It completes a sentence such as "The assignor ...".
type obstacle string

func (o obstacle) Error() string { return string(o) }

const (
	errNotWritten  obstacle = "is not written yet"
	errNoAnswer    obstacle = "crashes or does not end"
	errNotRecorded obstacle = "runs too many lines, or cannot be recorded"
	errNoQuestion  obstacle = "has no two simple assignments whose numbers can be worked out in time, but not guessed"
	errTooLong     obstacle = "does not fit on a page"
	errNotInSight  obstacle = "may depend on something that a sheet cannot show, such as chance, a thread, " +
		"a cache or the order of a map or set"
)

var partNames = map[group.Op]string{group.Assign: "assignor", group.Decode: "decoder"}

// examine takes the first input for which there are two questions. Neither has an answer of an earlier sitting.
func (x *examiner) examine(ctx context.Context, seed uint64, earlier []int) (Finding, error) {
	why := map[group.Op]obstacle{}
	for _, input := range x.syllabus.inputs(newRandom(seed)) {
		if why[input.Op] == errTooLong || why[input.Op] == errNotInSight {
			continue // A smaller input runs the same code.
		}

		known := append(countable(input), earlier...)
		e, facts, err := x.study(ctx, input, known)
		if err == nil {
			e.Questions = choose(newRandom(seed), facts, known)
			return Finding{Excerpt: e}, nil
		}
		o, isObstacle := errors.AsType[obstacle](err)
		if !isObstacle {
			return Finding{}, err
		}
		why[input.Op] = o
	}

	var reasons []string
	for _, op := range slices.Backward(x.syllabus.Ops) {
		reasons = append(reasons, fmt.Sprintf("The %s %v.", partNames[op], why[op]))
	}
	return Finding{Reason: strings.Join(reasons, " ")}, nil
}

// callsPerProcess is how many calls of one process must agree: first the input, as on the sheet, and then copies with
// other names. They share one recording, which has room for more lines than anybody could follow.
const callsPerProcess = 12

// processes says how many processes must agree, each with its own hash seed. Java's order of a HashMap follows from
// the names alone, and JavaScript keeps the order of insertion. Go walks a map of two keys in the other order only one
// time in eight, so that 120 calls miss it once in nine million.
var processes = [...]int{submission.Go: 10, submission.Python: 2, submission.JavaScript: 1, submission.Java: 1}

// namesSeed is the seed of all renamed copies. With it, those of one process put a HashMap into every order.
const namesSeed = 35

// study returns the code that runs for an input, and the facts that hold in all calls. They are enough for two
// questions without the known answers. The error is an obstacle, unless it is the machine's.
func (x *examiner) study(ctx context.Context, input group.Request, known []int) (e *Excerpt, facts []*fact, err error) {
	if x.program.Placeholder(input.Op).IsKnown() {
		return nil, nil, errNotWritten
	}

	var s source
	var functions map[text.Place]bool
	r := newRandom(namesSeed)
	for hashSeed := range processes[x.program.Language] {
		recording, err := x.record(ctx, hashSeed, append(withCopies(r, input), larger(input)))
		if err != nil {
			return nil, nil, err
		}
		if e == nil { // All recordings have the same code.
			s = newSource(recording, x.program.Language)
			if e, err = s.excerpt(input); err != nil {
				return nil, nil, err
			}
			facts, functions = s.emptyFacts(e), s.functionsOf(s.Calls[0])

			histories := s.follow(s.Calls[callsPerProcess])
			for _, f := range facts {
				f.inLarger = histories[f.Place].valuesOf(f.variable)
			}
		}

		for _, call := range recording.Calls[:callsPerProcess] {
			if !maps.Equal(s.functionsOf(call), functions) {
				return nil, nil, errNotInSight
			}
			histories := s.follow(call)
			facts = slices.DeleteFunc(facts, func(f *fact) bool { return !f.observe(histories[f.Place]) })
		}
		if choose(newRandom(0), facts, known) == nil {
			return nil, nil, errNoQuestion
		}
	}
	return e, facts, nil
}

// withCopies returns an input, and its renamed copies for one process.
func withCopies(r *rand.Rand, input group.Request) []group.Request {
	requests := []group.Request{input}
	for range callsPerProcess - 1 {
		requests = append(requests, newRenaming(r, input).apply(input))
	}
	return requests
}

// record records one process. With the hash seed of the grading, it first runs the program as it is written, to see
// that the recorder does not change its answers.
func (x *examiner) record(ctx context.Context, hashSeed int, requests []group.Request) (*trace.Recording, error) {
	// The requests share one timeout, and a recorded program is slower. Neither may decide what is on a sheet.
	const slowdown = 3

	limits := x.limits
	limits.Request *= slowdown
	var plain []student.Output
	if hashSeed == limits.HashSeed {
		var err error
		if plain, err = x.program.RunOnce(ctx, limits, requests); err != nil {
			return nil, err
		}
		if plain[len(plain)-1].Answer == nil {
			return nil, errNoAnswer
		}
	}

	limits.HashSeed = hashSeed
	recording, err := x.recorder.Record(ctx, limits, requests)
	if errors.Is(err, trace.ErrIncomplete) || err == nil && plain != nil && !agrees(recording.Calls, plain) {
		return nil, errNotRecorded
	}
	return recording, err
}

// agrees reports whether a recorded call has the same answer as the program itself. One is enough, since the answers
// of a wrong program may vary.
func agrees(calls []trace.Call, plain []student.Output) bool {
	for i, call := range calls {
		if a := *plain[i].Answer; group.Same(call.Answer, a) || call.Answer.Fault != nil && a.Fault != nil {
			return true
		}
	}
	return false
}
