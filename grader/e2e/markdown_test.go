//go:build slow || nightly

package e2e

import (
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// page is a text in Markdown, with its blocks of code taken out.
type page struct {
	prose  string
	blocks []codeBlock
}

type codeBlock struct{ kind, text string }

func readPage(t *testing.T, name string) page {
	t.Helper()
	var p page
	for i, part := range strings.Split("\n"+gradertest.ReadFile(t, name), "\n```") {
		if i%2 == 0 {
			p.prose += part
			continue
		}
		kind, code, _ := strings.Cut(part, "\n")
		p.blocks = append(p.blocks, codeBlock{kind: kind, text: code})
	}
	return p
}
