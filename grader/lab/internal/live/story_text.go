package live

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

func introduction(c *Cluster, assignor string) []string {
	about := map[string]string{
		Range: "Your program now leads a group of real Kafka consumers. At each rebalance it gets what the members sent, and the group " +
			"uses its answer, right or wrong. Range is an eager strategy: at each rebalance all members give back all their partitions.",
		RoundRobin: "These are the same steps with the roundrobin assignor, which hands out the partitions of all topics one by one.",
		Sticky: "These are the same steps with the sticky assignor. Each member keeps as many of its partitions as possible, but gives " +
			"back all of them during a rebalance.",
		CooperativeSticky: "These are the same steps with the cooperative-sticky assignor, which takes away only the partitions that move.",
		Consumer: "These are the same steps with the new consumer protocol (KIP-848, group.protocol=consumer). No member leads such a " +
			"group: each one tells the coordinator, a broker, what it wants and has, and the coordinator decides who gets what, by its assignor uniform. There is " +
			"no JOIN_GROUP and no SYNC_GROUP.",
	}[assignor]
	if assignor != Range {
		about += " Your program does not lead this group, because it implements range."
	}
	return []string{about, "The group is on " + c.description + ". Times are in seconds since the start. Each step shows who reads what as rows of " +
		"letters: A is member A, a dot is nobody, and | means that a member stops reading."}
}

// describe says what happened in a step, which began with the event at from.
func (s story) describe(screen *text.Screen, events []Event, from int, settled bool) {
	names, timeline, begin := memberNames(events), NewTimeline(events), events[from].At
	var states []string
	for i, span := range timeline.Group {
		if i == len(timeline.Group)-1 && span.Text == stable {
			counter := map[bool]string{true: "epoch", false: "generation"}[s.config.Assignor == Consumer]
			span.Text += fmt.Sprintf(" (%s %d)", counter, span.Generation)
		}
		if span.To > begin {
			states = append(states, span.Text)
		}
	}
	for _, r := range timeline.Requests {
		if (s.Requests || s.Explain) && r.At >= begin {
			r.describe(screen, s.Explain)
		}
	}
	screen.Wrap("  group: ", strings.Join(states, ", "))
	for _, m := range timeline.Members {
		for _, span := range m.Events {
			idle := span.Text == "ASSIGNED nothing" && isEager(s.config.Assignor)
			if span.From >= begin && (idle || !strings.HasSuffix(span.Text, " nothing")) {
				screen.Wrap(fmt.Sprintf("  %s %8s ", m.Name, sinceStart(span.From)), span.Text)
			}
		}
	}
	for _, row := range timeline.rows(begin) {
		screen.Line("  " + row)
	}
	for _, e := range events[from:] {
		if e.Answer != nil && e.Answer.Got != nil && !e.Answer.Right() {
			for _, difference := range e.Answer.describe(names) {
				screen.Wrong(difference)
			}
		}
	}
	if settled && s.config.Assignor == Range {
		describeHarm(screen, events, names)
	}
}

// describeHarm says where the group differs from one that Kafka's range assignor
// leads.
func describeHarm(screen *text.Screen, events []Event, names map[string]string) {
	answer, now := lastAnswer(events), after(events)
	expected, got := renamed(answer.Expected, names), renamed(answer.Got, names)
	found := map[string][]int32{} // partitions by what is wrong with them
	list := func(members []string) string { return cmp.Or(strings.Join(members, " and "), "nobody") }
	for topic, all := range now.partitions {
		owners := expected.Owners(topic)
		for _, p := range all {
			if readers := now.readers(topic, p); !slices.Equal(readers, owners[p]) {
				problem := topic + " %s: read by " + list(readers) + " instead of " + list(owners[p])
				found[problem] = append(found[problem], p)
			}
		}
	}
	for _, problem := range slices.Sorted(maps.Keys(found)) {
		screen.Wrong(fmt.Sprintf(problem, group.Partitions(found[problem])))
	}
	for _, name := range slices.Sorted(maps.Keys(now.generations)) {
		if got[name] == nil {
			screen.Wrong(name + " gets no assignment, because your answer does not name it; some clients fail then")
		}
	}
}

// describe writes a request and its response as Kafka's request log does. With explain,
// it writes all bytes field by field, and what they mean.
func (r *Request) describe(screen *text.Screen, explain bool) {
	screen.Title(sinceStart(r.At)+"  ", r.Name, "  "+printable(r.Client))
	line := fmt.Sprintf(`"requestHeader":%s,"request":%s,"response":%s,"totalTimeMs":%.3f`, r.Header, r.Request, r.Response, r.Took*1000)
	for _, m := range r.Messages() {
		if fields, _ := json.Marshal(m.whole); explain && m.whole != nil {
			line = strings.Replace(line, `"`+m.base64+`"`, string(fields), 1)
		}
	}
	screen.Wrap("  ", text.Escape(strings.ReplaceAll(line, ",", ", "))) // where lines can break
	if explain {
		screen.Wrap("  # ", r.Why)
	}
}

// conclusion says how a story ended, with err or nil if all steps were run, and
// whether all answers were right. It returns an error if the story ended through no
// fault of the leader.
func conclusion(assignor string, t Timeline, last *Answer, err error) (text string, right bool, _ error) {
	wrong := 0
	for _, a := range t.Answers {
		if !*a.Right {
			wrong++
		}
	}
	switch {
	case last != nil && last.Err != nil:
		return "", false, last.Err
	case last != nil && last.Got == nil:
		return "The group has no assignment, so the run stops here: " + last.Problem +
			". In a real group all members would now wait, and your program would be asked again and again.", false, nil
	case wrong > 0 && errors.Is(err, errNotSettled):
		text = " The run stopped early: " + err.Error() + "."
	case err != nil:
		return "", false, fmt.Errorf("after %.1f s: %w", t.End, err)
	case assignor != Range:
		return "After each step except the last, each partition that somebody wanted to read had exactly one owner.", true, nil
	case wrong == 0:
		return fmt.Sprintf("Right: your program led the group through %d rebalances, each time with the answer of Kafka's range assignor. "+
			"These were only a few cases; make grade checks many more.", len(t.Answers)), true, nil
	}
	return fmt.Sprintf("In %d of %d rebalances, your program's answer was not that of Kafka's range assignor. "+
		"The lines with WRONG show the difference, and what it did to the group.", wrong, len(t.Answers)) + text, false, nil
}

// countRequests says how many requests of each kind there were, in the order in
// which a member needs them.
func countRequests(requests []Request) string {
	counts := map[string]int{}
	for _, r := range requests {
		counts[r.Name]++
	}
	var out []string
	for _, name := range []string{"FIND_COORDINATOR", "JOIN_GROUP", "SYNC_GROUP", "HEARTBEAT", "OFFSET_FETCH", "OFFSET_COMMIT", "LEAVE_GROUP", "CONSUMER_GROUP_HEARTBEAT"} {
		out = append(out, fmt.Sprintf("%s %d", name, counts[name]))
	}
	return "Requests: " + strings.Join(out, ", ") + "."
}

func sinceStart(seconds float64) string { return fmt.Sprintf("+%.2fs", seconds) }
