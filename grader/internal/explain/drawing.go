package explain

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// A Drawing is a counterexample laid out for display: a request, the expected answer and the
// program's answer. Members and Strips show a group, and Bytes shows a subscription. All three keep
// the order of the request.
type Drawing struct {
	// Request is the request as a line of JSON for the program's standard input.
	Request string `json:"request"`

	// Summary describes the request in a few words, such as "3 partitions for 2 members".
	Summary string `json:"summary,omitempty"`

	// Earlier, if not empty, is a line that must be sent before Request to get the wrong answer.
	Earlier string `json:"earlier,omitempty"`

	// Expected and Got describe the correct answer and the program's answer, each on one line.
	Expected string `json:"expected"`
	Got      string `json:"got"`

	// Printed is what the program printed in addition to its answer.
	Printed string `json:"printed,omitempty"`

	// PrintsMore is true if Printed has only the beginning of the output.
	PrintsMore bool `json:"-"`

	// Outcome says what kind of answer Got is. Place is the source line that crashed or raised the
	// error, if known. Its file name is relative to the program's folder.
	Outcome Outcome    `json:"outcome"`
	Place   text.Place `json:"place,omitzero"`

	// Origin is the case that the drawing shows.
	Origin *counterexample.Case `json:"-"`

	Members []Member `json:"members,omitempty"`
	Strips  []Strip  `json:"strips,omitempty"`
	Bytes   *Bytes   `json:"bytes,omitempty"`
	Facts   []string `json:"facts,omitempty"` // Facts are notes on what the picture cannot show.

	// OneOf is true if Expected is only one of several correct answers.
	OneOf bool `json:"oneOf,omitempty"`

	// ExpectedDrawn and GotDrawn say whether Strips show each answer. An error or a crash
	// cannot be drawn.
	ExpectedDrawn bool `json:"expectedDrawn,omitempty"`
	GotDrawn      bool `json:"gotDrawn,omitempty"`
}

// An Outcome is the kind of a program's answer.
type Outcome string

// These are the possible values of Outcome.
const (
	Result    Outcome = "result"     // The program returns a subscription or an assignment.
	Error     Outcome = "error"      // The program refuses the request.
	Crash     Outcome = "crash"      // The program ends before it answers.
	Timeout   Outcome = "timeout"    // The program does not answer in time.
	WrongForm Outcome = "wrong-form" // The program's answer is malformed.
)

func outcomeOf(a group.Answer) Outcome {
	switch {
	case a.HasFault(group.Exited):
		return Crash
	case a.HasFault(group.TimedOut):
		return Timeout
	case a.Fault != nil:
		return WrongForm
	case a.Refusal != "":
		return Error
	}
	return Result
}

// Member is a member of a consumer group.
type Member struct {
	// Mark is the member's label in a Cell. It is the member's id if all ids in the group are short
	// and plain, and otherwise a number such as "#1".
	Mark string `json:"mark"`

	ID string `json:"id"`

	// About describes the member, such as "subscribes to topics a, b".
	About string `json:"about"`
}

// A Strip shows one topic as a row of cells, one for each partition.
type Strip struct {
	Topic string `json:"topic"`
	Cells []Cell `json:"cells"`
}

// Cell is a partition and the marks of the members that own it.
type Cell struct {
	Partition int32    `json:"partition"`
	Exists    bool     `json:"exists"` // Exists is true if the topic has this partition.
	Wrong     bool     `json:"wrong"`
	Expected  []string `json:"expected"`
	Got       []string `json:"got"`

	// Earlier has one entry per rebalance round: the marks of the members that claimed to own the
	// partition at the start of that round.
	Earlier [][]string `json:"earlier,omitempty"`
}

// A drawing shows at most this many members, topics and partitions per topic. Drawing.Facts tells the
// reader when something is left out.
const (
	maxMembers = 40
	maxStrips  = 6
	maxCells   = 40
)

// strangerMark is the label for a partition owner that is not a member of the group.
const strangerMark = "?"

// NewDrawing lays out a case for display.
func NewDrawing(c *counterexample.Case) *Drawing {
	x := plainDrawing(c)
	x.Summary = summarize(c.Request)
	if c.Request.Op == group.Decode {
		x.Bytes = drawBytes(c)
	} else {
		x.drawGroup(c)
	}

	if c.Again != nil {
		x.addFact("Another time, your program gave a different answer to the same request.")
	}
	if c.Earlier != nil {
		x.Earlier = string(student.EncodeRequest(1, *c.Earlier))
		x.Request = string(student.EncodeRequest(2, c.Request))
		x.addFact("This is the second of two requests. Your code runs once for each.")
	}
	return x
}

func plainDrawing(c *counterexample.Case) *Drawing {
	return &Drawing{
		Origin:   c,
		Request:  string(student.EncodeRequest(1, c.Request)),
		Expected: DescribeAnswer(c.Expected),
		Got:      DescribeAnswer(c.Got),
		Outcome:  outcomeOf(c.Got),
		Place:    c.Got.Place,
		OneOf:    c.Request.Op.HasManyAnswers(),
	}
}

// DescribeAnswer returns an answer on one line that is safe to print.
func DescribeAnswer(a group.Answer) string {
	switch {
	case a.HasFault(group.Exited) && a.Fault.Quote != "":
		return "a crash: " + a.Fault.Quote
	case a.Fault != nil:
		return a.Fault.Detail
	case a.Refusal != "":
		return "an error (" + text.EscapeLine(a.Refusal) + ")"
	case a.Subscription != nil:
		return strings.Join(describeFields(a), ", ")
	}

	assignment, _ := json.Marshal(a.Assignment) // Marshalling maps of strings and numbers cannot fail.
	return text.Escape(string(assignment))
}

func (x *Drawing) addFact(format string, args ...any) {
	x.Facts = append(x.Facts, fmt.Sprintf(format, args...))
}

func (x *Drawing) drawGroup(c *counterexample.Case) {
	req := c.Request
	x.ExpectedDrawn = c.Expected.Assignment != nil
	x.GotDrawn = c.Got.Assignment != nil

	marks := memberMarks(req)
	for _, m := range req.Members[:min(len(req.Members), maxMembers)] {
		drawn := Member{Mark: marks[m.ID], ID: displayName(m.ID), About: describeMember(req.Op, m)}
		x.Members = append(x.Members, drawn)
	}
	if len(req.Members) == 0 || len(req.Members) > maxMembers {
		x.addFact("The group has %s.", text.Count(len(req.Members), "member"))
	}

	x.drawTopics(c, marks)
	if missing := c.MissingMembers(); missing != nil && x.GotDrawn && x.ExpectedDrawn {
		x.addFact("Missing from your answer: %s. Every member needs an entry.", group.Names(missing))
	}
	if strangers := c.Strangers(); strangers != nil {
		x.addFact("In your answer, but not in the group (%s): %s.", strangerMark, group.Names(strangers))
	}
	if x.GotDrawn && !x.ExpectedDrawn {
		x.addFact("Your program answers with an assignment.")
	}
	if req.Op == group.Cooperative {
		x.addFact("The answers are those of round %d.", len(req.Earlier)+1)
	}
}

// plainID matches a member id that is simple enough to be shown in a table cell as it is.
var plainID = regexp.MustCompile(`^\w[\w.-]*$`)

// memberMarks maps each member id to its label in the table of partitions. The label is the id itself
// if all ids are plain and fit into a cell. Otherwise it is the member's position in the request,
// such as "#1".
func memberMarks(req group.Request) map[string]string {
	const (
		// A row has rowWidth columns for its cells, with gap columns between two cells.
		rowWidth, gap = 64, 2

		// A cell is between narrowest and widest columns wide.
		narrowest, widest = 6, 20
	)

	partitions := 0
	for _, t := range req.Topics {
		partitions += int(t.Partitions)
	}
	room := min(max(narrowest, rowWidth/max(1, partitions)-gap), widest)
	hasLongID := slices.ContainsFunc(req.Members, func(m group.Member) bool {
		return len(m.ID) > room || !plainID.MatchString(m.ID)
	})

	marks := map[string]string{}
	for i, m := range req.Members {
		marks[m.ID] = m.ID
		if hasLongID {
			marks[m.ID] = fmt.Sprint("#", i+1)
		}
	}
	return marks
}

// displayName escapes and shortens a member id or a topic name for display. A name gets quotes if it is
// empty, or has a space at an end.
func displayName(s string) string {
	const maxWidth = 40

	shown := text.TruncateMiddle(text.EscapeLine(s), maxWidth)
	if shown == "" || shown != strings.TrimSpace(shown) {
		return `"` + shown + `"`
	}
	return shown
}

func describeMember(op group.Op, m group.Member) string {
	topics := counterexample.Subscribed(m)
	about := "subscribes to nothing"
	if len(topics) == 1 {
		about = "subscribes to topic " + displayNames(topics)
	} else if len(topics) > 1 {
		about = "subscribes to topics " + displayNames(topics)
	}

	if op == group.Lead {
		if _, err := wire.ReadHead(m.Metadata); err != nil {
			about = "sends invalid bytes"
		}
		about += " (" + group.UserData(append([]byte{}, m.Metadata...)) + ")"
	}
	if m.InstanceID != nil {
		about += "; instance id " + displayName(*m.InstanceID)
	}
	if m.Generation != 0 {
		about += fmt.Sprint("; generation ", m.Generation)
	}
	return about
}

// drawTopics adds a strip for each topic that the request lists, followed by one for each unlisted
// topic in which some partition has an owner.
func (x *Drawing) drawTopics(c *counterexample.Case, marks map[string]string) {
	topics := slices.Clone(c.Request.Topics)
	unlisted := unlistedTopics(c)
	for _, topic := range unlisted[:min(len(unlisted), maxStrips)] {
		topics = append(topics, group.Topic{Name: topic})
	}

	for i, topic := range topics {
		cells := drawCells(c, topic, marks)
		if len(cells) > 0 || i < len(c.Request.Topics) {
			x.Strips = append(x.Strips, Strip{Topic: displayName(topic.Name), Cells: cells})
		}
	}
	if len(x.Strips) > maxStrips {
		x.Strips = aroundFirst(x.Strips, maxStrips, Strip.hasWrongCell)
		x.addFact("The list has %s; only some are shown.", text.Count(len(c.Request.Topics), "topic"))
	}
	for i, strip := range x.Strips {
		if n := len(strip.Cells); n > maxCells {
			x.Strips[i].Cells = aroundFirst(strip.Cells, maxCells/4, Cell.isWrong)
			x.addFact("Topic %s goes on to %d; only a part is shown, so each member may own more.",
				strip.Topic, strip.Cells[n-1].Partition)
		}
	}

	if len(c.Request.Topics) == 0 {
		x.addFact("The list of topics is empty.")
	} else if len(unlisted) > 0 {
		x.addFact("Not in the list of topics: %s.", group.Names(unlisted))
	}
}

// unlistedTopics returns, sorted, the topics that are missing from Request.Topics but appear in a
// subscription, in an earlier assignment or in the program's answer.
func unlistedTopics(c *counterexample.Case) []string {
	unlisted := counterexample.SubscribedTopics(c.Request)
	for _, assignment := range append(c.Request.Before(), c.Got.Assignment) {
		for _, owned := range assignment {
			for topic := range owned {
				unlisted[topic] = true
			}
		}
	}

	for _, t := range c.Request.Topics {
		delete(unlisted, t.Name)
	}
	return slices.Sorted(maps.Keys(unlisted))
}

// drawCells returns a cell for each partition of the topic, and for each partition that does not
// exist but has an owner in an answer or in an earlier round.
func drawCells(c *counterexample.Case, topic group.Topic, marks map[string]string) []Cell {
	var numbers []int32
	for p := range topic.Partitions {
		numbers = append(numbers, p)
	}
	owners := func(a group.Assignment) map[int32][]string {
		byPartition := a.Owners(topic.Name)
		for p, ids := range byPartition {
			numbers = append(numbers, p)
			for i, id := range ids {
				ids[i] = cmp.Or(marks[id], strangerMark)
			}
		}
		return byPartition
	}

	expected, got := owners(c.Expected.Assignment), owners(c.Got.Assignment)
	var earlier []map[int32][]string
	for _, before := range c.Request.Before() {
		earlier = append(earlier, owners(before))
	}

	isWrong := func(p int32) bool { return !slices.Equal(expected[p], got[p]) }
	// If the request has many correct answers, a partition is wrong only if it breaks an invariant.
	if c.Request.Op.HasManyAnswers() {
		offending := reference.Offending(c.Request, c.Got)[topic.Name]
		isWrong = func(p int32) bool { return slices.Contains(offending, p) }
	}

	cells := []Cell{}
	slices.Sort(numbers)
	for _, p := range slices.Compact(numbers) {
		cell := Cell{
			Partition: p,
			Exists:    0 <= p && p < topic.Partitions,
			Wrong:     c.Got.Assignment != nil && isWrong(p),
			Expected:  append([]string{}, expected[p]...),
			Got:       append([]string{}, got[p]...),
		}
		for _, before := range earlier {
			cell.Earlier = append(cell.Earlier, append([]string{}, before[p]...))
		}
		cells = append(cells, cell)
	}
	return cells
}

func (c Cell) isWrong() bool { return c.Wrong }

func (s Strip) hasWrongCell() bool { return slices.ContainsFunc(s.Cells, Cell.isWrong) }

// aroundFirst returns a window of n consecutive elements, centred on the first element that satisfies
// isWanted. The list must have at least n elements.
func aroundFirst[T any](all []T, n int, isWanted func(T) bool) []T {
	start := min(max(0, slices.IndexFunc(all, isWanted)-n/2), len(all)-n)
	return slices.Clone(all[start : start+n])
}
