package trace

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
	"unicode"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// goDecoder, like those in the other languages, returns for version 0, crashes for version 1 and
// loops for version 2. It counts its calls.
const goDecoder = `package main

import ("bytes"; "encoding/binary"; "fmt")

type Subscription struct { Version int16; Topics []string; UserData []byte }

var calls = 0

func DecodeSubscription(b []byte) (Subscription, error) {
	var v int16
	r := bytes.NewReader(b)
	binary.Read(r, binary.BigEndian, &v)
	fmt.Print("debug")
	calls++
	if v == 1 {
		v += int16(b[v+5])
	}
	for v == 2 {
		calls--
	}
	return Subscription{Version: v}, nil
}
`

// listings returns the listing of a decoder for each version, after a request for version 0.
func listings(t *testing.T, file, source string) []string {
	limits := student.DefaultLimits()
	limits.Request = time.Minute
	program, err := student.Build(t.Context(), gradertest.Tree{file: source}.Write(t, t.TempDir()), limits)
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()

	var all []string
	for version, answer := range []group.Answer{
		{Subscription: &group.Subscription{}},
		{Fault: &group.Fault{Kind: group.Exited, Cause: group.Panicked}, Place: text.Place{File: file, Line: 1}},
		{Fault: &group.Fault{Kind: group.TimedOut}},
	} {
		c := counterexample.New(group.Request{Op: group.Decode, Metadata: []byte{0, byte(version)}}, answer)
		c.Earlier = &group.Request{Op: group.Decode, Metadata: []byte{0, 0}}

		trace := Run(t.Context(), program, limits, c)
		text := trace.Failure
		for _, line := range trace.Listing {
			switch {
			case line.NeverRan:
				text += fmt.Sprintf("%d never; ", line.Number)
			case line.IsLast && trace.Stopped:
				text += "stopped; "
			case line.IsLast && version == 1:
				text += fmt.Sprintf("%d %s; ", line.Number, line.Visits[0])
			case line.IsLast:
				text += fmt.Sprintf("%d last; ", line.Number)
			case version == 0 && len(line.Visits) > 0:
				text += fmt.Sprintf("%d %s; ", line.Number, strings.Join(line.Visits, " | "))
			}
		}
		all = append(all, strings.TrimSuffix(text, "; "))
	}
	return all
}

func TestGo(t *testing.T) {
	want := []string{
		"9 b=[00 00]; 10 v=0; 11 r=(at byte 0 of 2); 12 r=(at byte 2 of 2); 13 ran; 14 calls=2; " +
			"15 false: v=0; 16 never; 18 false: v=0; 19 never; 21 last",
		"16 panics (began with v=1 b=[00 01])",
		"stopped",
	}
	if diff := cmp.Diff(want, listings(t, "decode.go", goDecoder)); diff != "" {
		t.Error(diff)
	}
}

// A listing that ends in another answer than the screen shows would be false.
func TestAnotherAnswer(t *testing.T) {
	program, err := student.Build(t.Context(), gradertest.Solution(t), student.DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()

	c := counterexample.New(group.Request{Op: group.Assign}, group.Answer{Refusal: "it was an error"})
	trace := Run(t.Context(), program, student.DefaultLimits(), c)
	if trace.Listing != nil || !strings.Contains(trace.Failure, "another answer") {
		t.Errorf("got %+v", trace)
	}
}

// Go begins the loop at any key of the map, so only some runs have the case's answer.
func TestAnswerByChanceKeepsItsListing(t *testing.T) {
	t.Parallel()
	files := gradertest.Tree{"decode.go": goHeader + `
func DecodeSubscription(b []byte) (Subscription, error) {
	for version := range map[int16]bool{0: true, 1: true, 2: true, 3: true} {
		return Subscription{Version: version}, nil
	}
	return Subscription{}, nil
}`}
	limits := student.DefaultLimits()
	program, err := student.Build(t.Context(), files.Write(t, t.TempDir()), limits)
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()

	got := group.Answer{Subscription: &group.Subscription{Version: 2}}
	c := counterexample.New(group.Request{Op: group.Decode}, got)
	trace, err := run(t.Context(), program, limits, c, time.Minute)
	if err != nil {
		t.Fatal(err)
	}
	if got := trace.Visits[1].Values; got != "version=2" {
		t.Errorf("the loop begins with %s", got)
	}
}

// A listing has whole functions as they were written, and every visit as it was.
func TestListing(t *testing.T) {
	const source = `unused = 1
import limits
STEP = limits.LIMIT

def never():
    pass

def f(data):
    """Docs."""
    for i in ids:
# a comment
        if i < STEP:

            n = 1
"""An old try:
n = 2
"""
if __name__ == "__main__":
    ids = [1]
`
	input := []byte{0, 0, 0, 0, 0, 1}
	events := "declaration 1 1 unused;declaration 3 3 STEP;" +
		"function 5 6;function 8 14;docstring 9 9;statement 10 10;statement 12 12;statement 14 14;" +
		"entered 8 data=[00~00~00~00~00~01];" +
		"entered 10 i=1;true 12 i=1 STEP=2 data=[00~00~00~00~00~01];entered 10 i=2;false 12 i=2 STEP=2;" +
		"entered 10 i=1;true 12 i=1 STEP=2;entered 10 i=1;true 12 i=1 STEP=2;" +
		strings.Repeat("entered 10 i=7;", 5) + "entered 10 i=3;entered 10 i=4;entered 10 i=4;entered 10 i=9"

	printed := "muster-trace\tdeclaration\tlimits.py\t1\t1\tLIMIT\n"
	for event := range strings.SplitSeq(events, ";") {
		kind, rest, _ := strings.Cut(event, " ")
		printed += strings.NewReplacer(" ", "\t", "~", " ").Replace("muster-trace " + kind + " a.py " + rest + "\n")
	}
	files := submission.Files{
		"a.py":      []byte(source),
		"limits.py": []byte("LIMIT = 2"),
		"draft.py":  []byte("LIMIT = 3"),
	}
	r := newRecording(files, group.Request{Metadata: input}, []student.Output{{Printed: printed}})

	var got []string
	for _, line := range r.listing() {
		got = append(got, fmt.Sprintf("%d %d %s %q %t", line.Number, line.Depth, line.Code, line.Visits, line.NeverRan))
	}
	want := []string{
		`3 0 STEP = limits.LIMIT [] false`,
		`8 0 def f(data): ["data=(all 6 bytes)"] false`,
		`10 1 for i in ids: ["i=1" "2" "1 (2 times)" "7 (5 times)" "3 more (not shown)" "i=9"] false`,
		`11 0 # a comment [] false`,
		`12 2 if i < STEP: ["true: i=1 STEP=2" "false: i=2" "true: i=1 (2 times)"] false`,
		`13 0  [] false`,
		`14 3 n = 1 [] true`,
		`1 0 LIMIT = 2 [] false`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestTheOnlyOtherOutcomeIsShown(t *testing.T) {
	var printed strings.Builder
	for i := range 400 {
		fmt.Fprintf(&printed, "muster-trace\t%t\ta.py\t1\ti=%d\n", i == 300, i)
	}
	r := newRecording(submission.Files{"a.py": nil}, group.Request{}, []student.Output{{Printed: printed.String()}})

	want := []string{"false: i=3", "296 more (not shown)", "true: i=300", "98 more (not shown)", "false: i=399"}
	if diff := cmp.Diff(want, summarize(r.visits)[3:]); diff != "" {
		t.Error(diff)
	}
	if !slices.ContainsFunc(r.shortVisits(), func(v Visit) bool { return v.Values == "true: i=300" }) {
		t.Error("the page leaves it out")
	}

	// The page shows only the last request, so it does not count that an earlier one had this outcome.
	twice := []student.Output{{Printed: printed.String()}, {Printed: printed.String()}}
	r = newRecording(submission.Files{"a.py": nil}, group.Request{}, twice)
	isOfLast := func(v Visit) bool { return v.Request == 1 && v.Values == "true: i=300" }
	if !slices.ContainsFunc(r.shortVisits(), isOfLast) {
		t.Error("the page leaves it out of a second request")
	}
}

func TestYieldThatRunsTwiceHasTwoVisits(t *testing.T) {
	const printed = "muster-trace\treached\ta.py\t1\ti=0\n" + "muster-trace\tended\ta.py\t1\ti=0\n" +
		"muster-trace\treached\ta.py\t1\ti=1\n"
	r := newRecording(submission.Files{"a.py": nil}, group.Request{}, []student.Output{{Printed: printed}})

	if diff := cmp.Diff([]string{"begins with i=0", "begins with i=1"}, summarize(r.visits)); diff != "" {
		t.Error(diff)
	}
}

// Whatever a program prints, and however often, the trace is safe to print and of a bounded size.
func FuzzEvents(f *testing.F) {
	const event = "\nmuster-trace\t"
	const function = event + "function\ta.go\t9\t99" + event + "entered\ta.go\t9"
	f.Add(function+"\t\x1b[2J"+event+"began\ta.go\t-1", "", uint16(0))
	f.Add(event+"function\ta.go\t1\t-5"+event+"ended\ta.go\t1"+event+"stopped\ta.go\t1", "", uint16(0))
	f.Add(function+event+"began\ta.go\t10\t@"+event+"true\ta.go\t10\t@", "a=1\t", uint16(60_000)) // many values
	f.Add(function+event+"began\ta.go\t10\t@"+event+"true\ta.go\t10\t@", "a=1", uint16(60_000))   // a long one
	f.Add(function+"@", event+"ended\ta.go\t10\ta=1", uint16(60_000))                             // many events
	f.Add(function+"@", event+"ended\ta.go\t10"+strings.Repeat("\t"+strings.Repeat("a", 400), 5), uint16(5_000))

	f.Fuzz(func(t *testing.T, output, repeated string, times uint16) {
		const maxOutput = 16 << 20 // what a single run keeps
		if strings.Count(output, "@")*len(repeated)*int(times) > maxOutput {
			t.Skip()
		}
		output = strings.ReplaceAll(output, "@", strings.Repeat(repeated, int(times)))

		files := submission.Files{"a.go": []byte(goDecoder)}
		r := newRecording(files, group.Request{}, []student.Output{{Printed: output}})
		size := 0
		for _, v := range r.visits {
			if len(v.operands) > maxFields || len(v.values) > maxFields {
				t.Fatalf("a visit has %d operands and %d values", len(v.operands), len(v.values))
			}
			if slices.ContainsFunc(v.operands, func(operand string) bool { return len(operand) > maxField }) {
				t.Fatal("an operand is too long")
			}
			size += len(strings.Join(v.operands, "")) + strings.Count(v.Values, "a")
		}
		if len(r.visits) > recorder.MaxEvents+1 || size > 2*maxBytes {
			t.Errorf("there are %d visits, with %d bytes", len(r.visits), size)
		}

		for _, line := range r.listing() {
			if strings.ContainsFunc(strings.Join(line.Visits, ""), unicode.IsControl) {
				t.Errorf("%+v", line)
			}
		}
	})
}

// Any source keeps its line numbers.
func FuzzInstrument(f *testing.F) {
	f.Add([]byte(goDecoder))
	f.Fuzz(func(t *testing.T, source []byte) {
		changed := instrument(submission.Files{"a.go": source}, []string{"a.go"}, "m/recorder")["a.go"]
		changed, _, _ = bytes.Cut(changed, []byte("\nvar _ = "+recorderName+".Announce("))
		if newline := []byte("\n"); bytes.Count(changed, newline) != bytes.Count(source, newline) {
			t.Errorf("the lines have moved:\n%s", changed)
		}
	})
}

// Java's toString of bytes has another address in each run, and is a frequent bug.
func TestAddressesMayDiffer(t *testing.T) {
	decoded := func(name string) group.Answer {
		return group.Answer{Subscription: &group.Subscription{Topics: []string{name}}}
	}
	recorded := decoded("[B@3b9a45b3")
	if !endsAlike(&recorded, decoded("[B@1b6d3586")) || endsAlike(&recorded, decoded("a")) {
		t.Error("only the address may differ")
	}
}
