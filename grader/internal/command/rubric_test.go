//go:build slow

package command

import (
	"path/filepath"
	"regexp"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
)

// Each unfair rubric stands beside the nearest fair one. A hidden random rule serves as the exam.
func TestRubricWarnings(t *testing.T) {
	const zero, one, hidden = "@points:0", "@points:1", "@hidden @points:50"
	type tags = map[string]string

	for name, test := range map[string]struct {
		tags   tags
		delete []string
		rename map[string]string
		only   course.Selection
		want   []string // want has a pattern for each warning.
	}{
		"as shipped":               {},
		"optional levels count":    {tags: tags{"[4-7]-*/*": one}},
		"random rules are hidden":  {tags: tags{"[1-3]-*/*random*": hidden}},
		"lead is hidden":           {tags: tags{"3-*/*": hidden}},
		"only the decoder counts":  {tags: tags{"[23]-*/*": zero}},
		"a filter picks lead":      {only: course.Selection{Names: []string{"1-whole-job.feature"}}},
		"a filter picks no points": {only: course.Selection{Names: []string{"3-random.feature"}}},

		"samples with a point": {tags: tags{"2-*/[1-7]-*": one, "2-*/8-*": hidden, "3-*/*": zero}},
		"samples without points": {
			tags: tags{"2-*/[1-7]-*": zero, "2-*/8-*": hidden, "3-*/*": zero},
			want: []string{`tests the range assignor alone.* in features/2-range/8-random.feature\. `},
		},
		"only one sample with a point": {
			tags: tags{"2-*/1-*": one, "2-*/[2-7]-*": zero, "2-*/8-*": hidden, "3-*/*": zero},
			want: []string{`tag for arrival-order, \S+ \S+ and \d+ more mistakes\..*8-random.*the range assignor`},
		},
		"range is hidden, and a filter shows it": {
			tags: tags{"2-*/*": hidden},
			only: course.Selection{Tags: "@hidden"},
			want: []string{`tests the range assignor alone.*3-topics-apart.feature and 7 more files\. `},
		},

		"an exam on required round-robin": {tags: tags{"4-*/[12]-*": one, "4-*/3-*": hidden}},
		"exams on optional strategies": {
			tags: tags{"[4-6]-*/*random*": hidden},
			want: []string{"the round-robin assignor alone", "the sticky assignor alone", "cooperative assignor alone"},
		},

		"range comes first": {rename: map[string]string{"2-range": "0-range"}},
		"round-robin counts, and comes first": {
			tags:   tags{"4-*/*": one},
			rename: map[string]string{"4-round-robin": "0-round-robin"},
		},

		"only the assignor": {delete: []string{"[13]-*"}},
		"only lead counts": {
			tags: tags{"[12]-*/*": zero},
			want: []string{"the decoder alone.* in features/3-lead", "the range assignor alone.* in features/3-lead"},
		},

		"bad bytes cost nothing": {tags: tags{"1-*/[78]-*": zero, "3-*/*": zero}},
		"bad bytes are hidden":   {tags: tags{"1-*/7-*": hidden}, want: []string{"tag for bad-bytes-accepted.*7-bad"}},
		"bad bytes are waived": {
			tags: tags{"1-*/7-*": zero},
			want: []string{`tag for bad-bytes-accepted.*8-random.* ignore this warning if .* elsewhere[^.]*\.$`},
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			rubric := gradertest.Rubric{Tags: test.tags, Delete: test.delete, Rename: test.rename}
			got := warningsOf(t, rubric, test.only)
			if len(got) != len(test.want) {
				t.Fatalf("got %q, want %q", got, test.want)
			}
			for i, want := range test.want {
				if !regexp.MustCompile(want).MatchString(got[i]) {
					t.Errorf("got %q, want %q", got[i], want)
				}
			}
		})
	}
}

// warningsOf returns the rubricWarnings of the shipped course with another rubric. It also checks that
// the rubric makes no scenario early.
func warningsOf(t *testing.T, rubric gradertest.Rubric, only course.Selection) []string {
	t.Helper()
	features := gradertest.ReadTree(t, gradertest.Features(gradertest.Shipped())).Write(t, t.TempDir())
	rubric.Apply(t, features)

	s := settings{only: only, sources: course.Sources{
		Features:    features,
		Golden:      filepath.Join(gradertest.Shipped(), "golden"),
		AsHandedOut: true,
	}}
	c, err := s.loadCourse()
	if err != nil {
		t.Fatal(err)
	}

	coverage, err := grading.Cover(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range coverage.Early {
		t.Errorf("%s is called early", e.Place)
	}
	return rubricWarnings(c, coverage)
}
