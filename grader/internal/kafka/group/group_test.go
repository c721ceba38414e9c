package group

import (
	"maps"
	"slices"
	"strings"
	"testing"
)

func decoded(version int16, userData []byte, topics ...string) Answer {
	return Answer{
		Subscription: &Subscription{
			Version:  version,
			Topics:   append([]string{}, topics...),
			UserData: userData,
		},
	}
}

func assigned(a Assignment) Answer { return Answer{Assignment: a} }

func TestSame(t *testing.T) {
	for _, c := range []struct {
		name string
		a, b Answer
		want bool
	}{
		{
			name: "partitions in any order",
			a:    assigned(Assignment{"c": {"t": {0, 1}}}),
			b:    assigned(Assignment{"c": {"t": {1, 0}}}),
			want: true,
		},
		{
			name: "a topic without partitions, listed or not",
			a:    assigned(Assignment{"c": {"t": {}}}),
			b:    assigned(Assignment{"c": {}}),
			want: true,
		},
		{
			name: "the same partition twice",
			a:    assigned(Assignment{"c": {"t": {0, 0}}}),
			b:    assigned(Assignment{"c": {"t": {0}}}),
			want: false,
		},
		{name: "a member is missing", a: assigned(Assignment{"c": {}}), b: assigned(Assignment{}), want: false},
		{
			name: "a member too many",
			a:    assigned(Assignment{"c": {}}),
			b:    assigned(Assignment{"c": {}, "d": {}}),
			want: false,
		},
		{
			name: "another partition",
			a:    assigned(Assignment{"c": {"t": {0}}}),
			b:    assigned(Assignment{"c": {"t": {1}}}),
			want: false,
		},
		{
			name: "another topic",
			a:    assigned(Assignment{"c": {"t": {0}}}),
			b:    assigned(Assignment{"c": {"u": {0}}}),
			want: false,
		},
		{name: "no members", a: assigned(Assignment{}), b: assigned(Assignment{}), want: true},
		{name: "null and empty user data", a: decoded(0, nil), b: decoded(0, []byte{}), want: false},
		{
			name: "topics in another order",
			a:    decoded(0, nil, "a", "b"),
			b:    decoded(0, nil, "b", "a"),
			want: false,
		},
		{name: "another version", a: decoded(0, nil), b: decoded(1, nil), want: false},
		{name: "errors with different texts", a: Answer{Refusal: "x"}, b: Answer{Refusal: "y"}, want: true},
		{name: "an error and a subscription", a: Answer{Refusal: "x"}, b: decoded(0, nil), want: false},
		{
			name: "faults of the same kind",
			a:    Answer{Fault: &Fault{Kind: TimedOut, Detail: "x"}},
			b:    Answer{Fault: &Fault{Kind: TimedOut, Detail: "y"}},
			want: true,
		},
		{
			name: "faults of different kinds",
			a:    Answer{Fault: &Fault{Kind: TimedOut, Detail: "x"}},
			b:    Answer{Fault: &Fault{Kind: Exited, Detail: "x"}},
			want: false,
		},
		{
			name: "a fault and an error",
			a:    Answer{Fault: &Fault{Kind: TimedOut, Detail: "x"}},
			b:    Answer{Refusal: "x"},
			want: false,
		},
		{name: "a subscription and an assignment", a: decoded(0, nil), b: assigned(Assignment{}), want: false},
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
	correct := assigned(Assignment{"c1": {"t": {0, 1}}, "c2": {"t": {2}}})
	for _, c := range []struct {
		name      string
		want, got Answer
		lines     []string
	}{
		{
			name: "missing and extra",
			want: correct,
			got:  assigned(Assignment{"c1": {"t": {0}}, "c2": {"t": {1, 2}}}),
			lines: []string{
				`member "c1" should get partitions 0 1 of topic "t", but your answer has partition 0 (missing 1)`,
				`member "c2" should get partition 2 of topic "t", but your answer has partitions 1 2 (extra 1)`},
		},
		{
			name: "two owners",
			want: correct,
			got:  assigned(Assignment{"c1": {"t": {0, 1}}, "c2": {"t": {1, 2}}}),
			lines: []string{
				`member "c2" should get partition 2 of topic "t", but your answer has partitions 1 2 (extra 1)`},
		},
		{
			name:  "missing member",
			want:  correct,
			got:   assigned(Assignment{"c1": {"t": {0, 1}}}),
			lines: []string{`member "c2" is missing from your answer`},
		},
		{
			name:  "unknown member",
			want:  assigned(Assignment{}),
			got:   assigned(Assignment{"c\x1b": {}}),
			lines: []string{`your answer has member "c\x1b", which is not in the group`},
		},
		{
			name: "the same partition twice",
			want: correct,
			got:  assigned(Assignment{"c1": {"t": {0, 1, 1}}, "c2": {"t": {2}}}),
			lines: []string{
				`member "c1" should get partitions 0 1 of topic "t", but your answer has partitions 0 1 1 ` +
					`(the same partition more than once)`},
		},
		{
			name: "fields",
			want: decoded(0, nil, "a"),
			got:  decoded(1, []byte{}, "b"),
			lines: []string{
				"the version should be 0, but your answer has 1", `the topics should be "a", but your answer has "b"`,
				"the user data should be null, but in your answer it is empty"},
		},
		{
			name: "values that were cut",
			want: decoded(0, nil, "a"),
			got: Answer{Subscription: &Subscription{
				Topics: []string{strings.Repeat("x", 20), strings.Repeat("y", 19)}, UserData: make([]byte, 20), Cut: 20,
			}},
			lines: []string{
				`the topics should be "a", but your answer has "xxx…" (at least 20 bytes), "yyy…" (19 bytes)`,
				"the user data should be null, but in your answer it is 00 00 00 … (at least 20 bytes)"},
		},
		{
			name: "a list that was cut",
			want: decoded(0, nil),
			got:  Answer{Subscription: &Subscription{Topics: make([]string, 9), Cut: 9}},
			lines: []string{
				`the topics should be none, but your answer has "", "", "", "", "", "", "", "", ` +
					`... (at least 9 in all)`},
		},
		{
			name: "an error is right",
			want: Answer{Refusal: "no"},
			got:  decoded(0, nil),
			lines: []string{
				"these bytes are invalid, so the answer should be an error, but your answer is a subscription"},
		},
		{
			name:  "an error is wrong",
			want:  correct,
			got:   Answer{Refusal: "no\x07"},
			lines: []string{`your answer is an error: "no\a"`},
		},
		{
			name:  "fault",
			want:  correct,
			got:   Answer{Fault: &Fault{Kind: TimedOut, Detail: "it slept"}},
			lines: []string{"it slept"},
		},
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
