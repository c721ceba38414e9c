package e2e

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

type edits = []gradertest.Edit

var assignNotWritten = edits{
	gradertest.After(gradertest.AssignBegins, `return nil, errors.New("AssignRange is not written yet")`),
	gradertest.ImportInAssign("errors"),
}

var (
	unsortedMembers   = gradertest.Edit{Old: gradertest.Descending.Old, New: "return 0"}
	topicCountedTwice = gradertest.Edit{Old: "if !slices.Contains(subscribers[topic], m.ID) {", New: "if true {"}
	remainderDropped  = gradertest.Edit{Old: "int32(i) < remainder", New: "int32(i) < 0*remainder"}
	noEntryAtFirst    = gradertest.Edit{Old: "assignment[m.ID] = map[string][]int32{}", New: "_ = m.ID"}
	entryOnDemand     = gradertest.After(gradertest.InnerLoop,
		"if assignment[id] == nil { assignment[id] = map[string][]int32{} }")
	sortsByLength = gradertest.Edit{
		Old: gradertest.Descending.Old,
		New: "if len(a.ID) != len(b.ID) { return len(a.ID) - len(b.ID) }\n" + gradertest.Descending.Old,
	}
	carriesPosition = gradertest.Edit{
		Old: "		start := int32(0)\n",
		New: "		start := int32(0); ids = slices.Concat(ids[turn%len(ids):], ids[:turn%len(ids)])\n" +
			"turn += int(topic.Partitions)\n",
	}
	versionZeroRefused = gradertest.Edit{Old: "s.Version < 0", New: "s.Version <= 0"}
)

// withStrategies makes gradertest.Solution include the optional strategies.
var withStrategies = gradertest.After("func init() {\n", "// with the strategies")

// screens are changes to the solution, by the name of the golden file.
var screens = map[string]edits{
	"right":              {},
	"assign-not-written": assignNotWritten,
	"half-a-decoder":     append(edits{{Old: "s.Topics = append(", New: "_ = append("}}, assignNotWritten...),
	"does-not-compile":   {{Old: "start := int32(0)", New: "start := 0"}},
	"endless-loop":       {gradertest.After(gradertest.AssignBegins, "for {}")},
	"crash":              {{Old: "if len(ids) == 0 {", New: "if len(ids) < 0 {"}},
	"wrong-order":        {gradertest.Descending},
	"wrong-shares":       {{Old: "int32(i) < remainder", New: "int32(i) >= int32(len(ids))-remainder"}},
	"wrong-bytes":        {{Old: "binary.BigEndian.Uint16(b)", New: "binary.LittleEndian.Uint16(b)"}},
	"step-too-long": append(edits{
		{Old: "int(length), field)))", New: "int(length), field))); in.bytes(1, field)"},
	}, assignNotWritten...),
	"high-byte-lost": append(edits{
		{Old: "binary.BigEndian.Uint16(b)", New: "uint16(b[0]<<8 | b[1])"},
	}, assignNotWritten...),
	"three-mistakes": {
		sortsByLength, gradertest.After(gradertest.AssignBegins, "turn := 0"), carriesPosition,
		noEntryAtFirst, entryOnDemand,
	},
	"four-mistakes": {unsortedMembers, topicCountedTwice, remainderDropped, noEntryAtFirst, entryOnDemand},

	// The hint on a wrong order must also serve a program that has no map to blame.
	"compares-another-slice": {
		gradertest.ImportInAssign("sort"),
		{
			Old: "slices.SortedFunc(slices.Values(members), compareMembers)",
			New: "slices.Clone(members)\n" +
				"\tsort.Slice(sorted, func(i, j int) bool { return members[i].ID < members[j].ID })",
		},
	},

	// Only one scenario has a new topic after a repeated one.
	"stops-at-a-repeat": {{
		Old: "subscribers[topic], m.ID)\n\t\t\t}",
		New: "subscribers[topic], m.ID)\n\t\t\t} else {\n\t\t\t\tbreak\n\t\t\t}",
	}},

	// One scenario alone fails, so its description stands beside its own case.
	"described": {
		gradertest.After(gradertest.DecodeBegins, "if len(metadata) > 1 && metadata[0] == ' ' { metadata[0] = 0 }"),
	},

	// The recorder stops this loop long before its end, so the lines after it are not known to be unused.
	"long-loop": {
		{Old: "for i := int32(0);", New: "for range 10000 { in.bytes(0, \"\") }\nfor i := int32(1);"},
	},

	// Odd syntax must not lose the listing.
	"version-0-refused": {
		versionZeroRefused,
		gradertest.Descending,
		gradertest.After("\treturn s, in.err\n}\n", "func hello() () { println() }"),
	},
	"start-outside-of-the-loop": {
		{Old: "\t\tstart := int32(0)\n", New: ""},
		gradertest.After(gradertest.AssignBegins, "start := int32(0)"),
	},

	// These two programs already work out the shares for each topic, and give their ranges the correct lengths.
	"partitions-listed-once": {
		gradertest.After(gradertest.AssignBegins, "var all []Topic"),
		{
			Old: "		quotient := topic.Partitions",
			New: "for p := range topic.Partitions { all = append(all, Topic{topic.Name, p}) }\n" +
				"topic.Partitions = int32(len(all))\n" +
				"for _, id := range ids { clear(assignment[id]) }\n" +
				"quotient := topic.Partitions",
		},
		{
			Old: "assignment[id][topic.Name] = append(assignment[id][topic.Name], p)",
			New: "assignment[id][all[p].Name] = append(assignment[id][all[p].Name], all[p].Partitions)",
		},
	},
	"ranges-from-the-end": {
		{Old: "for i, id := range ids {", New: "slices.Reverse(ids)\nfor i, id := range ids {"},
		{Old: "[topic.Name], p)", New: "[topic.Name], topic.Partitions-1-p)"},
	},

	"round-robin-by-range":    {{Old: "return AssignRoundRobin(", New: "return AssignRange("}},
	"round-robin-starts-over": {{Old: "wanted := func(m Member)", New: "next = 0; wanted := func(m Member)"}},
	"round-robin-typo":        {{Old: "p)\n\t\t\tnext = (next + 1)", New: "p)\n\t\t\tnext = (next + 2)"}},
	"round-robin-never-ends":  {{Old: "!slices.ContainsFunc(members, wanted)", New: "len(members) == 0"}},

	"sticky-forgets":          {{Old: "slices.Contains(before[id][p.topic], p.number)", New: "false"}},
	"sticky-never-takes-away": {{Old: "if most == 1 {", New: "if most > 0 {"}},
	"sticky-by-round-robin":   {{Old: `"sticky"] = AssignSticky`, New: `"sticky"] = strategies["roundrobin"]`}},
	"sticky-half-written":     {{Old: "s.owner[p]; !owned {", New: "s.owner[p]; owned {"}},
	"sticky-anybody-gives":    {{Old: "more > most {", New: "more > 1 && most == 1 {"}},
	"sticky-state-kept": {
		{Old: "map[string]int{},", New: "kept,"},
		{Old: "// partition is one partition of a topic.", New: "var kept = map[string]int{}"},
	},
	"sticky-ignores-generations": {
		{Old: "m.GenerationID == latest[partition{topic, p}]", New: "true"},
		withStrategies,
	},

	"cooperative-at-once":  {{Old: "if other != id && slices", New: "if other == id+id && slices"}},
	"cooperative-own-lost": {{Old: "if other != id && slices", New: "if other+id != id && slices"}},
	"cooperative-before-changed": {gradertest.After("AssignSticky(topics, members, before)\n",
		"for id := range before { before[id] = assignment[id] }")},
	"cooperative-two-owners": {{
		Old: "	return assignment, err\n",
		New: "for _, m := range members { for topic, had := range before[m.ID] {\n" +
			"if slices.Contains(m.Topics, topic) && len(had) > 1 {\n" +
			"for _, owned := range assignment { owned[topic] = had } }\n" +
			"} }\nreturn assignment, err\n",
	}},
}

// verdictBegins matches the first line of a verdict.
var verdictBegins = regexp.MustCompile(`(?m)^(?:Welcome|Folder: )`)

// checkVerdictFits checks that the verdict fits a terminal of 80 by 24, with make's error and a prompt,
// and that a tall one has an empty row.
func checkVerdictFits(t *testing.T, screen string) {
	t.Helper()
	screen = screen[verdictBegins.FindStringIndex(screen)[0]:]

	rows := slices.Collect(strings.Lines(screen))
	isWide := func(row string) bool { return text.Width(strings.TrimSuffix(row, "\n")) > text.Columns }
	isCramped := len(rows) > 10 && !slices.Contains(rows, "\n")
	if len(rows) > 22 || isCramped || slices.ContainsFunc(rows, isWide) {
		t.Errorf("the verdict does not fit:\n%s", screen)
	}
}

// checkCrowdedVerdictFits checks that the verdict would also fit if the program printed, and defined a
// function twice.
func checkCrowdedVerdictFits(t *testing.T, r report.Report) {
	t.Helper()
	if c := r.FirstCase(); c != nil && c.Printed == "" {
		c.Printed = "one\ntwo"
		defer func() { c.Printed = "" }()
	}
	r.Redefinitions = []submission.Redefinition{
		{Function: "decode_subscription", File: "decode.py", Lines: []int{1, 30}},
	}

	var screen strings.Builder
	if err := report.WriteTerminal(&screen, &r, withMake); err != nil {
		t.Fatal(err)
	}
	checkVerdictFits(t, screen.String())
}

var goVersion = regexp.MustCompile(`Go 1\.\S*\w`)

// asStarter returns the report as if its folder were called starter.
func asStarter(r *report.Report) *report.Report {
	dir := filepath.ToSlash(r.Submission)
	r.Submission, r.Folder = "starter", "starter"
	r.Source = strings.ReplaceAll(r.Source, dir, "starter")
	for i, p := range r.Problems {
		r.Problems[i].Detail = strings.ReplaceAll(p.Detail, dir, "starter")
		r.Problems[i].Task = strings.ReplaceAll(p.Task, dir, "starter")
		if p.Case != nil {
			p.Case.Got = strings.ReplaceAll(p.Case.Got, dir, "starter")
		}
	}
	r.Next = goVersion.ReplaceAllString(strings.ReplaceAll(r.Next, dir, "starter"), "Go 1.N")
	r.Build.Output = strings.ReplaceAll(r.Build.Output, dir, "starter")
	return r
}
