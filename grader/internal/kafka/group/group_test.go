package group

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func decoded(version int16, userData []byte, topics ...string) Answer {
	return Answer{Subscription: &Subscription{Version: version, Topics: append([]string{}, topics...), UserData: userData}}
}

func assigned(own map[string]map[string][]int32) Answer { return Answer{Assignment: own} }

type own = map[string]map[string][]int32

func TestSame(t *testing.T) {
	for _, c := range []struct {
		name string
		a, b Answer
		want bool
	}{
		{"partitions in any order", assigned(own{"c": {"t": {0, 1}}}), assigned(own{"c": {"t": {1, 0}}}), true},
		{"a topic without partitions, listed or not", assigned(own{"c": {"t": {}}}), assigned(own{"c": {}}), true},
		{"the same partition twice", assigned(own{"c": {"t": {0, 0}}}), assigned(own{"c": {"t": {0}}}), false},
		{"a member is missing", assigned(own{"c": {}}), assigned(own{}), false},
		{"a member too many", assigned(own{"c": {}}), assigned(own{"c": {}, "d": {}}), false},
		{"another partition", assigned(own{"c": {"t": {0}}}), assigned(own{"c": {"t": {1}}}), false},
		{"another topic", assigned(own{"c": {"t": {0}}}), assigned(own{"c": {"u": {0}}}), false},
		{"no members", assigned(own{}), assigned(own{}), true},
		{"null and empty user data", decoded(0, nil), decoded(0, []byte{}), false},
		{"topics in another order", decoded(0, nil, "a", "b"), decoded(0, nil, "b", "a"), false},
		{"another version", decoded(0, nil), decoded(1, nil), false},
		{"errors with different texts", Answer{Refusal: "x"}, Answer{Refusal: "y"}, true},
		{"an error and a subscription", Answer{Refusal: "x"}, decoded(0, nil), false},
		{"faults of the same kind", Answer{Fault: &Fault{Kind: TimedOut, Detail: "x"}}, Answer{Fault: &Fault{Kind: TimedOut, Detail: "y"}}, true},
		{"faults of different kinds", Answer{Fault: &Fault{Kind: TimedOut, Detail: "x"}}, Answer{Fault: &Fault{Kind: Exited, Detail: "x"}}, false},
		{"a fault and an error", Answer{Fault: &Fault{Kind: TimedOut, Detail: "x"}}, Answer{Refusal: "x"}, false},
		{"a subscription and an assignment", decoded(0, nil), assigned(own{}), false},
	} {
		if Same(c.a, c.b) != c.want || Same(c.b, c.a) != c.want {
			t.Errorf("%s: %v, want %v", c.name, !c.want, c.want)
		}
		if (Diff(c.a, c.b) == nil) != c.want {
			t.Errorf("%s: the difference is %q", c.name, Diff(c.a, c.b))
		}
	}
}

func TestDiff(t *testing.T) {
	right := assigned(own{"c1": {"t": {0, 1}}, "c2": {"t": {2}}})
	for _, c := range []struct {
		name      string
		want, got Answer
		lines     []string
	}{
		{"missing and extra", right, assigned(own{"c1": {"t": {0}}, "c2": {"t": {1, 2}}}), []string{
			`member "c1" should get partitions 0 1 of topic "t", but your answer has partition 0 (missing 1)`,
			`member "c2" should get partition 2 of topic "t", but your answer has partitions 1 2 (extra 1)`}},
		{"two owners", right, assigned(own{"c1": {"t": {0, 1}}, "c2": {"t": {1, 2}}}), []string{
			`your answer has partition 1 of topic "t" 2 times: for "c1", "c2"`,
			`member "c2" should get partition 2 of topic "t", but your answer has partitions 1 2 (extra 1)`}},
		{"missing member", right, assigned(own{"c1": {"t": {0, 1}}}), []string{`member "c2" is missing from your answer`}},
		{"unknown member", assigned(own{}), assigned(own{"c\x1b": {}}), []string{`your answer has member "c\x1b", which is not in the group`}},
		{"the same partition twice", right, assigned(own{"c1": {"t": {0, 1, 1}}, "c2": {"t": {2}}}), []string{
			`your answer has partition 1 of topic "t" 2 times: for "c1", "c1"`,
			`member "c1" should get partitions 0 1 of topic "t", but your answer has partitions 0 1 1 (the same partition more than once)`}},
		{"fields", decoded(0, nil, "a"), decoded(1, []byte{}, "b"), []string{
			"the version should be 0, but your answer has 1", `the topics should be "a", but your answer has "b"`,
			"the user data should be null, but in your answer it is empty"}},
		{"an error is right", Answer{Refusal: "no"}, decoded(0, nil), []string{
			"these bytes are invalid, so the answer should be an error, but your answer is a subscription"}},
		{"an error is wrong", right, Answer{Refusal: "no\x07"}, []string{`your answer is an error: "no\a"`}},
		{"fault", right, Answer{Fault: &Fault{Kind: TimedOut, Detail: "it slept"}}, []string{"it slept"}},
	} {
		if got := Diff(c.want, c.got); !slices.Equal(got, c.lines) {
			t.Errorf("%s:\ngot  %s\nwant %s", c.name, strings.Join(got, "\n     "), strings.Join(c.lines, "\n     "))
		}
	}
}

func TestPartitions(t *testing.T) {
	for want, p := range map[string][]int32{
		"none": nil, "3": {3}, "3 4": {4, 3}, "0-2 5": {5, 2, 1, 0}, "1 1": {1, 1}, "0-99": upTo(100),
	} {
		if got := Partitions(p); got != want {
			t.Errorf("%v: %q, want %q", p, got, want)
		}
	}
}

func upTo(n int32) []int32 {
	var out []int32
	for p := range n {
		out = append(out, p)
	}
	return out
}

func TestOwners(t *testing.T) {
	a := Assignment{"y": {"t": {1, 2}}, "x": {"t": {0, 1, 0}, "u": {7}}}
	want := map[int32][]string{0: {"x", "x"}, 1: {"x", "y"}, 2: {"y"}}
	if got := a.Owners("t"); !maps.EqualFunc(got, want, slices.Equal) {
		t.Errorf("got %v, want %v", got, want)
	}
	if got := a.Owners("none"); len(got) != 0 {
		t.Errorf("a topic that is not assigned has owners: %v", got)
	}
	renamed := a.Renamed(func(id string) string { return id + id })
	if got := renamed.Owners("t")[2]; !slices.Equal(got, []string{"yy"}) || len(renamed) != 2 {
		t.Errorf("renamed: %v", renamed)
	}
}
