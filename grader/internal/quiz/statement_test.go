package quiz

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func TestVariablesAt(t *testing.T) {
	const notSimple = ""
	for language, lines := range map[submission.Language]map[string]string{
		submission.Python: {
			"start = i * q // 2  # for each; if": "start",
			"q, r = divmod(n, m)":                "q r",
			"self.pos += 2":                      "self.pos",
			"n: int = a if b else c":             "n",
			"result[m.id] = {}":                  notSimple,
			"ids.append(x == y)":                 notSimple,
			"continue":                           notSimple,
			"a = 1; b = 2":                       notSimple,
			"else: n = 1":                        notSimple,
			"if a: n = 1":                        notSimple,
			"n = sum(1 for m in ms)":             notSimple,
			"ms.sort(key=lambda m: m.id)":        notSimple,
			"n = yield f()":                      notSimple,
		},
		submission.Go: {
			"q, r := n/m, n%m":                  "q r",
			"var start int32 = a + b":           "start",
			"size++":                            "size",
			"*p += 2":                           notSimple,
			"var n int":                         notSimple,
			"case a: n++":                       notSimple,
			"defer f()":                         notSimple,
			"n++ }":                             notSimple,
			"n := index(ids, func() int { 1 })": notSimple,
		},
		submission.JavaScript: {
			"const [q, r] = split(n, m);":    "q r",
			"++next;":                        notSimple,
			"let a = 1, b = 2;":              "a",
			"if (size) n++;":                 notSimple,
			"} else n++;":                    notSimple,
			"b.ok()) n++;":                   notSimple,
			"const n = ms.filter((m) => m);": notSimple,
		},
		submission.Java: {
			"final int size = q + (i < r ? 1 : 0);": "size",
			"List<Integer> all = new List<>();":     notSimple,
			"this.pos -= 4; // back":                "this.pos",
			"int size;":                             notSimple,
			"for (int i = 0; i < n; i++) a++;":      notSimple,
			"case 1 -> n++;":                        notSimple,
			"n = count(Member::id);":                notSimple,
		},
	} {
		for code, want := range lines {
			at := text.Place{File: "a", Line: 1}
			s := newSource(&trace.Recording{
				Files: submission.Files{"a": []byte("\t" + code)}, Statements: map[text.Place]int{at: 1},
			}, language)

			if got := strings.Join(s.variablesAt(at), " "); got != want {
				t.Errorf("%v: %q gives %q, want %q", language, code, got, want)
			}
		}
	}
}

func TestQuestionsGiveNothingAway(t *testing.T) {
	newFact := func(steps int, values, inLarger []int) *fact {
		return &fact{variable: "n", values: values, inLarger: inLarger, steps: slices.Repeat([]int{steps}, len(values))}
	}

	good := newFact(20, []int{9}, []int{12})
	for name, f := range map[string]*fact{
		"a constant":            newFact(5, []int{8, 8}, []int{8, 8}),
		"too many steps":        newFact(maxSteps+1, []int{8}, []int{11}),
		"the same answer":       newFact(5, []int{9}, []int{13}),
		"a small number":        newFact(5, []int{0, 1, 2, 3}, []int{9, 9, 9, 9}),
		"the partitions":        newFact(5, []int{7, 6, 10}, []int{13, 12, 22}),
		"all the subscriptions": newFact(5, []int{5}, []int{6}),
	} {
		if got := choose(newRandom(1), []*fact{good, f}, countable(input)); got != nil {
			t.Errorf("%s: the questions are %+v", name, got)
		}
	}

	// A counter's values are the numbers of its runs, until it jumps.
	got := choose(newRandom(1), []*fact{good, newFact(5, []int{1, 2, 3, 4, 8}, []int{1, 2, 3, 4, 5})}, nil)
	if len(got) != 2 || got[1].Time != 5 {
		t.Errorf("the questions on a counter are %+v", got)
	}
}

func TestLongLinesAreBroken(t *testing.T) {
	code := strings.Repeat(".map(f)", 30) + " + " + strings.Repeat("日本", 40)
	for _, indent := range []int{0, maxColumns / 2} {
		joined := ""
		for i, row := range (&Excerpt{Lines: []Line{{Place: text.Place{Line: 7}, Indent: indent, Code: code}}}).Rows() {
			if text.Width(row.Text) > maxColumns || (row.Number == 7) != (i == 0) {
				t.Errorf("row %d is %+v", i, row)
			}
			joined += row.Text
		}
		if strings.ReplaceAll(joined, " ", "") != strings.ReplaceAll(code, " ", "") {
			t.Errorf("the rows have %q", joined)
		}
	}
}
