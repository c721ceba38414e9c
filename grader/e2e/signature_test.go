//go:build slow

package e2e

import (
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// withDecoder returns the folder of a solution whose decode.go has pairs of an old and a new text replaced.
func withDecoder(t *testing.T, changes ...string) string {
	dir := gradertest.Solution(t)
	file := filepath.Join(dir, "decode.go")
	gradertest.WriteFile(t, file, strings.NewReplacer(changes...).Replace(gradertest.ReadFile(t, file)))
	return dir
}

// Go's main file needs only the fields of the decoder's result, and leaves common names to the student.
func TestGoDecoderChoosesItsTypes(t *testing.T) {
	t.Parallel()
	for name, changes := range map[string][]string{
		"a renamed type": {" Subscription", " Sub", "(Subscription", "(Sub"},
		"a pointer and an own error": {
			"(Subscription, error)", "(*Subscription, *invalid)",
			"return s, in.err", "if in.err != nil { return nil, &invalid{in.err} }; return &s, nil",
			"type Subscription", "type invalid struct{ error }\nvar time, watchMemory, topicsIn int\ntype Subscription",
		},
	} {
		if r := grade(t, withDecoder(t, changes...)); r.Verdict != report.Pass {
			t.Errorf("%s: %s %s", name, r.Next, r.Build.Output)
		}
	}
}

func TestGoDecoderWithWrongResultsIsShownTheSignature(t *testing.T) {
	t.Parallel()
	for results, values := range map[string]string{
		"Subscription":          "s",
		"(Subscription, bool)":  "s, true",
		"(error, Subscription)": "nil, s",
		"([]string, error)":     "s.Topics, nil",
	} {
		r := grade(t, withDecoder(t, "(Subscription, error)", results, "return s, in.err", "return "+values))
		checkContains(t, r.Build.Output, "must begin like this", strings.TrimSpace(gradertest.DecodeBegins))
	}

	r := grade(t, withDecoder(t, "Topics", "Names"))
	if r.Build.OK || strings.Contains(r.Build.Output, "must begin") {
		t.Errorf("a renamed field: %s %s", r.Next, r.Build.Output)
	}
}
