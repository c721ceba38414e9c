//go:build browser

package page

import (
	"testing"
	"time"

	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/live"
)

// The page sums up a group of two members that share two partitions, ten seconds
// after it began. Sessions last for four seconds.
func TestBrowserSummary(t *testing.T) {
	span := func(from, to float64, owner string) live.Span { return live.Span{From: from, To: to, Owner: owner} }
	stable := []live.Span{{From: 0, To: 1, Text: "PreparingRebalance"}, {From: 1, To: 10, Text: "Stable"}}
	rebalance := append(stable[:1:1], live.Span{From: 1, To: 9, Text: "Stable"}, live.Span{From: 9, To: 10, Text: "PreparingRebalance"})
	both := []live.Span{span(1, 10, "A")}
	ctx := gradertest.Browser(t)
	for _, c := range []struct {
		states        []live.Span
		first, second []live.Span // who reads the two partitions
		killed        float64     // when B was, or 0
		want          string
	}{
		{nil, nil, nil, 0, "Nobody is in the group, so nobody reads."},
		{[]live.Span{{To: 10, Text: "PreparingRebalance"}}, nil, nil, 0,
			"The group is new. It waits a moment for more members before anybody reads."},
		{stable, both, both, 0, "Every partition is read. A has 2, B has none."},
		{stable, both, []live.Span{span(1, 8, "B")}, 8,
			"Nobody reads orders 1. B fell silent, and the group waits until the session ends, after 4 s."},
		{stable, both, []live.Span{span(1, 2, "B")}, 2, "Nobody reads orders 1."},
		{stable, both, nil, 8, "Nobody reads orders 1."}, // B did not read it
		{rebalance, []live.Span{span(1, 9, "A")}, []live.Span{span(1, 9, "B")}, 0,
			"Rebalance: the group waits until every member has joined again. Nobody reads orders 0, 1."},
		{[]live.Span{{From: 0, To: 10, Text: "Reconciling"}}, both, nil, 0, "Rebalance: nobody reads orders 1."},
		{stable, []live.Span{span(1, 10, "A"), span(5, 10, "B")}, both, 0,
			"Two members read orders 0, so records there can be processed twice."},
	} {
		lab := &stillLab{timeline: live.Timeline{End: 10, Group: c.states, Members: []live.MemberLane{{Name: "A", Running: true}, {Name: "B", Running: true}},
			Partitions: []live.Partition{{Topic: "orders", Number: 0, Owners: c.first}, {Topic: "orders", Number: 1, Owners: c.second}}}}
		url, stop := serve(t, lab)
		if c.killed > 0 {
			lab.timeline.End = c.killed
			send(t, "POST", url+"do", `{"kind":"kill","member":"B"}`, nil)
			lab.timeline.End = 10
		}
		gradertest.Open(t, ctx, url, 1280)
		got := ""
		for end := time.Now().Add(5 * time.Second); got == "" && time.Now().Before(end); {
			got = gradertest.Evaluate[string](t, ctx, "document.querySelector('[role=status]')?.textContent ?? ''")
		}
		if got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
		gradertest.Do(t, ctx, chromedp.Navigate("about:blank")) // or its console has the end of the server
		stop()
	}
}
