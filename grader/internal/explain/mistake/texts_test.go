package mistake

import (
	"strings"
	"testing"

	"muster/grader/internal/text"
)

// No program cuts these texts, so each has to fit its place on the first screen.
func TestTextsFit(t *testing.T) {
	for _, m := range Catalogue() {
		if strings.HasSuffix(m.Title, ".") || len(m.Title) >= text.Columns {
			t.Errorf("%s: the title must fit one line, with a full stop added", m.ID)
		}
		if lines := text.Wrap("  ", m.What+" "+m.Hint, text.Columns); len(lines) > 3 {
			t.Errorf("%s: the rule and the hint take %d lines", m.ID, len(lines))
		}
		if strings.Contains(m.What+m.Hint, "?") {
			t.Errorf("%s: a question sends the student looking for what the listing shows", m.ID)
		}
	}
}

func TestCatalogueShowsEachTitle(t *testing.T) {
	for _, m := range Catalogue() {
		if c := m.SmallCase(); c != nil && !m.IsIllustratedBy(c) {
			t.Errorf("%s is shown with %+v", m.ID, c.Request)
		}
	}
}
