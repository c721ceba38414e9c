package live

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
)

// startLab starts a lab with one topic of six partitions.
func startLab(t *testing.T, assignor string) (*Lab, *requestRecorder) {
	t.Helper()
	c, requests := embedded(t), &requestRecorder{}
	c.Requests.Subscribe(requests.add)
	c.Timeouts.Session = 1500 * time.Millisecond
	l, err := StartLab(t.Context(), c, LabConfig{Assignor: assignor, Topics: []group.Topic{{Name: "orders", Partitions: 6}}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	return l, requests
}

// do does something to the group, and waits until the group is stable and each
// partition has one owner, which is one of these members.
func do(t *testing.T, l *Lab, a Action, members string) {
	t.Helper()
	if err := l.Do(t.Context(), a); err != nil {
		t.Fatal(err)
	}
	problem := "nothing happened"
	for end := time.Now().Add(30 * time.Second); problem != ""; time.Sleep(10 * time.Millisecond) {
		if time.Now().After(end) {
			t.Fatalf("%+v: %s", a, problem)
		}
		problem = unsettled(l.Timeline(), members)
	}
	time.Sleep(300 * time.Millisecond) // the members need one more heartbeat to be sure that all is over
}

// unsettled says which partition does not have one owner among the members, or that
// a member has none.
func unsettled(t Timeline, members string) string {
	if n := len(t.Group); n == 0 || t.Group[n-1].Text != stable {
		return "the group is not stable"
	}
	owning := map[string]bool{}
	for _, p := range t.Partitions {
		owner := ""
		for _, span := range p.Owners {
			if span.To == t.End {
				owner += span.Owner
			}
		}
		if len(owner) != 1 || !strings.Contains(members, owner) {
			return fmt.Sprintf("%s %d belongs to %q", p.Topic, p.Number, owner)
		}
		owning[owner] = true
	}
	if len(owning) < len(members) {
		return fmt.Sprintf("only %v own anything", owning)
	}
	return ""
}

// The members of a group join, leave and fail, with every assignor. The first one
// leads, and is killed while two others are there.
func TestLab(t *testing.T) {
	for _, assignor := range []string{Range, RoundRobin, Sticky, CooperativeSticky} {
		t.Run(assignor, func(t *testing.T) {
			t.Parallel()
			l, requests := startLab(t, assignor)
			for _, c := range []struct {
				action  Action
				members string
			}{
				{Action{Kind: Add, Member: "A"}, "A"},
				{Action{Kind: Add, Member: "B"}, "AB"},
				{Action{Kind: Add, Member: "C"}, "ABC"},
				{Action{Kind: Kill, Member: "A"}, "BC"},
				{Action{Kind: Restart, Member: "A"}, "ABC"},
				{Action{Kind: Pause, Member: "B"}, "AC"},
				{Action{Kind: Resume, Member: "B"}, "ABC"},
				{Action{Kind: AddPartitions, Topic: "orders", Partitions: 9}, "ABC"},
				{Action{Kind: Stop, Member: "C"}, "AB"},
				{Action{Kind: Add, Member: "D", Static: true}, "ABD"},
			} {
				do(t, l, c.action, c.members)
			}
			checkLeaders(t, requests)
		})
	}
}

// checkLeaders checks that each generation has one leader, as the responses say.
func checkLeaders(t *testing.T, requests *requestRecorder) {
	t.Helper()
	leaders := map[string]string{}
	requests.mu.Lock()
	defer requests.mu.Unlock()
	for _, e := range requests.entries {
		if r, ok := e.Response.(*kmsg.JoinGroupResponse); ok && r.ErrorCode == 0 && e.ClientID != adminClientID {
			generation := e.Request.(*kmsg.JoinGroupRequest).Group + string(rune('0'+r.Generation))
			if other := leaders[generation]; other != "" && other != r.LeaderID {
				t.Errorf("generation %s has the leaders %s and %s", generation, other, r.LeaderID)
			}
			leaders[generation] = r.LeaderID
			if (r.LeaderID == r.MemberID) != (len(r.Members) > 0) {
				t.Errorf("%s got the subscriptions of %d members, and the leader is %s", r.MemberID, len(r.Members), r.LeaderID)
			}
		}
	}
}

func TestLabRefuses(t *testing.T) {
	t.Parallel()
	l, _ := startLab(t, Range)
	for _, c := range []struct {
		action  Action
		message string
	}{
		{Action{Kind: "explode", Member: "A"}, "no member"},
		{Action{Kind: Kill, Member: "A"}, `no member "A" is running`},
		{Action{Kind: AddPartitions, Topic: "orders", Partitions: 2}, "can only grow"},
	} {
		if err := l.Do(t.Context(), c.action); err == nil || !strings.Contains(err.Error(), c.message) {
			t.Errorf("%+v: %v", c.action, err)
		}
	}
}
