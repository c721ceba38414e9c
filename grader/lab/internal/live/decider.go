package live

import (
	"cmp"
	"context"
	"fmt"
	"regexp"
	"slices"
	"sync"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// maxProblems is how many problems of one answer are shown.
const maxProblems = 4

// StudentLeader is a student's program in the role of the group leader. It must be safe for
// concurrent use.
type StudentLeader interface {
	group.Leader

	// Status says whether the program can currently lead with an assignor.
	Status(assignor string) Status
}

// Status is the state of a StudentLeader. Its texts are safe to print.
type Status struct {
	Leads    bool `json:"leads"`
	Building bool `json:"building"`

	// Built is the time of day at which a program that leads was built.
	Built string `json:"built"`

	// Text describes the state in sentences.
	Text string `json:"text"`

	// Output is the compiler's output, or the program's own output if it failed to start.
	Output string `json:"output"`
}

// Verdict says whether the answer of a StudentLeader is correct.
type Verdict string

// The verdicts.
const (
	NotAsked Verdict = "not asked" // The reference has answered instead of the program.
	Correct  Verdict = "correct"
	Wrong    Verdict = "wrong"

	// IgnoresStatic means that the answer would be correct if no member were static, as that of a
	// student who has not reached the level about them. Only "lab member" can give this verdict: on
	// the page and in the demo, the static members also come first by id.
	IgnoresStatic Verdict = "ignores static members"
)

// Decision is the leader's answer in one rebalance, with the verdict on it.
type Decision struct {
	Verdict Verdict `json:"verdict"`

	// Built is the Status.Built of the program that has answered.
	Built string `json:"built"`

	// Problems says what is wrong with the answer, in sentences that are safe to print.
	Problems []string `json:"problems"`

	// Expected is the correct assignment, keyed by the members' short names. It is nil for the
	// sticky strategies, which have several correct answers.
	Expected group.Assignment `json:"-"`

	// NoAssignment is true if the program has crashed, or has answered with anything but an assignment.
	NoAssignment bool `json:"noAssignment"`

	// Sent is the assignment that goes to the group, keyed by member id.
	Sent group.Assignment `json:"-"`

	// Omitted lists the names of the members that are missing from Sent.
	Omitted []string `json:"-"`

	// Err says why the request could not be sent to the program. It is never the program's fault.
	Err error `json:"-"`

	request group.Request

	// nextRound is the request that should follow in cooperative-sticky, or nil if no further round
	// is due.
	nextRound *group.Request

	generation int32
}

// Decider makes and judges the assignments of a group. The members in one process share it.
type Decider struct {
	// Program makes the assignments. If it is nil or cannot lead, the reference makes them.
	Program StudentLeader

	// names maps a member id without its random suffix to the member's short name.
	names sync.Map

	mu   sync.Mutex
	last Decision
}

// decide gets an answer to req from the program or the reference, and judges it. The members of req
// must have their Topics set, even for group.Lead.
func (d *Decider) decide(ctx context.Context, assignor string, req group.Request) *Decision {
	d.mu.Lock()
	defer d.mu.Unlock()

	d.sortByArrival(req.Members)
	if next := d.last.nextRound; next != nil && isSameGroup(*next, req) {
		req.Earlier = next.Earlier
	}

	names := d.namesOf(req.Members)
	answer := reference.Leader{}.Answer(req)
	decision := Decision{Verdict: NotAsked, request: req}
	if !req.Op.HasManyAnswers() {
		decision.Expected = names.rename(answer).Assignment
	}

	var status Status
	if d.Program != nil {
		status = d.Program.Status(assignor)
	}
	if status.Leads {
		got, err := d.Program.Send(ctx, req)
		decision.Err = err
		if err == nil {
			answer, decision.Built = got, status.Built
			decision.Verdict, decision.Problems = judge(req, answer, names)
		}
	}

	decision.Sent, decision.NoAssignment = answer.Assignment, answer.Assignment == nil
	for _, m := range req.Members {
		if _, named := decision.Sent[m.ID]; !named {
			decision.Omitted = append(decision.Omitted, names.of(m.ID))
		}
	}
	if next, ok := reference.NextRound(req, answer); ok {
		decision.nextRound = &next
	}
	d.last = decision
	return &decision
}

func judge(req group.Request, a group.Answer, names memberNames) (Verdict, []string) {
	problems := reference.Judge(req, a)
	if len(problems) == 0 {
		return Correct, nil
	}

	if named := names.problems(req, a); len(named) > 0 {
		problems = named
	}
	if more := len(problems) - maxProblems; more > 1 {
		problems = append(problems[:maxProblems], fmt.Sprintf("and %d more differences", more))
	}
	if a.Place.IsKnown() {
		problems = append(problems, "that happens at "+a.Place.String())
	}

	req.Members = slices.Clone(req.Members)
	for i := range req.Members {
		req.Members[i].InstanceID = nil
	}
	if len(reference.Judge(req, a)) == 0 {
		return IgnoresStatic, problems
	}
	return Wrong, problems
}

// sortByArrival restores the order of arrival: new members come after those of the last request.
// franz-go sorts the members by id, which would hide the mistake of a program that does not sort.
func (d *Decider) sortByArrival(members []group.Member) {
	seniority := map[string]int{}
	for i, m := range d.last.request.Members {
		seniority[m.ID] = len(d.last.request.Members) - i
	}
	slices.SortStableFunc(members, func(a, b group.Member) int {
		return cmp.Compare(seniority[b.ID], seniority[a.ID])
	})
}

// isSameGroup reports whether two requests have the same topics, members and owners.
func isSameGroup(a, b group.Request) bool {
	return slices.Equal(a.Topics, b.Topics) && slices.EqualFunc(a.Members, b.Members, isSameMember)
}

func isSameMember(a, b group.Member) bool {
	ownedByA := group.Answer{Assignment: group.Assignment{a.ID: a.Owned}}
	ownedByB := group.Answer{Assignment: group.Assignment{b.ID: b.Owned}}
	return slices.Equal(a.Topics, b.Topics) && group.Same(ownedByA, ownedByB)
}

// memberNames maps member ids to short, unique names.
type memberNames map[string]string

// randomPart matches the UUID that a coordinator appends to a client id or an instance id to form a
// member id.
var randomPart = regexp.MustCompile(`-[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}$`)

func (d *Decider) namesOf(members []group.Member) memberNames {
	names := memberNames{}
	taken := map[string]bool{}
	for _, m := range members {
		name := randomPart.ReplaceAllString(m.ID, "")
		if known, ok := d.names.Load(name); ok {
			name = known.(string)
		}
		if !taken[name] {
			taken[name] = true
			names[m.ID] = name
		}
	}
	return names
}

func (n memberNames) of(id string) string { return cmp.Or(n[id], id) }

func (n memberNames) rename(a group.Answer) group.Answer {
	if a.Assignment != nil {
		a.Assignment = a.Assignment.Renamed(n.of)
	}
	return a
}

// problems says what is wrong with an answer, with names in place of ids.
func (n memberNames) problems(req group.Request, a group.Answer) []string {
	if !req.Op.HasManyAnswers() { // Rename only the answers, since the correct one depends on the ids.
		return group.Diff(n.rename(reference.Leader{}.Answer(req)), n.rename(a))
	}

	named := group.Request{Op: req.Op, Topics: req.Topics}
	for _, m := range req.Members {
		m.ID = n.of(m.ID)
		named.Members = append(named.Members, m)
	}
	for _, earlier := range req.Earlier {
		named.Earlier = append(named.Earlier, earlier.Renamed(n.of))
	}
	return reference.Judge(named, n.rename(a))
}
