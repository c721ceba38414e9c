package line

import (
	"context"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/line/switches"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
)

// What a search may spend, and on what. The unit is one small request, which takes some
// tens of microseconds.
const (
	searchBudget = 60_000
	restartCost  = 500          // an edit ends the process
	hangCost     = searchBudget // the program waits, or is busy outside its own code

	roundsPerRequest = 1000 // of a loop that does not end
)

// runner asks the program that contains all edits.
type runner struct {
	program *student.Program
	limits  student.Limits
	leader  *student.Leader
	spent   int // see searchBudget
}

func newRunner(p *student.Program, limits student.Limits) *runner {
	return &runner{program: p, limits: limits, leader: p.Leader(limits)}
}

func (r *runner) close() { r.leader.Close() }

// restart forgets what earlier edits did: to global variables, and to the Leader, which
// asks slowly once a program has failed.
func (r *runner) restart() {
	r.close()
	r.leader = r.program.Leader(r.limits)
}

// trial is some questions to the program with one edit.
type trial struct {
	switches.Switch
	rounds    int // for each question
	questions []group.Question

	answers []group.Answer // so far
	reached bool           // the process had been at the slot before
}

// run answers all questions of the trials. It sends them at once, which is much faster than
// one trial after the other. What is lost with a process, or is beyond the Leader's
// allowance, is asked again.
func (r *runner) run(ctx context.Context, trials []*trial) {
	for len(trials) > 0 {
		var requests []group.Question
		for _, t := range trials {
			requests = append(requests, group.Question{Op: group.Op(t.Order(t.rounds))})
			requests = append(requests, t.open()...)
		}
		answers, run := r.leader.Ask(ctx, requests)
		r.spent += len(requests)
		if slices.ContainsFunc(answers, isLost) {
			r.restart()
			r.spent += failureCost(run)
		}

		var unfinished []*trial
		for _, t := range trials {
			n := 1 + len(t.open())
			r.record(t, answers[0], answers[1:n])
			answers = answers[n:]

			if len(t.open()) > 0 {
				unfinished = append(unfinished, t)
			}
		}
		trials = unfinished
	}
}

func (t *trial) open() []group.Question { return t.questions[len(t.answers):] }

// record keeps the answers that the program gave with the edit, up to the question that
// ended its process. If the budget is spent, the later questions get a fault, too.
func (r *runner) record(t *trial, toOrder group.Answer, answers []group.Answer) {
	noAnswer := group.Answer{Fault: &group.Fault{Kind: group.Exited}}
	t.reached = toOrder.Refusal == switches.Reached

	switch end := slices.IndexFunc(answers, isLost); {
	case toOrder.HasFault(group.NotAsked):
	case isLost(toOrder): // the program does not even read its input
		r.spent += searchBudget
	case end < 0:
		t.answers = append(t.answers, answers...)
	default:
		t.answers = slices.Concat(t.answers, answers[:end], []group.Answer{noAnswer})
		r.spent += restartCost
	}

	for i, a := range t.answers {
		if a.Refusal == switches.TooLong {
			t.answers[i] = group.Answer{Fault: &group.Fault{Kind: group.TimedOut}}
			r.spent += min(t.rounds/roundsPerRequest, restartCost)
		}
	}
	if r.spent >= searchBudget {
		t.answers = append(t.answers, slices.Repeat([]group.Answer{noAnswer}, len(t.open()))...)
	}
}

// failureCost returns what it costs that a process was lost.
func failureCost(run group.Run) int {
	if run.Exited {
		return restartCost
	}
	return hangCost
}

// isLost reports whether the process ended before it gave an answer. A panic does not end
// it, and gives a malformed answer.
func isLost(a group.Answer) bool {
	return a.Refusal == switches.NoOrder || a.Fault != nil && !a.HasFault(group.Malformed)
}

// edited is the program with one edit, as a group.Leader.
type edited struct {
	*runner
	edit edit
}

func (e edited) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	t := &trial{Switch: e.edit.Switch, rounds: thorough.rounds(questions), questions: questions}
	e.run(ctx, []*trial{t})
	return t.answers, group.Run{}
}

// patience is how many rounds of loops a question may take for each unit of its size.
type patience int

const (
	quick    patience = 8   // enough for an ordinary program; many edits make a loop endless
	thorough patience = 500 // enough for a clumsy one
)

func (p patience) rounds(questions []group.Question) int {
	const minSize = 100

	size := minSize
	for _, q := range questions {
		size = max(size, (&evidence.Case{Question: q}).Size())
	}
	return int(p) * size
}
