package report

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
)

// A Markdown parser finds only the elements that WriteSummary writes itself, and
// code blocks are complete.
func TestSummaryIsHarmless(t *testing.T) {
	elements := []string{
		"Document", "Heading", "Paragraph", "Text", "Strong", "CodeBlock", "Link",
		"Table", "TableHeader", "TableBody", "TableRow", "TableCell",
	}

	for name, r := range samples() {
		source := []byte(written(t, with(WriteSummary, "https://example.org/"), r))
		document := parser.New(parser.WithExtensions(extension.NewGFMParser())).Parse(source)

		var links, headings int
		var code string
		err := ast.Walk(document, func(n ast.Node, entering bool) (ast.WalkStatus, error) {
			if !entering {
				return ast.WalkContinue, nil
			}
			if !slices.Contains(elements, n.Kind().String()) {
				t.Errorf("%s: %s in\n%s", name, n.Kind(), source)
			}

			switch n := n.(type) {
			case *ast.Heading:
				headings++
			case *ast.Link:
				links++
				if !strings.HasPrefix(n.Destination.Value(source), "https://example.org/starter/README.md#") {
					t.Errorf("%s: a link to %s", name, n.Destination.Value(source))
				}
			case *ast.CodeBlock:
				code += n.Value.Str(source)
			}
			return ast.WalkContinue, nil
		})
		if err != nil {
			t.Fatal(err)
		}

		problems := len(r.InWrittenCode())
		if links < problems || headings != 1+problems {
			t.Errorf("%s: %d links and %d headings for %d problems", name, links, headings, problems)
		}
		if problems > 0 && !strings.Contains(code, smallCase) {
			t.Errorf("%s: no case in %s", name, code)
		}
	}
}

// GitHub accepts at most 1 MiB, however much a program prints.
func TestSummaryIsSmall(t *testing.T) {
	large := strings.Repeat("\u0301", 1<<15) // combining characters have no width
	p := explain.Problem{ID: large, Title: large, What: large, Hint: large, Case: crowd()}
	p.Detail = large + strings.Repeat("\n`", 1<<13)
	p.Case.Strips = slices.Repeat([]explain.Strip{{Topic: large[:900]}}, 100)

	r := hostile()
	r.Next = large
	r.Submission = large
	r.Build.Output = strings.Repeat(large+"\n", 3)
	r.Problems = slices.Repeat([]explain.Problem{p}, 50)

	if got := len(written(t, with(WriteSummary, ""), r)); got > 1<<20 {
		t.Errorf("%d bytes", got)
	}
}

func TestSummaryLinksToTheWeb(t *testing.T) {
	r := oneMistake()
	r.Problems[0].Lesson = "https://example.edu/order?week=3#ids"
	got := written(t, with(WriteSummary, "https://example.org/"), r)
	if !strings.Contains(got, "(<"+r.Problems[0].Lesson+">)") {
		t.Error(got)
	}
}
