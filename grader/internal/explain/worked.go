package explain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// maxWorkedSteps limits a worked answer to a screen or two. Only a case that fails because of its
// size needs more steps.
const maxWorkedSteps = 24

// WorkedAnswer returns the steps that lead to a correct answer to req, each as a sentence or two. It
// never shows code. The results come from the reference leader, so they agree with the tests.
func WorkedAnswer(req group.Request) []string {
	w := &working{Request: req, correct: reference.Leader{}.Answer(req)}
	switch req.Op {
	case group.Decode:
		w.decode()
	case group.Lead:
		w.lead()
	case group.Assign:
		w.assignRange()
	case group.RoundRobin:
		w.assignRoundRobin()
	case group.Sticky, group.Cooperative:
		w.assignSticky()
	}

	if more := len(w.steps) - maxWorkedSteps; more > 1 {
		return append(w.steps[:maxWorkedSteps], fmt.Sprintf("And so on, for %d more steps.", more))
	}
	return w.steps
}

// addFirstExample helps a student who has not written this code yet: it sets p.Worked to the worked
// answer for the rule's first failed test. If the rule only requires decoding a subscription's
// version, the steps for the remaining fields are left out.
func (p *Problem) addFirstExample(ctx context.Context, rule FailedRule) {
	req := rule.Failed[0].Request
	p.Worked = WorkedAnswer(req)
	if req.Op != group.Decode {
		return
	}

	if rule.Passes(ctx, versionReader{}) {
		p.Worked = []string{p.Worked[0], "Return this version, with no topics. That passes the first rule."}
	}
	p.Worked = slices.Insert(p.Worked, 0, fmt.Sprintf("The bytes are % x.", req.Metadata))
}

// versionReader decodes the version of a subscription, and nothing else.
type versionReader struct{}

func (versionReader) Send(_ context.Context, req group.Request) (group.Answer, error) {
	answer := reference.Leader{}.Answer(req)
	if s := answer.Subscription; s != nil {
		answer.Subscription = &group.Subscription{Version: s.Version}
	}
	return answer, nil
}

// working collects the steps of a worked answer.
type working struct {
	group.Request
	correct group.Answer
	steps   []string
}

func (w *working) say(format string, args ...any) {
	const maxColumns = 300
	w.steps = append(w.steps, text.TruncateMiddle(fmt.Sprintf(format, args...), maxColumns))
}

func (w *working) decode() {
	end := 0
	for _, f := range wire.Fields(w.Metadata) {
		end = min(f.Offset+f.Length, len(w.Metadata))
		if f.Length > 0 {
			w.say("At byte %d, read %s (%s): %s is %s.", f.Offset, text.Count(f.Length, "byte"),
				group.UserData(w.Metadata[f.Offset:end]), fieldName(f.Path), f.Value)
		}
	}

	s, err := wire.ReadHead(w.Metadata)
	if invalid, ok := errors.AsType[*wire.Error](err); ok {
		w.say("Stop at byte %d (%s: %s). The answer is an error.", invalid.Offset, invalid.Field, invalid.Reason)
		return
	}
	if len(s.UserData) == 0 {
		w.say("This length means that the user data is %s.", group.UserData(s.UserData))
	}
	if rest := len(w.Metadata) - end; rest > 0 {
		w.say("Ignore the rest (%s).", text.Count(rest, "byte"))
	}
	w.say("The answer is: %s.", DescribeAnswer(w.correct))
}

// fieldName returns the path of a wire.Field in words.
func fieldName(path string) string {
	switch path {
	case "version":
		return "the version"
	case "topics.count":
		return "the number of topics"
	case "userData.length":
		return "the length of the user data"
	case "userData":
		return "the user data"
	}
	if strings.HasSuffix(path, ".length") {
		return "the length of the next name"
	}
	return "the name"
}

func (w *working) lead() {
	for _, m := range w.Members {
		s, err := wire.ReadHead(m.Metadata)
		if err != nil {
			w.say("The bytes of %s are invalid (%v). So the whole answer is an error.", displayName(m.ID), err)
			return
		}
		w.say("Decode the bytes of %s. Its topics are: %s.", displayName(m.ID), displayNames(s.Topics))
	}
	w.assignRange()
}

func (w *working) assignRange() {
	w.sortMembers()
	for _, t := range w.Topics {
		ids := w.subscribers(t.Name)
		n, m := int(t.Partitions), len(ids)
		if m == 0 {
			w.say("Nobody subscribes to topic %s, so skip it.", displayName(t.Name))
			continue
		}

		w.say("Topic %s has %s and %s: %s. Each gets %d / %d = %d.",
			displayName(t.Name), text.Count(n, "partition"), text.Count(m, "subscriber"),
			displayNames(ids), n, m, n/m)
		if n%m > 0 {
			w.say("That leaves %d. The first members get one more each: %s.", n%m, displayNames(ids[:n%m]))
		}

		var shares []string
		for _, id := range ids {
			shares = append(shares, displayName(id)+" gets "+group.Partitions(w.correct.Assignment[id][t.Name]))
		}
		w.say("Hand them out in this order, from partition 0: %s.", strings.Join(shares, "; "))
	}
	w.finish()
}

func (w *working) assignRoundRobin() {
	w.sortMembers()
	topics := slices.SortedFunc(slices.Values(w.Topics), counterexample.CompareNames)
	w.say("Take the topics in the order of their names. The turn goes on from one topic to the next.")

	turn := 0
	for _, t := range topics {
		owners := w.correct.Assignment.Owners(t.Name)
		if len(owners) == 0 {
			lacks := "subscribers"
			if t.Partitions == 0 {
				lacks = "partitions"
			}
			w.say("Topic %s has no %s, so the turn stays where it is.", displayName(t.Name), lacks)
		}
		for _, p := range slices.Sorted(maps.Keys(owners)) {
			owner := owners[p][0]
			if next := w.Members[turn].ID; next != owner {
				const skipped = "It is the turn of %s, which does not want %s. Go on to the next that does."
				w.say(skipped, displayName(next), displayName(t.Name))
			}
			w.say("Partition %d of %s goes to %s.", p, displayName(t.Name), displayName(owner))
			served := slices.IndexFunc(w.Members, func(m group.Member) bool { return m.ID == owner })
			turn = (served + 1) % len(w.Members)
		}
	}
	w.finish()
}

func (w *working) assignSticky() {
	sticky := group.Request{Op: group.Sticky, Topics: w.Topics, Members: w.Members}
	goal := reference.Leader{}.Answer(sticky).Assignment
	unmoved := reference.Leader{NeverTakesAway: true}.Answer(sticky).Assignment
	if slices.ContainsFunc(w.Members, func(m group.Member) bool { return m.Generation != 0 }) {
		w.say("If two members claim a partition, only the one with the higher generation had it.")
	}

	var loads []string
	for _, m := range w.Members {
		before, after := countPartitions(m.Owned), countPartitions(goal[m.ID])
		loads = append(loads, fmt.Sprintf("%s from %d to %d", displayName(m.ID), before, after))
	}
	w.say("Count the partitions of all topics together. One balanced result takes %s.", strings.Join(loads, ", "))
	w.say("The way there: let each member keep what it can, and give each free partition to the subscriber " +
		"with the fewest. Then move one at a time, from the most to the fewest. Here is one correct answer.")

	claims := w.Claims()
	for _, t := range w.Topics {
		owners, now := goal.Owners(t.Name), w.correct.Assignment.Owners(t.Name)
		first := unmoved.Owners(t.Name)
		for _, p := range slices.Sorted(maps.Keys(owners)) {
			partition := fmt.Sprintf("Partition %d of %s", p, displayName(t.Name))
			switch owner, old := owners[p][0], claims[group.Partition{Topic: t.Name, Number: p}]; {
			case old == nil && first[p][0] != owner:
				const moves = "%s goes to %s at first. When all are handed out, it moves to %s, for the balance."
				w.say(moves, partition, displayName(first[p][0]), displayName(owner))
			case old == nil:
				w.say("%s had no owner, and goes to %s.", partition, displayName(owner))
			case old[0].ID == owner:
				w.say("%s stays with %s.", partition, displayName(owner))
			case now[p] == nil:
				const waits = "%s has to leave %s, which still reads it. It gets no owner in this round."
				w.say(waits, partition, displayName(old[0].ID))
			default:
				w.say("%s moves from %s to %s.", partition, displayName(old[0].ID), displayName(owner))
			}
		}
	}
	w.finish()
}

func (w *working) sortMembers() {
	w.Members = reference.SortMembers(w.Members)
	if len(w.Members) < 2 {
		return
	}

	var ids []string
	for _, m := range w.Members {
		ids = append(ids, m.ID)
	}
	if w.Members[0].InstanceID != nil {
		w.say("Static members come first, by instance id, and then the others by id: %s.", displayNames(ids))
	} else {
		w.say("Sort the members by id, as text, one character at a time: %s.", displayNames(ids))
	}
}

func (w *working) subscribers(topic string) []string {
	var ids []string
	for _, m := range w.Members {
		if slices.Contains(counterexample.Subscribed(m), topic) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// finish adds the closing steps, which are the same for all assignors.
func (w *working) finish() {
	if unlisted := unlistedTopics(counterexample.New(w.Request, w.correct)); len(unlisted) > 0 {
		w.say("Nobody gets anything of a topic that is not in the list: %s.", displayNames(unlisted))
	}

	var idle []string
	for _, m := range w.Members {
		if countPartitions(w.correct.Assignment[m.ID]) == 0 {
			idle = append(idle, m.ID)
		}
	}
	if idle != nil {
		w.say("A member without partitions is still in the answer, with an empty entry: %s.", displayNames(idle))
	}
	if len(w.Members) == 0 {
		w.say("The group has no members, so the assignment is empty.")
	}
}

func countPartitions(owned map[string][]int32) int {
	n := 0
	for _, partitions := range owned {
		n += len(partitions)
	}
	return n
}

func displayNames(all []string) string {
	var shown []string
	for _, s := range all {
		shown = append(shown, displayName(s))
	}
	return cmp.Or(strings.Join(shown, ", "), "none")
}
