package gradebook

import (
	"strconv"
	"strings"
	"testing"
)

// Each case has Ann's part of a history of format 4, in which she has last earned 50 points. A run then has
// her cell in the download, what she earns, her cell after the import, and her adjustments.
func TestConvertedHistory(t *testing.T) {
	const imported = `"imported": {"ann": true}, `
	decision := func(fields string) string { return `, "decisions": {"ann": {` + fields + `}}` }

	for name, test := range map[string]struct{ history, run string }{
		"a score of Muster's is raised": {imported + `"scores": {"ann": ["50"]}`, "50 60 60"},
		"a cleared cell stays":          {imported + `"scores": {"ann": ["50"]}`, "- 60 -"},
		"a score that is not imported":  {`"scores": {"ann": ["50"]}`, "- 40 40"},
		"a deduction from a kept score is undone": {
			imported + `"scores": {"ann": ["63"]}` + decision(`"adjustments": ["deduct 20%", "deduct 1"]`), "63 50 80",
		},
		"a bonus is undone": {
			imported + `"scores": {"ann": ["55"]}` + decision(`"adjustments": ["add 5"]`), "55 50 50",
		},
		"a set is used up": {
			imported + `"scores": {"ann": ["70"]}` + decision(`"adjustments": ["set 70"]`), "65 50 65 set,70",
		},
		"a set stays used up while the score is withheld": {
			imported + `"scores": {"ann": ["70"]}` +
				decision(`"adjustments": ["set 70", "withhold 0"], "pending": true`),
			"65 50 65 set,70",
		},
		"a changed deduction is written": {
			imported + `"scores": {"ann": ["49", "45"]}` +
				decision(`"adjustments": ["deduct 5"], "pending": true, "written": "45", "held": ["49"]`),
			"49 50 45 deduct,5",
		},
		"a bonus lowers no score that may be kept": {
			imported + `"scores": {"ann": ["90", "55"]}` +
				decision(`"adjustments": ["add 5"], "pending": true, "written": "55", "held": ["90"]`),
			"90 50 90 add,5",
		},
		"a bonus that has replaced a person's score stays": {
			`"scores": {"ann": ["52"]}` +
				decision(`"adjustments": ["add 2"], "pending": true, "written": "52", "held": ["15"]`),
			"52 50 52 add,2",
		},
		"an extension replaces the platform's 0": {
			`"scores": {"ann": ["50"]}` +
				decision(`"adjustments": ["add 0"], "pending": true, "written": "50", "held": ["0"]`),
			"0 50 50 add,0",
		},
		"a withheld cell is filled again": {
			imported + `"scores": {"ann": ["50"]}` + decision(`"adjustments": ["withhold 0"], "pending": true`),
			"- 50 50",
		},
	} {
		history, err := ConvertHistory(OldResults{
			History:  []byte(`{"column": "lab", ` + test.history + `}`),
			Students: []Student{{IDs: []string{"ann"}, Upload: "ann"}},
			Scale:    Scale{Maximum: 100},
			Grades:   map[string][]Grade{"ann": {{Points: 50, Of: 100}}},
		})
		if err != nil {
			t.Fatal(name, err)
		}

		words := append(strings.Fields(test.run), "")
		earned, _ := strconv.Atoi(words[1])
		r := run{history: history, rows: rowsOfAnn(words[3])}
		plan := r.fill(t, "id,lab\nann,"+words[0], named, folders("ann"), points{"ann": earned})
		if string(plan.File) != "id,lab\nann,"+words[2] {
			t.Errorf("%s: got %q", name, plan.File)
		}
	}
}

// The history of Muster 7.0.0 does not say whether its last file was written. The file itself does.
func TestRepeatedRunAfterAnUpgrade(t *testing.T) {
	const file = "id,lab\nann,"
	first := run{}.fill(t, file, named, folders("ann"), points{"ann": 50})

	for want, lastFile := range map[bool][]byte{true: first.File, false: nil} {
		r := run{history: first.History.Upgraded(100, lastFile)}
		if got := r.fill(t, file, named, folders("ann"), points{"ann": 50}).Outcome.IsSameFile; got != want {
			t.Errorf("with the last file %q, the new one is called the same: %v", lastFile, got)
		}
	}
}
