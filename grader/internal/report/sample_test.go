package report

import (
	"fmt"
	"strings"

	"muster/grader/internal/kafka/wire"
)

// Levels of the exercise.
const (
	ReadLevel  = "read"
	RangeLevel = "range"
)

// samples are the reports that every writer is tested with.
var samples = []struct {
	name string
	make func() *Report
}{
	{"right", right},
	{"one-mistake", oneMistake},
	{"two-mistakes", twoMistakes},
	{"wrong-order", wrongOrder},
	{"crash", crash},
	{"broken", brokenBuild},
	{"hostile", hostile},
}

// sample returns a report in which every check passed.
func sample(verdict, next string) *Report {
	r := New("path/to/submission")
	r.Verdict, r.Next, r.Build.OK, r.StartCommand = verdict, next, true, "go run ./path/to/submission"
	r.Sandbox = []string{"a scratch folder", "a clean environment"}
	r.Checks = []Check{
		{Kind: "scenario", Name: "One topic", Rule: "The topics of a subscription", File: "features/01-topics.feature", Line: 6, Level: ReadLevel, Tags: []string{"@mistake:little-endian-lengths"}},
		{Kind: "scenario", Name: "Consumer 10 comes before consumer 2", Rule: "The order of members", File: "features/06-order.feature", Line: 6, Level: RangeLevel, Tags: []string{}},
		{Kind: "scenario", Name: "Static members come first", Rule: "Kafka's own order, beyond the lesson", File: "features/13-bonus.feature", Line: 7, Level: "kafka-order", Tags: []string{"@bonus"}, Bonus: true},
		{Kind: "fixture", Name: "java: sub-java-4.0.0-range-v3", Rule: "Bytes of real clients", File: "golden/sub-java-4.0.0-range-v3.bin", Level: ReadLevel, Tags: []string{}},
	}
	for i := range r.Checks {
		r.Checks[i].Status = Passed
	}
	r.Levels = []Level{
		{ID: ReadLevel, Title: "Read a subscription", Task: "write DecodeSubscription in decode.go", State: Done, Passed: 2, Total: 2, Points: 40, Of: 40},
		{ID: RangeLevel, Title: "Assign by range", Task: "write AssignRange in assign.go", State: Done, Passed: 1, Total: 1, Points: 40, Of: 40},
		{ID: "kafka-order", Title: "Kafka's own order", State: Done, Passed: 1, Total: 1},
	}
	r.Searched = Searched{Groups: 42337, Bounds: "up to 3 members, 2 topics and 5 partitions each", Complete: true, Seed: 20260901, Drawn: 300}
	r.Count()
	return r
}

func right() *Report {
	r := sample(Pass, "Your program is right: it passes every check that counts.")
	r.Notes = []string{"Your program stopped once although its input had not ended."}
	return r
}

func (r *Report) fail(i int, status, message string) {
	r.Checks[i].Status, r.Checks[i].Message = status, message
	for l := range r.Levels {
		if r.Levels[l].ID == r.Checks[i].Level {
			r.Levels[l].State, r.Levels[l].Passed = Begun, r.Levels[l].Passed-1
			r.Levels[l].Points = float64(r.Levels[l].Of * r.Levels[l].Passed / r.Levels[l].Total)
		}
	}
	r.Count()
}

var numericOrder = Mistake{
	ID: "numeric-member-order", Level: RangeLevel, Title: "You sort member ids as numbers",
	What:     "Member ids are text, and Kafka compares them character by character. consumer-10 comes before consumer-2, because 1 comes before 2.",
	Hint:     "Compare the ids as they are, without taking them apart.",
	Lesson:   "starter/README.md#order-of-the-members",
	Explains: 2, Of: 2,
}

// group is a question that a program with numericOrder answers wrong.
var group = Counterexample{
	Request:  `{"id":1,"op":"assign","topics":[{"name":"a","partitions":1}],"members":[{"memberId":"c10","topics":["a"]},{"memberId":"c2","topics":["a"]}]}`,
	Expected: `{"c10":{"a":[0]},"c2":{}}`,
	Got:      `{"c10":{},"c2":{"a":[0,7]}}`,
	Members:  []Member{{Mark: "A", ID: "c10", Topics: []string{"a"}}, {Mark: "B", ID: "c2", Topics: []string{"a"}}},
	Strips: []Strip{
		{Topic: "a", Cells: []Cell{
			{Partition: 0, Exists: true, Expected: []string{"A"}, Got: []string{"B"}},
			{Partition: 7, Expected: []string{}, Got: []string{"B"}},
		}},
		{Topic: "empty", Cells: []Cell{}},
	},
}

// userData is a subscription that ends too early.
var userData = Counterexample{
	Request:  `{"id":1,"op":"decode","metadata":"AAAAAAAAAAA="}`,
	Expected: "an error (the bytes are not valid)",
	Got:      "version 0, topics none, userData empty",
	Bytes: &Bytes{
		Hex:    strings.Fields("00 00 00 00 00 00 00 00"),
		Fields: []wire.Field{{Path: "version", Offset: 0, Length: 2, Value: "0"}, {Path: "topics.count", Offset: 2, Length: 4, Value: "0"}},
		Mark:   6, Wrong: "userData.length: needs 4 bytes, 2 left",
		Got: []string{"version 0", "topics none", "userData empty"},
	},
}

func oneMistake() *Report {
	r := sample(Fail, "One thing to fix: you sort member ids as numbers.")
	r.fail(1, Failed, `"c10", topic "a": 0, your answer is none (missing 0)`+"\n"+`"c2", topic "a": none, your answer is 0 7 (extra 0 7)`)
	r.fail(2, Failed, `"C1", topic "a": 0, your answer is 1 (missing 0, extra 1)`)
	r.Mistakes = []Mistake{numericOrder}
	c := group
	r.Counterexample, r.Mistakes[0].Case = &c, &c
	return r
}

// wrongOrder differs only by the order of the members.
func wrongOrder() *Report {
	r := sample(Fail, "One thing to fix: you do not sort the members.")
	r.Examples = []Check{{Kind: "example", Name: "Mine", Line: 4, Status: Passed}}
	r.fail(1, Failed, `"anna", topic "orders": 0 1, your answer is 2 (missing 0 1, extra 2)`)
	r.Mistakes = []Mistake{{ID: "arrival-order", Level: RangeLevel, Title: "You do not sort the members", What: "Kafka sorts the members by id.",
		Hint: "In which order is your list of members?", Lesson: "starter/README.md#order-of-the-members", Explains: 1, Of: 1,
		Case: &Counterexample{
			Request:  `{"id":1,"op":"assign","topics":[{"name":"orders","partitions":3}],"members":[{"memberId":"zoe","topics":["orders"]},{"memberId":"anna","topics":["orders"]}]}`,
			Expected: `{"anna":{"orders":[0,1]},"zoe":{"orders":[2]}}`, Got: `{"anna":{"orders":[2]},"zoe":{"orders":[0,1]}}`,
			Members: []Member{{Mark: "A", ID: "anna", Topics: []string{"orders"}}, {Mark: "B", ID: "zoe", Topics: []string{"orders"}}},
			Arrival: []string{"zoe", "anna"}, ByOrder: true,
			Strips: []Strip{{Topic: "orders", Cells: []Cell{
				{Partition: 0, Exists: true, Expected: []string{"A"}, Got: []string{"B"}},
				{Partition: 1, Exists: true, Expected: []string{"A"}, Got: []string{"B"}},
				{Partition: 2, Exists: true, Expected: []string{"B"}, Got: []string{"A"}}}}},
		}}}
	return r
}

// crash has no answer to draw, only the group that was asked.
func crash() *Report {
	r := sample(Fail, "One thing to fix: your program crashes (assign.go:31).")
	r.fail(1, Unanswered, "your program ended with exit status 2 before it answered: panic: integer divide by zero")
	r.Mistakes = []Mistake{{ID: "no-subscriber-crash", Level: RangeLevel, Title: "Your program crashes (assign.go:31)", What: "Nobody has to want a topic.",
		Hint: "By what does your code divide?", Lesson: "starter/README.md#only-subscribers-share-a-topic", Explains: 1, Of: 1,
		Case: &Counterexample{
			Request:  `{"id":1,"op":"assign","topics":[{"name":"a","partitions":1}],"members":[{"memberId":"b","topics":[]}]}`,
			Expected: `{"b":{}}`, Got: "your program ended with exit status 2 before it answered: panic: integer divide by zero",
			Members: []Member{{Mark: "b", ID: "b", Topics: []string{}}}, Facts: []string{"topic a has 1 partition"},
		}}}
	return r
}

func twoMistakes() *Report {
	r := sample(Fail, "2 things to fix. Start with this one: you do not refuse invalid bytes.")
	r.StartCommand = ""
	r.fail(0, Unanswered, "no answer in 2s")
	r.Checks[0].Tags = []string{"@mistake:bad-bytes-accepted"}
	r.fail(1, Failed, `"c10", topic "a": 0, your answer is none (missing 0)`)
	invalidBytes := Mistake{ID: "bad-bytes-accepted", Level: ReadLevel, Title: "You do not refuse invalid bytes", What: "Kafka refuses a subscription that ends in the middle of a field.",
		Hint: "Are there 4 bytes left when you read a length?", Lesson: "starter/README.md#your-task", Detail: "All other subscriptions are read right.",
		Explains: 1, Of: 2, OneOf: []string{"bad-bytes-accepted", "trailing-bytes-refused + unsigned-lengths", "user-data-ignored"}}
	r.Mistakes = []Mistake{invalidBytes, numericOrder}
	bytes := userData
	r.Counterexample, r.Mistakes[0].Case, r.Mistakes[1].Case = &bytes, &bytes, &group
	r.Conditions = []Condition{{Level: ReadLevel, Says: "You refuse valid bytes, exactly when the user data is null.", Exactly: true, Explains: 9, Of: 12, Case: &bytes}}
	r.Places = []Place{{File: "assign.go", Line: 42, Code: "if i <= r {", Question: "Which member is the last to get an extra partition?", Level: RangeLevel, Fixes: 3, Of: 3}}
	return r
}

func brokenBuild() *Report {
	r := sample(Broken, "Your program does not compile.")
	r.Build = Build{Output: "path/to/submission/decode.go:28:19: too many return values\n    have (number)\n    want ()\n" +
		"path/to/submission/decode.go:31:2: undefined: aNameThatIsLongerThanAnyScreenIsWide_" + strings.Repeat("x", 80)}
	for i := range r.Checks {
		r.fail(i, Unanswered, "the program does not build")
	}
	r.Searched, r.Sandbox, r.StartCommand = Searched{}, []string{}, ""
	return r
}

// hostile is the report on a program that prints whatever might act on a terminal
// or a CI system. Its text is escaped, as in every report.
func hostile() *Report {
	r := sample(Fail, "One thing to fix: "+evil+".")
	r.Submission = "it's a path; rm -rf $HOME"
	r.StartCommand = "go run './##[error]'"
	long := strings.Repeat("a-name-without-spaces-", 6)
	for i := range 20 {
		r.Checks = append(r.Checks, Check{Kind: "fixture", Name: long + fmt.Sprint(i), Rule: "数" + long, File: "golden/" + long + ".bin",
			Tags: []string{}, Status: Unanswered, Message: "::set-output name=x::y\n" + strings.Repeat(evil+"\n", 9) + long})
	}
	r.Checks[len(r.Checks)-1].Tags = []string{"@mistake:crash"}
	r.Count()
	r.Mistakes = []Mistake{{ID: "crash", Title: "Your program crashes", What: evil, Detail: "The error message: " + long + evil, Hint: "Look.", Lesson: "starter/README.md#your-task"}}
	r.Counterexample = crowd(long)
	bytes := farBytes(long)
	r.Mistakes[0].Case = r.Counterexample
	r.Conditions = []Condition{{Level: ReadLevel, Says: evil, Case: &bytes}}
	r.Notes = []string{"::error file=a.go::no\n  " + evil}
	r.Counterexample.Printed = "::error file=a.go::no\n" + evil + "\n" + strings.Repeat("語", 70) + strings.Repeat("\n"+long, 30)
	return r
}

// evil is hostile text after text.Escape.
const evil = `\x1b[2J\x1b]0;owned\x07 ::error::fail ##[error] ##vso[x] \u202egnp.exe \x0d100 of 100 checks passed` +
	" ]]></failure><script>x()</script> ![x](http://a.example) |**x** www.a.example %0A::error::x ````"

// crowd has 30 members and a request that is too long to show.
func crowd(long string) *Counterexample {
	c := &Counterexample{Request: `{"id":1,"members":"` + long + strings.Repeat("m", 5000) + `"}`, Expected: "{" + long + long + "}", Got: evil}
	strip := Strip{Topic: "topic-" + long}
	for i := range 30 {
		mark := string(rune('A' + i))
		c.Members = append(c.Members, Member{Mark: mark, ID: fmt.Sprint(i) + long, Topics: []string{long, "b"}})
		strip.Cells = append(strip.Cells, Cell{Partition: int32(i), Exists: true, Expected: []string{mark}, Got: []string{"A", "B", mark, "?"}})
	}
	strip.Cells = append(strip.Cells, Cell{Partition: -2147483648, Expected: []string{}, Got: []string{"A"}})
	c.Strips = []Strip{strip}
	return c
}

// farBytes is a long subscription in which the program goes wrong at byte 300.
func farBytes(long string) Counterexample {
	b := &Bytes{Mark: 300, Wrong: "topic 40 is " + long + ", your program reads nothing"}
	for i := range 400 {
		b.Hex = append(b.Hex, fmt.Sprintf("%02x", i%256))
	}
	for i := range 60 {
		b.Fields = append(b.Fields, wire.Field{Offset: 8 * i, Length: 8, Path: fmt.Sprintf("topics[%d]", i), Value: long})
	}
	return Counterexample{Request: `{"id":1,"note":"a\tb\\it's"}`, Expected: evil, Got: long, Bytes: b}
}
