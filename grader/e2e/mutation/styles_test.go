//go:build nightly

package mutation

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// style is a correct program that mutants are put into.
type style struct {
	name  string
	dir   string
	fixes []gradertest.Edit // make the program correct

	// parts are the beginnings of the functions and statements that decode and
	// assign. The rest of the program stays as it is.
	parts []string
}

const handedIn = "../testdata/submissions/"

// styles are programs by different authors, which have little in common.
var styles = []style{
	{
		name: "solution",
		dir:  "../../../solution",
		parts: []string{
			"func DecodeSubscription(", "func (in *input) ", "func AssignRange(",
			"func subscribersByTopic(", "func compareMembers(",
		},
	},
	{
		name:  "iterators",
		dir:   handedIn + "go-pipeline-12",
		parts: []string{"func ranges(", "func (j *job) assignment(", "func (r *reader) ", "func decode("},
	},
	{
		name: "small functions",
		dir:  handedIn + "go-small-funcs-9",
		fixes: []gradertest.Edit{{
			Old: "return partitions / members * i\n",
			New: "return partitions/members*i + min(i, partitions%members)\n",
		}},
		parts: []string{
			"func get", "func decode(", "func subscribers(",
			"func contains(", "func numbers(", "func countFor(",
			"func startFor(", "func assign(",
		},
	},
	{
		name: "short names",
		dir:  handedIn + "go-terse-5",
		fixes: []gradertest.Edit{{
			Old: "k := (t.Partitions - p) / (len(who) - i);",
			New: "k := (t.Partitions - p + len(who) - i - 1) / (len(who) - i);",
		}},
		parts: []string{"func sub(", "func share("},
	},
	{
		name: "maps and closures",
		dir:  handedIn + "go-maps-everywhere-4",
		fixes: []gradertest.Edit{{
			Old: "n = 1 // not created yet: the broker creates it with one partition",
			New: "continue",
		}},
		parts: []string{"func assign(", "func least(", "func decode("},
	},
	{
		name: "readers",
		dir:  handedIn + "go-streams-3",
		fixes: []gradertest.Edit{{
			Old: "\t// make sure that everything was understood\n" +
				"\tif r.Len() > 0 {\n\t\treturn d, errors.New(\"garbage after the subscription\")\n\t}\n",
			New: "",
		}},
		parts: []string{
			"func readExactly(", "func decode(", "func (b bySubscription) Less(",
			"func (m Member) wants(", "func assign(",
		},
	},
	{
		name: "all in main",
		dir:  handedIn + "go-lukas-onebigmain-1",
		fixes: []gradertest.Edit{{
			Old: "\t\"os\"\n",
			New: "\t\"os\"\n\t\"sort\"\n",
		}, {
			Old: "if len(wer) > 0 {\n",
			New: "sort.Strings(wer)\n\t\t\t\t\t\tif len(wer) > 0 {\n",
		}},
		parts: []string{"func lies(", "if op == \"decode\" {", "if op == \"assign\" || op == \"lead\" {"},
	},
	{
		name: "long-hand",
		dir:  handedIn + "go-priya-7",
		fixes: []gradertest.Edit{{
			Old: "\t\tnumPartitionsPerConsumer :=",
			New: "\t\tif len(ids) == 0 {\n\t\t\tcontinue\n\t\t}\n\t\tnumPartitionsPerConsumer :=",
		}},
		parts: []string{"func decodeSub(", "func rangeAssign(", "func minInt("},
	},
	{
		name: "structs",
		dir:  handedIn + "go-structs-and-sort-2",
		fixes: []gradertest.Edit{{
			Old: "strings.ToLower(sorted[i].MemberID) < strings.ToLower(sorted[j].MemberID)",
			New: "sorted[i].MemberID < sorted[j].MemberID",
		}, {
			Old: "\t\"strings\"\n",
			New: "",
		}},
		parts: []string{"func parseSubscription(", "func assign("},
	},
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
		for _, fix := range s.fixes {
			if !strings.Contains(fixed, fix.Old) {
				t.Fatalf("%s has no %q to fix", name, fix.Old)
			}
			fixed = strings.Replace(fixed, fix.Old, fix.New, 1)
		}
		source[filepath.Base(name)] = fixed
	}
	return source
}

// isPart reports whether a part of the program that mutants are put into begins
// with this text.
func (s style) isPart(text string) bool {
	for _, part := range s.parts {
		if strings.HasPrefix(text, part) {
			return true
		}
	}
	return false
}
