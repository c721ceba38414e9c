package handout

import (
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
)

// withModules is a source whose dependencies are folders. Each licence is one line in angle brackets.
var withModules = gradertest.Tree{
	"go.mod": `module muster
		go 1.27.0
		require (
			example.com/bare v1.0.0
			example.com/deep v1.2.3
			example.com/tests v1.0.0
			golang.org/x/sys v0.1.0
		)
		replace (
			example.com/bare => ./bare
			example.com/deep => ./deep
			example.com/tests => ./tests
			golang.org/x/sys => ./sys
		)
	`,
	"LICENSE":                "<Muster>\n",
	"grader/main.go":         `package main; import _ "golang.org/x/sys"`,
	"grader/main_test.go":    `package main; import _ "example.com/tests"`,
	"grader/main_windows.go": `package main; import _ "example.com/bare"`,
	"grader/lab/main.go":     `package main; import (_ "example.com/deep"; _ "example.com/deep/a/b")`,

	"grader/lab/internal/page/web/lit-html.LICENSE": "<lit-html>\n",

	"bare/go.mod":          "module example.com/bare",
	"bare/bare.go":         "package bare",
	"deep/go.mod":          "module example.com/deep",
	"deep/license.go":      "package deep // <code>",
	"deep/License.txt":     "<deep>\n",
	"deep/NOTICE":          "<notice>\n",
	"deep/a/COPYING":       "<above b>\n",
	"deep/a/b/b.go":        "package b",
	"deep/a/b/LICENSE-MIT": "<b>\n",
	"deep/unused/LICENSE":  "<unused>\n",
	"sys/go.mod":           "module golang.org/x/sys",
	"sys/sys.go":           "package sys",
	"sys/LICENSE":          "<Go>\n",
	"tests/go.mod":         "module example.com/tests",
	"tests/tests.go":       "package tests",
	"tests/LICENSE":        "<tests>\n",
}

func TestLicences(t *testing.T) {
	const (
		own     = "<Muster> <lit-html> <Go> "
		modules = "example.com/deep@v1.2.3 <deep> <notice> <above b> <b> golang.org/x/sys@v0.1.0 <Go>"
	)
	headingOrText := regexp.MustCompile(`\S+@v\S+|<.*>|No licence`)
	source := withModules.Write(t, t.TempDir())

	for system, want := range map[string]string{
		"linux-amd64":   own + modules,
		"windows-amd64": own + "example.com/bare@v1.0.0 No licence " + modules,
	} {
		content, err := Builder{Source: source}.licences(t.Context(), system)
		if err != nil {
			t.Fatal(err)
		}
		got := strings.Join(headingOrText.FindAllString(string(content), -1), " ")
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", system, diff)
		}
		if strings.Contains(string(content), source) {
			t.Errorf("%s: the file has a path of this machine:\n%s", system, content)
		}
	}
}
