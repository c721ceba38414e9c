package demo

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/text"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
)

// shownEvents are the kinds of events that the demo prints. The kinds that depend on when records
// arrive are left out.
var shownEvents = []live.EventKind{live.Acted, live.Assigned, live.Revoked, live.Lost}

// countedAPIs are the APIs whose requests the demo counts at its end, in the order in which a
// member uses them.
var countedAPIs = []string{
	"FIND_COORDINATOR", "JOIN_GROUP", "SYNC_GROUP", "HEARTBEAT",
	"OFFSET_FETCH", "OFFSET_COMMIT", "LEAVE_GROUP", "CONSUMER_GROUP_HEARTBEAT",
}

// byProtocol returns the text for the demo's protocol, on one line.
func (dm *demo) byProtocol(classic, consumer string) string {
	chosen := classic
	if dm.Program == nil {
		chosen = cmp.Or(consumer, classic)
	}
	return strings.Join(strings.Fields(chosen), " ")
}

func (dm *demo) introduce(c *cluster.Cluster) error {
	where := "The group is on the cluster at " + c.Brokers[0] + "."
	if c.IsEmbedded() {
		where = "The group is on an embedded cluster (franz-go's kfake, which speaks Kafka's " +
			"protocol but is not Kafka)."
	}
	where += " The topic orders has 7 partitions, and clicks has 2." +
		" Times are in seconds since the start."
	if dm.Explain {
		where += " Heartbeats and commits that only repeat themselves are left out."
	}
	return text.WriteParagraphs(dm.Out, dm.byProtocol(classicIntroduction, consumerIntroduction), where)
}

// announce prints what a scene is going to do, but not its result. It asks the user to predict the
// result only if the range assignor is used, since the user cannot work out what the broker's own
// assignor will do.
func (dm *demo) announce(scene scene) error {
	screen := text.NewScreen(dm.Style)
	screen.Title("", scene.title, "")
	screen.Wrap("  ", scene.setup)
	if dm.Wait != nil && dm.Program != nil && !scene.deletesGroup {
		screen.Wrap("  ", "How many partitions stop, and how many move to another member?")
	}
	return screen.Print(dm.Out)
}

// explain prints the scene's explanation for the demo's protocol.
func (dm *demo) explain(scene scene) error {
	screen := text.NewScreen(dm.Style)
	screen.Wrap("  ", dm.byProtocol(scene.classic, scene.consumer))
	return screen.Print(dm.Out)
}

// describe prints what has happened since its last call.
func (dm *demo) describe(settled bool) error {
	screen := text.NewScreen(dm.Style)
	t := dm.lab.Timeline()
	began := dm.described
	dm.described = t.End

	for _, r := range dm.lab.Requests() {
		if dm.Explain && r.At > began && r.At <= t.End {
			describeRequest(screen, r)
		}
	}
	screen.Wrap("  group: ", dm.states(t, began))

	for _, m := range t.Members {
		for _, e := range t.Events {
			if e.At > began && e.Member == m.Name && slices.Contains(shownEvents, e.Kind) {
				screen.Wrap(fmt.Sprintf("  %s %8s ", m.Name, sinceStart(e.At)), e.Text)
			}
		}
	}

	// For a wrong answer, prefer to show its effect on the group. The effect conveys the same as
	// the answer's list of problems, but is shorter.
	final := t.LastDecision()
	isHarmShown := settled && final != nil && final.Verdict == live.Wrong && describeHarm(screen, t, final)
	for _, e := range t.Events {
		if d := e.Answer; !isHarmShown && e.At > began && d != nil && !d.NoAssignment && d.Verdict == live.Wrong {
			for _, problem := range d.Problems {
				screen.Wrong(problem)
			}
		}
	}
	if settled {
		last := t.Outcomes[len(t.Outcomes)-1]
		cost := fmt.Sprintf("%d stopped, %d moved", last.Stopped, last.Moved)
		if last.Wrong {
			cost += ", but these figures rest on a wrong assignment"
		}
		screen.Wrap("  partitions: ", cost)
	}
	return screen.Print(dm.Out)
}

// states lists the states that the group has passed through since the given time.
func (dm *demo) states(t *live.Timeline, since float64) string {
	var states []string
	for _, change := range t.States {
		if change.At <= since {
			states = nil
		}
		states = append(states, change.State)
	}

	states = slices.Compact(states)
	if len(states) > 1 && states[0] == cluster.Dead {
		states[0] += " (not there yet)"
	}

	list := strings.Join(states, ", ")
	if now := t.State(); now.State == cluster.Stable {
		list += fmt.Sprintf(" (%s %d)", dm.byProtocol("generation", "epoch"), now.Generation)
	}
	return list
}

// describeHarm prints how the readers of the partitions differ from the correct assignment, and
// which members the answer has left out. It reports whether it printed anything.
func describeHarm(screen *text.Screen, t *live.Timeline, d *live.Decision) bool {
	harmed := map[string]live.Partitions{} // harmed groups the partitions by the text of their problem.
	for _, p := range t.Partitions {
		owners := d.Expected.Owners(p.Topic)[p.Number]
		if slices.Equal(p.Readers(), owners) {
			continue
		}
		harm := "read by " + listMembers(p.Readers()) + " instead of " + listMembers(owners)
		if harmed[harm] == nil {
			harmed[harm] = live.Partitions{}
		}
		harmed[harm][p.Topic] = append(harmed[harm][p.Topic], p.Number)
	}
	for _, harm := range slices.Sorted(maps.Keys(harmed)) {
		screen.Wrong(harmed[harm].String() + ": " + harm)
	}

	for _, name := range d.Omitted {
		screen.Wrong(name + " gets no assignment, because your answer does not name it; some clients fail then")
	}
	return len(harmed) > 0 || len(d.Omitted) > 0
}

// listMembers names members together with their client ids, by which an assignor sorts them.
func listMembers(names []string) string {
	var described []string
	for _, name := range names {
		described = append(described, name+" ("+consumers[name].ClientID+")")
	}
	return cmp.Or(strings.Join(described, " and "), "nobody")
}

// describeRequest writes a request as Kafka's request log does, but with its bytes decoded.
func describeRequest(screen *text.Screen, r live.Request) {
	request, response := r.DecodedBodies()
	line := fmt.Sprintf(`"requestHeader":%s,"request":%s,"response":%s,"totalTimeMs":%.3f`,
		r.Header(), request, response, r.Took().Seconds()*1000)

	screen.Title(sinceStart(r.At)+"  ", r.API(), "  "+r.ClientID)
	// A space after each comma lets Wrap break the line.
	screen.Wrap("  ", text.Escape(strings.ReplaceAll(line, ",", ", ")))
	screen.Wrap("  # ", r.Explain())
}

// conclude prints the demo's result. stopped is the error that ended the demo early, or nil.
func (dm *demo) conclude(stopped error) (correct bool, err error) {
	t := dm.lab.Timeline()
	verdicts := map[live.Verdict]int{}
	rebalances := 0
	for _, e := range t.Events {
		if e.Answer != nil {
			verdicts[e.Answer.Verdict]++
			rebalances++
		}
	}

	var says string
	switch {
	case errors.Is(stopped, errNoAssignment):
		says = "The group has no assignment, so the run stops here: " +
			strings.Join(t.LastDecision().Problems, "; ") +
			". In a real group all members would now wait, and your program would be asked again and again."
	case errors.Is(stopped, errNotSettled) && verdicts[live.Wrong] > 0:
		says = "Your program gave a wrong answer, and " + errNotSettled.Error() + "."
	case stopped != nil:
		return false, fmt.Errorf("after %.1f s: %w", t.End, stopped)
	case dm.Program == nil:
		says = "After each change except the last, each subscribed partition had exactly one owner."
	case verdicts[live.Wrong] > 0:
		says = fmt.Sprintf("In %d of %d rebalances, your program's answer was not that of Kafka's range "+
			"assignor. The lines with WRONG show the difference, and what it did to the group.",
			verdicts[live.Wrong], rebalances)
	default:
		says = fmt.Sprintf("Correct: your program led the group through %d rebalances, each time with the answer "+
			"of Kafka's range assignor. These were only a few cases; the grader tests many more.", rebalances)
	}
	return verdicts[live.Wrong] == 0, text.WriteParagraphs(dm.Out, "", says, dm.countRequests())
}

func (dm *demo) countRequests() string {
	var counts []string
	for _, api := range countedAPIs {
		counts = append(counts, fmt.Sprintf("%s %d", api, dm.lab.CountRequests(api)))
	}
	return "Requests: " + strings.Join(counts, ", ") + "."
}

func sinceStart(seconds float64) string { return fmt.Sprintf("+%.2fs", seconds) }
