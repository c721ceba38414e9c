package quiz

import (
	"cmp"
	"fmt"
	"html"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

var everything = Syllabus{
	Ops: []group.Op{group.Decode, group.Assign}, Mistakes: assignorMistakes,
	Topics: 2, UserData: true, Versions: true, LaterFields: true,
}

// newQuiz returns a quiz for so many students without a program.
func newQuiz(syllabus Syllabus, seed uint64, only string, students int) *Quiz {
	q := &Quiz{Syllabus: syllabus, Seed: seed, Only: only}
	for i := range students {
		q.add(Student{Name: fmt.Sprint("Student ", i), Identity: fmt.Sprint(i)}, Finding{Reason: "No upload."})
	}
	return q
}

// divide is the range rule, for members that all want all topics or none.
func divide(req group.Request, order func(a, b string) int) group.Assignment {
	a := group.Assignment{}
	var ids []string
	for _, m := range req.Members {
		a[m.ID] = map[string][]int32{}
		if len(m.Topics) > 0 {
			ids = append(ids, m.ID)
		}
	}
	slices.SortFunc(ids, order)

	for _, topic := range req.Topics {
		next := int32(0)
		for i, id := range ids {
			left := int32(len(ids) - i)
			for range (topic.Partitions - next + left - 1) / left {
				a[id][topic.Name] = append(a[id][topic.Name], next)
				next++
			}
		}
	}
	return a
}

func asNumbers(a, b string) int {
	m, _ := strconv.Atoi(a[1:])
	n, _ := strconv.Atoi(b[1:])
	return cmp.Compare(m, n)
}

func TestAssignCases(t *testing.T) {
	for _, sheet := range newQuiz(everything, 1, "", 200).Sheets {
		c := sheet.Cases[1]
		req := c.Request

		idle := slices.IndexFunc(req.Members, func(m group.Member) bool { return m.Topics == nil })
		largest := max(req.Topics[0].Partitions, req.Topics[1].Partitions)
		if len(req.Members) != 4 || idle < 0 || len(req.Topics) != 2 || !slices.Contains([]int32{5, 7, 8}, largest) {
			t.Fatalf("the group is %+v", req)
		}

		correct, dropped := divide(req, strings.Compare), divide(req, strings.Compare)
		delete(dropped, req.Members[idle].ID)
		byMistake := map[string][]group.Assignment{}
		for _, wrong := range c.Wrong {
			byMistake[wrong.Mistake] = append(byMistake[wrong.Mistake], wrong.Assignment)
		}
		answersWith := func(id string) []group.Assignment { return byMistake[mistake.Named(id).Title] }
		got := []any{c.Answer.Assignment, answersWith(numericOrder), answersWith(membersDropped)}
		want := []any{correct, []group.Assignment{divide(req, asNumbers)}, []group.Assignment{dropped}}
		if diff := gocmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
			t.Fatalf("for %+v:\n%s", req, diff)
		}

		// All partitions can be divided among all members, or among the subscribers.
		isCorrect := func(a group.Assignment) bool { return gocmp.Equal(a, correct, cmpopts.EquateEmpty()) }
		if together := answersWith(topicsTogether); len(together) < 2 || slices.ContainsFunc(together, isCorrect) {
			t.Fatalf("for %+v, dividing the topics together gives %v", req, together)
		}
	}
}

func TestDecodeCases(t *testing.T) {
	for _, sheet := range newQuiz(everything, 2, "", 200).Sheets {
		b, answer := sheet.Cases[0].Request.Metadata, sheet.Cases[0].Answer.Subscription

		first, second := answer.Topics[0], answer.Topics[1]
		head := fmt.Sprintf("%04x00000002%04x%x%04x%x%08x%x",
			answer.Version, len(first), first, len(second), second, len(answer.UserData), answer.UserData)
		_, _, err := wire.ReadSubscription(b)
		if len(b) > 30 || !strings.HasPrefix(fmt.Sprintf("%x", b), head) || len(answer.UserData) == 0 || err != nil {
			t.Fatalf("% x has the answer %+v, and the error %v", b, answer, err)
		}
	}
}

func TestCasesFollowFromSeedAndStudent(t *testing.T) {
	const students = 100
	if diff := gocmp.Diff(newQuiz(everything, 7, "", students), newQuiz(everything, 7, "", students)); diff != "" {
		t.Errorf("a second run differs:\n%s", diff)
	}

	withSpares := newQuiz(everything, 7, "", students)
	withSpares.addSpares()
	otherSeed, separate := newQuiz(everything, 8, "", students), newQuiz(everything, 7, "Ann", students)
	seen := map[string]bool{}
	for _, q := range []*Quiz{withSpares, otherSeed, separate} {
		for _, s := range q.Sheets {
			for _, part := range []any{s.Code, s.Cases[0].Request, s.Cases[1].Request, q.seeds(s.Student, "code")} {
				if seen[fmt.Sprint(part)] {
					t.Errorf("%v is on two sheets", part)
				}
				seen[fmt.Sprint(part)] = true
			}
		}
	}
}

// A sheet that is printed must find its key after an upgrade, unless the questions have changed. This is the code
// that Muster 7.1.0 prints.
func TestSheetKeepsItsCode(t *testing.T) {
	if got := newQuiz(everything, 7, "", 1).Sheets[0].Code; got != "9B3-CA1" {
		t.Errorf("got %s", got)
	}
}

// A course that asks little has so few cases that chance alone would repeat one.
func TestLaterSittingHasOtherCases(t *testing.T) {
	for _, syllabus := range []Syllabus{everything, {Ops: []group.Op{group.Assign}}} {
		first, later := newQuiz(syllabus, 7, "", 500), newQuiz(syllabus, 7, "Ann", 500)
		for i, sheet := range later.Sheets {
			for _, c := range sheet.Cases {
				isSame := func(other Case) bool { return gocmp.Equal(other.Request, c.Request) }
				if slices.ContainsFunc(first.Sheets[i].Cases, isSame) {
					t.Fatalf("%+v is asked again", c.Request)
				}
			}
		}
		if first.Code() == later.Code() || first.Code() == newQuiz(syllabus, 8, "", 0).Code() {
			t.Errorf("two sittings have the code %s", first.Code())
		}
	}
}

func TestSyllabus(t *testing.T) {
	decoder := Syllabus{Ops: []group.Op{group.Decode}, Topics: 2, UserData: true, Versions: true, LaterFields: true}
	for name, test := range map[string]struct {
		rubric gradertest.Rubric
		want   Syllabus
	}{
		"hidden rules ask nothing": {
			gradertest.Rubric{
				Tags:   map[string]string{"2-range/*.feature": "@points:1 @hidden"},
				Delete: []string{"[3-9]*"},
			},
			decoder,
		},
		"only the first rule of the assignor": {
			gradertest.Rubric{
				Tags:   map[string]string{"1-read/*.feature": "@points:0", "2-range/[2-9]*.feature": "@points:0"},
				Delete: []string{"[3-9]*"},
			},
			Syllabus{Ops: []group.Op{group.Assign}, Mistakes: []string{remainderLast}},
		},
	} {
		dir := gradertest.ReadTree(t, gradertest.Features(gradertest.Course())).Write(t, t.TempDir())
		test.rubric.Apply(t, dir)
		from := course.Sources{Features: dir, Golden: filepath.Join(gradertest.Course(), "golden")}
		c, err := course.Load(from, mistake.IDs())
		if err != nil {
			t.Fatal(err)
		}
		got, err := NewSyllabus(c)
		if diff := gocmp.Diff(test.want, got); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}

func TestAsksOnlyWhatTheCourseAsks(t *testing.T) {
	isSorted := func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) }
	plain := Syllabus{Ops: []group.Op{group.Assign}}
	for i, sheet := range newQuiz(plain, 3, "", 20).Sheets {
		requests := plain.inputs(newRandom(uint64(i)))
		for _, c := range sheet.Cases {
			requests = append(requests, c.Request)
			if c.Wrong != nil {
				t.Errorf("the key names %v", c.Wrong)
			}
		}

		for _, req := range requests {
			isSpecial := func(m group.Member) bool { return len(m.ID) != 2 || len(m.Topics) != 1 }
			if len(req.Topics) != 1 || int(req.Topics[0].Partitions)%len(req.Members) != 0 ||
				!slices.IsSortedFunc(req.Members, isSorted) || slices.ContainsFunc(req.Members, isSpecial) {
				t.Fatalf("the sheet has %+v", req)
			}
		}
	}

	page := pageOf(t, newQuiz(Syllabus{Ops: []group.Op{group.Decode}, Topics: 1}, 3, "", 1), "sheets")
	if strings.Count(page, "Topics, as text") != questions || strings.Contains(strings.ToLower(page), "user data") {
		t.Errorf("a course without user data has the sheet\n%s", page)
	}
}

// pageOf returns the body of a page.
func pageOf(t *testing.T, q *Quiz, name string) string {
	page, err := q.page(name)
	if err != nil {
		t.Fatal(err)
	}
	_, body, _ := strings.Cut(string(page), "</head>")
	return body
}

func TestPages(t *testing.T) {
	const markup, seed = `</div><script>alert("&")</script>`, 123456789

	q, first := &Quiz{Syllabus: everything, Seed: seed}, text.Place{File: "<i>.py", Line: 1}
	q.add(Student{Name: "<i>Ann", ID: "<i>7"}, Finding{Excerpt: &Excerpt{
		Input: everything.inputs(newRandom(1))[0],
		Entry: first,
		Lines: []Line{
			{Place: first, Code: markup, Did: "<i>=4711"},
			{Place: text.Place{File: "b.py", Line: 9}, Code: "n += 1"},
		},
		Questions: []Question{
			{Place: first, Variable: "start", Time: 2, Values: []int{4713, 4712}},
			{Place: text.Place{File: "b.py", Line: 9}, Variable: "n", Time: 1, Values: []int{4714}},
		},
	}})
	sheet := q.Sheets[0]

	tag := regexp.MustCompile(`<[^>]*>`)
	for name, hasAnswers := range map[string]bool{"sheets": false, "key": true} {
		page := pageOf(t, q, name)
		if regexp.MustCompile(fmt.Sprint(`<script|<i>[A7.=]|`, seed)).MatchString(page) {
			t.Errorf("%s has markup of the student's, or the seed:\n%s", name, page)
		}

		words := html.UnescapeString(tag.ReplaceAllString(page, ""))
		for _, want := range []string{
			markup, "<i>Ann (<i>7)", sheet.Code,
			"What is the new value of start when line 1 of <i>.py runs for the second time?",
			"What is the new value of n when line 9 of b.py runs for the first time?",
		} {
			if !strings.Contains(words, want) {
				t.Errorf("%s lacks %q", name, want)
			}
		}
		topics := group.Names(sheet.Cases[0].Answer.Subscription.Topics)
		for _, answer := range []string{"4711", "4712", "4713", "4714", topics, "0 1", "as numbers"} {
			if strings.Contains(words, answer) != hasAnswers {
				t.Errorf("%s has %q: %v", name, answer, !hasAnswers)
			}
		}
	}
}

// Java's HashMap keeps a few keys in the order of their hash codes, among 16 buckets.
func TestCopiesHaveEveryOrderOfAHashMap(t *testing.T) {
	orderOf := func(names []string) string {
		bucket := func(name string) (h uint32) {
			for _, c := range name {
				h = 31*h + uint32(c)
			}
			return (h ^ h>>16) % 16
		}

		slices.Sort(names)
		ranks := []int{0, 1, 2}[:len(names)]
		slices.SortFunc(ranks, func(a, b int) int { return cmp.Compare(bucket(names[a]), bucket(names[b])) })
		for i := range ranks[1:] {
			if bucket(names[ranks[i]]) == bucket(names[ranks[i+1]]) {
				return "" // The order within a bucket is that of insertion.
			}
		}
		return fmt.Sprint(ranks)
	}

	factorial := map[int]int{1: 1, 2: 2, 3: 6}
	for _, input := range everything.inputs(newRandom(5))[:3] {
		requests := withCopies(newRandom(namesSeed), input)
		ofIDs, ofTopics := map[string]bool{"": true}, map[string]bool{"": true}
		for _, req := range requests[1:] {
			var ids, topics []string
			for i, m := range req.Members {
				ids = append(ids, m.ID)
				if strings.Compare(m.ID, ids[0]) != strings.Compare(input.Members[i].ID, input.Members[0].ID) {
					t.Errorf("%v has another order than %v", req.Members, input.Members)
				}
			}
			for i, topic := range req.Topics {
				topics = append(topics, topic.Name)
				if (topic.Name < topics[0]) != (input.Topics[i].Name < input.Topics[0].Name) {
					t.Errorf("%v has another order than %v", req.Topics, input.Topics)
				}
			}
			ofIDs[orderOf(ids)], ofTopics[orderOf(topics)] = true, true
		}

		if len(ofIDs)-1 != factorial[len(input.Members)] || len(ofTopics)-1 != factorial[len(input.Topics)] {
			t.Errorf("the ids have only the orders %v, and the topics %v", ofIDs, ofTopics)
		}
	}
}
