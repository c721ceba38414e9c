package trace

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// The decoders in this file are annotated. A line that belongs in the listing ends with » and what the
// line does for the bytes 00 01. Each decoder answers with version 0.

var annotation = regexp.MustCompile(`(?m) ».*$`)

// traceOf returns the trace of a program for the bytes 00 01. Annotations in its files are ignored.
func traceOf(t *testing.T, files gradertest.Tree) *Trace {
	t.Helper()
	return traceWithAnswer(t, files, group.Answer{Subscription: &group.Subscription{}})
}

func traceWithAnswer(t *testing.T, files gradertest.Tree, got group.Answer) *Trace {
	t.Helper()
	plain := gradertest.Tree{}
	for name, content := range files {
		plain[name] = annotation.ReplaceAllString(content, "")
	}

	limits := student.DefaultLimits()
	limits.Request = time.Minute
	program, err := student.Build(t.Context(), plain.Write(t, t.TempDir()), limits)
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()

	req := group.Request{Op: group.Decode, Metadata: []byte{0, 1}}
	return Run(t.Context(), program, limits, counterexample.New(req, got))
}

// checkListing checks that a trace lists the annotated lines of a source file, with their annotations.
func checkListing(t *testing.T, trace *Trace, source string) {
	t.Helper()
	lines := strings.Split(annotation.ReplaceAllString(source, ""), "\n")
	for _, line := range trace.Listing {
		remark := strings.Join(line.Visits, " | ")
		if line.NeverRan {
			remark = "never ran"
		}
		lines[line.Number-1] += strings.TrimRight(" » "+remark, " ")
	}

	if diff := cmp.Diff(strings.Split(source, "\n"), lines); diff != "" {
		t.Errorf("%s (-want +got):\n%s", trace.Failure, diff)
	}
}

// testRemarks checks the listing of each annotated decoder. file is the decoder's usual file.
func testRemarks(t *testing.T, file string, decoders map[string]string) {
	for name, source := range decoders {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			checkListing(t, traceOf(t, gradertest.Tree{file: source}), source)
		})
	}
}

// A loadingTest has code that calls a decoder with the bytes 01 02 while the program is loading.
type loadingTest struct {
	language submission.Language

	// decoder is annotated, and has a %s where the next three fields can stand.
	decoder   string
	call      string // call declares names that the decoder uses too.
	manyCalls string // manyCalls uses up the recording.
	change    string // change changes the decoder's answer through a global variable.

	// These are edits of the starter's main file.
	callInMain     gradertest.Edit
	neverAnswers   gradertest.Edit // With neverAnswers, an unknown strategy gets no answer.
	alwaysUseRange gradertest.Edit // With alwaysUseRange, an unknown strategy reaches the student's code.
}

func (l loadingTest) run(t *testing.T) {
	for name, test := range map[string]struct {
		code      string
		edit      gradertest.Edit
		ranAtLoad bool
		failure   string
	}{
		"no call":           {},
		"a call":            {code: l.call, ranAtLoad: true},
		"a call in main":    {edit: l.callInMain, ranAtLoad: true},
		"many calls":        {code: l.manyCalls, ranAtLoad: true, failure: "used up while your program was loading"},
		"a changed global":  {code: l.change, ranAtLoad: true, failure: "another answer"},
		"main is silent":    {edit: l.neverAnswers},
		"main always range": {edit: l.alwaysUseRange},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			_, file := l.language.Function(group.Decode)
			main := gradertest.WithoutStamp(string(l.language.Starter()[l.language.MainFile()]))
			if !strings.Contains(main, test.edit.Old) {
				t.Fatalf("the main file has no %q", test.edit.Old)
			}

			source := fmt.Sprintf(l.decoder, test.code)
			trace := traceOf(t, gradertest.Tree{
				file:                  source,
				l.language.MainFile(): strings.Replace(main, test.edit.Old, test.edit.New, 1),
			})
			if trace.RanAtLoad != test.ranAtLoad || !strings.Contains(trace.Failure, test.failure) {
				t.Errorf("RanAtLoad is %t, and Failure is %q", trace.RanAtLoad, trace.Failure)
			}
			if test.failure == "" {
				checkListing(t, trace, source)
			}
			for _, visit := range trace.Visits {
				if visit.Request != 0 || strings.Contains(visit.Values, "[01 02]") {
					t.Errorf("this step is not of the case: %+v", visit)
				}
			}
		})
	}
}

const goHeader = `package main

type Subscription struct { Version int16; Topics []string; UserData []byte }
`

func TestLoadingInGo(t *testing.T) {
	t.Parallel()
	loadingTest{
		language: submission.Go,
		decoder: goHeader + `
var pos = 0 »

func DecodeSubscription(b []byte) (result Subscription, _ error) { » b=[00 01]
	if b[pos] > 0 { » false: b=[00 01] pos=0
		result.Version = 258 » never ran
	} »
	return result, nil » returns {Version: 0, Topics: nil, UserData: nil}, nil
} »
%s`,
		call:      "var b = []byte{1, 2}\nvar result, _ = DecodeSubscription(b)",
		manyCalls: "var _ = func() int { for range 2000 { DecodeSubscription([]byte{1, 2}) }; return 0 }()",
		change:    "func init() { DecodeSubscription([]byte{1, 2}); pos++ }",

		callInMain:     gradertest.After("func main() {", "DecodeSubscription([]byte{1, 2})"),
		neverAnswers:   gradertest.After("requests.Decode(&r)\n", `if r.Strategy != "" { continue }`),
		alwaysUseRange: gradertest.Edit{Old: `r.Strategy == "range"`, New: "true"},
	}.run(t)
}

func TestRemarksInGo(t *testing.T) {
	t.Parallel()
	testRemarks(t, "decode.go", map[string]string{
		"functions from the start": goHeader + `
func makeReader() func([]byte) int16 { »
	pos := 0 »
	return func(b []byte) int16 { »
		if pos > 0 { » false: pos=0
			pos = 0 » never ran
		} »
		return 0 » returns 0
	} »
} »

var read = makeReader() »

var table = func() []int { »
	return []int{0} »
}() »

var skip func() »

func init() { »
	skipped := 0 »
	skip = func() { »
		skipped++ » skipped=1
	} »
} »

type cursor struct{} »

func (cursor) init(n int) { » n=0
} »

func DecodeSubscription(b []byte) (s Subscription, _ error) { » b=[00 01]
	s.Version = read(b) » s.Version=0
	skip() » ran
	cursor{}.init(table[0]) » table=[0]
	return » ran
} »
`,

		// Each initializer succeeds for n=1, and then panics for n=0.
		"initializers": goHeader + `
func run(form, n int) { » form=0 n=1 | form=0 n=0 | form=1 n=1 | form=1 n=0 | 7 more (not shown) | form=5 n=0
	defer func() { _ = recover() }() » ran 24 times
	switch form { »
	case 0: »
		if q := 1 / n; q > 1 { » false: q=1 | panics (began with n=0)
		} »
	case 1: »
		if false { » false (2 times)
		} else if q := 1 / n; q > 1 { » false: q=1 | panics (began with n=0)
		} »
	case 2: »
	outer: »
		for q := 1 / n; q < 2; q++ { » true: q=1 | false: q=2 | panics (began with n=0)
			continue outer » ran
		} »
	case 3: »
		for q := 1 / n; ; q++ { » q=1 | panics (began with n=0)
			break » ran
		} »
	case 4: »
	choice: »
		switch q := 1 / n; q { » panics (began with n=0)
		case 1: »
			break choice » ran
		} »
	case 5: »
		switch q := any(1 / n); q.(type) { » panics (began with n=0)
		} »
	} »
} »

func DecodeSubscription(b []byte) (s Subscription, _ error) { » b=[00 01]
	for i := range 12 { » i=0 | 1 | 2 | 3 | 7 more (not shown) | i=11
		run(i/2, 1-i%2) » i=0 | 1 | 2 | 3 | 7 more (not shown) | i=11
	} »
	return » ran
} »
`,

		"a recursive initializer": goHeader + `
func depth(n int) int { » n=2 | 1 | 0
	if n == 0 { » false: n=2 | false: n=1 | true: n=0
		return 0 » returns 0
	} else if d := depth(n - 1); d > 0 { » false: d=0 (2 times)
		return d » never ran
	} else { »
		return 0 » returns 0 (2 times)
	} »
} »

func DecodeSubscription(b []byte) (s Subscription, _ error) { » b=[00 01]
	depth(2) » ran
	return » ran
} »
`,
	})
}

// The starter's own init function gets no note; see "no call" in loadingTest.
func TestInitFunctionGetsTheNote(t *testing.T) {
	t.Parallel()
	const source = goHeader + `
func init() { println("hello") }

func DecodeSubscription([]byte) (s Subscription, _ error) { » ran
	return » ran
} »`
	trace := traceOf(t, gradertest.Tree{"decode.go": source})
	checkListing(t, trace, source)
	if !trace.RanAtLoad {
		t.Error("RanAtLoad is false")
	}
}

// The loop of the case uses up the recording, and a test call must not take the blame.
func TestEndlessLoopAfterATestCall(t *testing.T) {
	t.Parallel()
	source := goDecoder + "var _, _ = DecodeSubscription([]byte{0, 0})"
	if got := listings(t, "decode.go", source)[2]; got != "stopped" {
		t.Errorf("got %q", got)
	}
}

// With a main file of its own, a program's answer comes out in the middle of a statement.
func TestWritingTheAnswerIsNoPanic(t *testing.T) {
	t.Parallel()
	const source = `package main

import "fmt"

func main() { » ran
	if _, err := fmt.Println(answer); err != nil { » ran
		panic(err) » never ran
	} »
} »

const answer = ` + "`" + `{"id":1,"version":0,"topics":[],"userData":null}` + "` »"
	checkListing(t, traceOf(t, gradertest.Tree{"main.go": source}), source)
}

// checkSteps checks the order in which the lines of a decoder have run for the bytes 00 01. The decoder
// recovers from an error, and answers with version 0. In want, a ! follows each line that was interrupted.
func checkSteps(t *testing.T, file, source, want string) {
	t.Helper()
	compareSteps(t, traceOf(t, gradertest.Tree{file: source}), want)
}

func compareSteps(t *testing.T, trace *Trace, want string) {
	t.Helper()
	var steps []string
	for _, visit := range trace.Visits {
		step := fmt.Sprint(visit.Line)
		if interrupted.MatchString(visit.Values) {
			step += "!"
		}
		steps = append(steps, step)
	}
	if got := strings.Join(steps, " "); got != want {
		t.Errorf("%s\ngot  %s\nwant %s", trace.Failure, got, want)
	}
}

var interrupted = regexp.MustCompile(`^(panics|raises|throws)`)

func TestCallerPanicsAfterItsCalls(t *testing.T) {
	t.Parallel()
	checkSteps(t, "decode.go", goHeader+`
func DecodeSubscription(b []byte) (Subscription, error) {
	try(b)
	return Subscription{Version: int16(five() - 5)}, nil
}
func try(b []byte) {
	defer rescue()
	_ = at(b)
}
func rescue() {
	recover()
}
func at(b []byte) byte {
	return b[five()]
}
func five() int {
	return 5
}
`, "5 9 10 16 19 20 17! 11! 13 14 6 19 20 7")
}
