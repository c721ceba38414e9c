package quiz

import (
	"strings"
	"testing"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func TestStatementAt(t *testing.T) {
	const notSimple = "not simple"
	for language, lines := range map[submission.Language]map[string]string{
		submission.Python: {
			"start = i * q // 2  # for each; if": "start",
			"q, r = divmod(n, m)":                "q r",
			"self.pos += 2":                      "self.pos",
			"n: int = a if b else c":             "n",
			"result[m.id] = {}":                  "",
			"ids.append(x == y)":                 "",
			"continue":                           "",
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
			"++next;":                        "",
			"let a = 1, b = 2;":              "a",
			"if (size) n++;":                 notSimple,
			"} else n++;":                    notSimple,
			"b.ok()) n++;":                   notSimple,
			"const n = ms.filter((m) => m);": notSimple,
		},
		submission.Java: {
			"final int size = q + (i < r ? 1 : 0);": "size",
			"List<Integer> all = new List<>();":     "",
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

			got := notSimple
			if st, ok := s.statementAt(at); ok {
				got = strings.Join(st.variables, " ")
			}
			if got != want {
				t.Errorf("%v: %q gives %q, want %q", language, code, got, want)
			}
		}
	}
}

func TestQuestionsGiveNothingAway(t *testing.T) {
	newFact := func(code, variable string, steps int, values ...string) *fact {
		st := statement{code: code, place: text.Place{Line: len(code)}}
		f := &fact{statement: st, variable: variable, values: values}
		for range values {
			f.steps = append(f.steps, steps)
		}
		return f
	}

	good := newFact("start += size", "start", 20, "9", "9")
	input := everything.inputs(newRandom(1))[0]
	for name, f := range map[string]*fact{
		"a literal":            newFact("n = 4", "n", 5, "4", "4"),
		"a text literal":       newFact(`s = "none"`, "s", 5, `"none"`),
		"a line that ran once": newFact("f()", "", 5, ""),
		"too many steps":       newFact("n = a + b", "n", maxSteps+1, "4"),
		"too long a call":      newFact("g(a)", "", maxSteps+1, "", ""),
		"the same answer":      newFact("end = a * b", "end", 5, "9"),
	} {
		if got := choose(newRandom(1), []*fact{good, f}, input); got != nil {
			t.Errorf("%s: the questions are %+v", name, got)
		}
	}

	// A counter's values are the numbers of its runs, until it starts again.
	got := choose(newRandom(1), []*fact{good, newFact("p++", "p", 5, "1", "2", "3", "1")}, input)
	if len(got) != 2 || got[0].Variable != "p" || got[0].Time != 4 {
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
