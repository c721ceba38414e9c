package languages

import (
	"io/fs"
	"os"
	"slices"
	"testing"
)

func TestOnlyStartersAreEmbedded(t *testing.T) {
	starters, _ := fs.Glob(os.DirFS("."), "*/starter/[^._]*")
	embedded, _ := fs.Glob(Files, "*/*/*")
	if len(starters) == 0 || !slices.Equal(embedded, starters) {
		t.Errorf("these are embedded: %q\nthe starters are:   %q", embedded, starters)
	}
}
