//go:build slips

package grading

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// style is a right program that slips are put into.
type style struct {
	name  string
	dir   string
	fixes []string // make the program right: old text, new text, and so on
	// parts are the beginnings of the functions and statements that decode and
	// assign. The rest of the program stays as it is.
	parts []string
}

const handedIn = "../../e2e/testdata/submissions/"

// styles are programs by different authors, which have little in common.
var styles = []style{
	{"solution", "../../../solution", nil,
		[]string{"func DecodeSubscription(", "func (in *input) ", "func AssignRange(", "func subscribersByTopic(", "func compareMembers("}},
	{"iterators", handedIn + "go-pipeline-12", nil,
		[]string{"func ranges(", "func (j *job) assignment(", "func (r *reader) ", "func decode("}},
	{"small functions", handedIn + "go-small-funcs-9",
		[]string{"return partitions / members * i\n", "return partitions/members*i + min(i, partitions%members)\n"},
		[]string{"func get", "func decode(", "func subscribers(", "func contains(", "func numbers(", "func countFor(", "func startFor(", "func assign("}},
	{"short names", handedIn + "go-terse-5",
		[]string{"k := (t.Partitions - p) / (len(who) - i);", "k := (t.Partitions - p + len(who) - i - 1) / (len(who) - i);"},
		[]string{"func sub(", "func share("}},
	{"maps and closures", handedIn + "go-maps-everywhere-4",
		[]string{"n = 1 // not created yet: the broker creates it with one partition", "continue"},
		[]string{"func assign(", "func least(", "func decode("}},
	{"readers", handedIn + "go-streams-3",
		[]string{"	// make sure that everything was understood\n	if r.Len() > 0 {\n		return d, errors.New(\"garbage after the subscription\")\n	}\n", ""},
		[]string{"func readExactly(", "func decode(", "func (b bySubscription) Less(", "func (m Member) wants(", "func assign("}},
	{"all in main", handedIn + "go-lukas-onebigmain-1",
		[]string{"	\"os\"\n", "	\"os\"\n	\"sort\"\n", "if len(wer) > 0 {\n", "sort.Strings(wer)\n						if len(wer) > 0 {\n"},
		[]string{"func lies(", "if op == \"decode\" {", "if op == \"assign\" || op == \"lead\" {"}},
	{"long-hand", handedIn + "go-priya-7",
		[]string{"		numPartitionsPerConsumer :=", "		if len(ids) == 0 {\n			continue\n		}\n		numPartitionsPerConsumer :="},
		[]string{"func decodeSub(", "func rangeAssign(", "func minInt("}},
	{"structs", handedIn + "go-structs-and-sort-2",
		[]string{"strings.ToLower(sorted[i].MemberID) < strings.ToLower(sorted[j].MemberID)", "sorted[i].MemberID < sorted[j].MemberID", "	\"strings\"\n", ""},
		[]string{"func parseSubscription(", "func assign("}},
}

// source returns the program's files.
func (s style) source(t *testing.T) map[string]string {
	t.Helper()
	names, _ := filepath.Glob(filepath.Join(s.dir, "*.go"))
	source := map[string]string{}
	for _, name := range names {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(name, "_test.go") {
			continue
		}
		fixed := string(text)
		for i := 0; i < len(s.fixes); i += 2 {
			if !strings.Contains(fixed, s.fixes[i]) {
				t.Fatalf("%s has no %q to fix", name, s.fixes[i])
			}
			fixed = strings.Replace(fixed, s.fixes[i], s.fixes[i+1], 1)
		}
		source[filepath.Base(name)] = fixed
	}
	return source
}

// isPart reports whether a part of the program that slips are put into begins
// with this text.
func (s style) isPart(text string) bool {
	for _, part := range s.parts {
		if strings.HasPrefix(text, part) {
			return true
		}
	}
	return false
}
