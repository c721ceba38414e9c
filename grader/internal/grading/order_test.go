package grading

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

var placeholder = group.Answer{Refusal: "not written yet"}

func withRubric(t *testing.T, rubric gradertest.Rubric) *course.Course {
	t.Helper()
	return changedCourse(t, gradertest.Course(), func(dir string) error {
		rubric.Apply(t, dir)
		return nil
	})
}

// functions is a program that has only some functions. It answers any other op as a starter does.
type functions map[group.Op]gradertest.LeaderFunc

func (f functions) answer(req group.Request) group.Answer {
	if function := f[req.Op]; function != nil {
		return function(req)
	}
	return placeholder
}

// exceptStatic returns a function that gives a fixed answer for any group with a static member.
func exceptStatic(function gradertest.LeaderFunc, answer group.Answer) gradertest.LeaderFunc {
	return func(req group.Request) group.Answer {
		if slices.ContainsFunc(req.Members, func(m group.Member) bool { return m.InstanceID != nil }) {
			return answer
		}
		return function(req)
	}
}

func TestProblemsFollowTheLevels(t *testing.T) {
	t.Parallel()
	rangeFirst := gradertest.Rubric{Rename: map[string]string{"2-range": "0-range"}}
	leadFirst := gradertest.Rubric{Rename: map[string]string{"3-lead": "0-lead"}}
	rangeAroundRead := gradertest.Rubric{Rename: rangeFirst.Rename, Tags: map[string]string{"4-*/*": "@points:1"}}
	mixedFirst := gradertest.Rubric{Rename: map[string]string{
		"1-read/2-topics.feature":  "2-range/0-topics.feature",
		"1-read/3-many.feature":    "2-range/0-many.feature",
		"2-range/1-ranges.feature": "1-read/2-ranges.feature",
	}}
	strategyInRead := gradertest.Rubric{
		Tags:   map[string]string{"5-*/*": "@points:1"},
		Rename: map[string]string{"5-round-robin/1-random.feature": "1-read/9-round-robin.feature"},
	}

	badDecoder, badAssignor := making("first-topic-only"), making("descending-order")
	bothWrong := functions{group.Decode: badDecoder, group.Assign: badAssignor, group.Lead: badAssignor}
	rangeWrong := functions{group.Decode: correct, group.Assign: badAssignor}
	leadWrong := functions{group.Decode: correct, group.Assign: correct, group.Lead: badAssignor}
	staticWrong := functions{group.Decode: badDecoder, group.Assign: exceptStatic(badAssignor, crash)}

	for name, test := range map[string]struct {
		rubric  gradertest.Rubric
		program functions
		want    string // want has the level of each problem.
	}{
		"the usual order":            {gradertest.Rubric{}, bothWrong, "read range"},
		"two mistakes":               {rangeFirst, bothWrong, "range read"},
		"the starter":                {rangeFirst, functions{}, "range read"},
		"an unwritten part is last":  {rangeFirst, functions{group.Decode: badDecoder}, "read range"},
		"also from a mixed level":    {mixedFirst, functions{group.Decode: badDecoder}, "range read"},
		"also if it is a strategy":   {strategyInRead, rangeWrong, "range read"},
		"lead waits for its halves":  {leadFirst, bothWrong, "read range"},
		"lead waits for the starter": {leadFirst, functions{}, "read range"},
		"only lead is wrong":         {leadFirst, leadWrong, "lead"},
		"one part in two levels":     {rangeAroundRead, staticWrong, "range read static"},
	} {
		var levels []string
		for _, p := range grade(t, withRubric(t, test.rubric), test.program.answer).Problems {
			levels = append(levels, p.Level)
		}
		if got := strings.Join(levels, " "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}

func TestOptionalOffersTheFirstUnwrittenFunction(t *testing.T) {
	t.Parallel()
	onlyRead := gradertest.Rubric{Tags: map[string]string{"[23]-*/*": "@points:0"}}
	onlyRange := gradertest.Rubric{Tags: map[string]string{"[13]-*/*": "@points:0"}}
	leadFirst := gradertest.Rubric{Tags: onlyRead.Tags, Rename: map[string]string{"3-lead": "0-lead"}}
	withoutRead := gradertest.Rubric{Delete: []string{"[13]-*"}}

	// 5-round-robin now mixes two strategies, so it is not offered. 7-static follows, and is about range.
	staticLast := gradertest.Rubric{Rename: map[string]string{
		"6-sticky/1-balance.feature": "5-round-robin/2-balance.feature",
		"4-static":                   "7-static",
	}}

	decoder, assignor := functions{group.Decode: correct}, functions{group.Assign: correct}
	both := func(ifStatic group.Answer) functions {
		return functions{group.Decode: correct, group.Assign: exceptStatic(correct, ifStatic), group.Lead: correct}
	}
	const roundRobin = "assign requests with the strategy roundrobin"

	byMemberID := both(placeholder)
	byMemberID[group.Assign] = func(req group.Request) group.Answer { return correct(withoutInstanceIDs(req)) }
	const static = "put static members first, sorted by their instance ids"

	for name, test := range map[string]struct {
		rubric  gradertest.Rubric
		program functions
		want    string
	}{
		"the range assignor":             {onlyRead, decoder, "assign requests"},
		"the decoder":                    {onlyRange, assignor, "decode requests"},
		"lead has no function":           {leadFirst, decoder, "assign requests"},
		"a deleted level":                {withoutRead, assignor, roundRobin},
		"static members are left to do":  {onlyRead, both(placeholder), roundRobin},
		"static members are not reached": {staticLast, both(refusal), ""},
		"instance ids are ignored":       {onlyRead, byMemberID, static},
	} {
		r := grade(t, withRubric(t, test.rubric), test.program.answer)
		if got := strings.TrimPrefix(r.Optional, "let your program answer "); !r.IsFinished() || got != test.want {
			t.Errorf("%s: got %q, want %q. %s", name, got, test.want, r.Next)
		}
	}
}
