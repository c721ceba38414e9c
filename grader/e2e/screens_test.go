package grading

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// TestScreens has what students in many situations read: the first screen in the
// terminal, the page in the browser, and the summary in Markdown. It is for people to
// read, too. Each sentence must be true and lead to the next step.
func TestScreens(t *testing.T) {
	golden, err := filepath.Abs("testdata/screens")
	if err != nil {
		t.Fatal(err)
	}
	unwrittenAssign := []string{gradertest.AssignBegins, gradertest.AssignBegins + "if true { return nil, errors.New(\"AssignRange in assign.go is not written yet\") }\n",
		"\t\"slices\"\n", "\t\"errors\"\n\t\"slices\"\n"}
	const topics = "s.Topics = append(s.Topics, string(in.bytes(int(length), field)))"
	screens := map[string][]string{
		"right":                     {},
		"assign-not-written":        unwrittenAssign,
		"half-a-decoder":            append([]string{topics, "_ = string(in.bytes(int(length), field))"}, unwrittenAssign...),
		"does-not-compile":          {"start := int32(0)", "start := 0"},
		"endless-loop":              {gradertest.AssignBegins, gradertest.AssignBegins + "for {}\n"},
		"crash":                     {"if len(ids) == 0 {", "if len(ids) < 0 {"},
		"wrong-order":               {gradertest.ByID, gradertest.Descending},
		"wrong-shares":              {"if int32(i) < remainder {", "if int32(i) >= int32(len(ids))-remainder {"},
		"wrong-bytes":               {"binary.BigEndian.Uint16(b)", "binary.LittleEndian.Uint16(b)"},
		"four-mistakes":             {gradertest.ByID, "return 0", "if !slices.Contains(subscribers[topic], m.ID) {", "if true {", "if int32(i) < remainder {", "if int32(i) < 0*remainder {", "assignment[m.ID] = map[string][]int32{}", "_ = m.ID", "assignment[id][topic.Name] = append(assignment[id][topic.Name], p)", "if assignment[id] == nil { assignment[id] = map[string][]int32{} }\nassignment[id][topic.Name] = append(assignment[id][topic.Name], p)"},
		"version-0-refused":         {"s.Version < 0", "s.Version <= 0"},
		"round-robin-by-range":      {"return AssignRoundRobin(topics, members)", "return AssignRange(topics, members)"},
		"round-robin-starts-over":   {"\t\tfor p := range topic.Partitions {\n", "\t\tnext = 0\n\t\tfor p := range topic.Partitions {\n"},
		"round-robin-slip":          {"\t\t\tnext = (next + 1) % len(members)\n\t\t}\n", "\t\t\tnext = (next + 2) % len(members)\n\t\t}\n"},
		"round-robin-never-ends":    {"if !slices.ContainsFunc(members, wanted) {", "if len(members) == 0 {"},
		"sticky-forgets":            {"if slices.Contains(before[id][p.topic], p.number) {", "if false {"},
		"sticky-never-takes-away":   {"if most == 1 {", "if most > 0 {"},
		"sticky-by-round-robin":     {`strategies["sticky"] = AssignSticky`, `strategies["sticky"] = strategies["roundrobin"]`},
		"sticky-state-kept":         {"s := sharing{subscribersByTopic(members), map[partition]string{}, map[string]int{}}", "s := sharing{subscribersByTopic(members), map[partition]string{}, kept}", "// partition is one partition of a topic.", "var kept = map[string]int{}\n"},
		"sticky-half-written":       {"if _, owned := s.owner[p]; !owned {", "if _, owned := s.owner[p]; owned {"},
		"cooperative-at-once":       {"if other != id && slices", "if other == id+id && slices"},
		"cooperative-own-lost":      {"if other != id && slices", "if other+id != id && slices"},
		"start-outside-of-the-loop": {"\t\tstart := int32(0)\n", "", "\tfor _, topic := range topics {\n", "\tstart := int32(0)\n\tfor _, topic := range topics {\n"},
	}
	root := t.TempDir()
	for name, changes := range screens {
		if err := os.Rename(gradertest.Solution(t, changes...), filepath.Join(root, name)); err != nil {
			t.Fatal(err)
		}
	}
	t.Chdir(root) // so that the folders have short names, which are the same each time
	for name := range screens {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := gradeDir(t, name, 1)
			r.Sandbox = []string{"level: full"} // whatever this machine has
			for surface, write := range map[string]func(io.Writer) error{
				"":      func(w io.Writer) error { return report.WriteTerminal(w, r, report.Style{Make: true}) },
				".html": func(w io.Writer) error { return report.WriteHTML(w, r) },
				".md":   func(w io.Writer) error { return report.WriteSummary(w, r, "") },
			} {
				var out bytes.Buffer
				if err := write(&out); err != nil {
					t.Fatal(err)
				}
				goldie.New(t, goldie.WithFixtureDir(golden)).Assert(t, name+surface, out.Bytes())
			}
		})
	}
}
