//go:build slow

package export

import (
	"archive/zip"
	"io/fs"
	"math"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/student/archive"
)

func TestHostileEntries(t *testing.T) {
	type entries = []zip.FileHeader
	link := zip.FileHeader{Name: "eve/assign.go"}
	link.SetMode(fs.ModeSymlink)

	for name, test := range map[string]struct {
		entries entries
		want    string // in eve's problem, or in what is skipped
	}{
		"escape":      {entries: entries{{Name: "eve/../zoe/assign.go"}}, want: "not allowed"},
		"backslashes": {entries: entries{{Name: `eve\..\..\x`}}, want: "not allowed"},
		"absolute":    {entries: entries{{Name: "/etc/x"}}, want: "not allowed"},
		"deep":        {entries: entries{{Name: strings.Repeat("eve/", 5000) + "x"}}, want: "not allowed"},
		"in a link":   {entries: entries{link, {Name: link.Name + "/a"}}, want: "cannot be read"},
		"bomb":        {entries: entries{{Name: "eve.zip", UncompressedSize64: math.MaxUint64}}, want: "256 MiB"},
		"cut off":     {entries: entries{{Name: "eve/a", UncompressedSize64: 9}}, want: "cannot be read"},
		"checksum":    {entries: entries{{Name: "eve/a", CRC32: 1}}, want: "checksum"},
		"password":    {entries: entries{{Name: "eve/a", Flags: 1}}, want: "password"},
		"twice":       {entries: entries{{Name: "eve/a"}, {Name: "eve/a"}}, want: "same name"},
		"in a file":   {entries: entries{{Name: "eve/a"}, {Name: "eve/a/b"}}, want: "cannot be read"},
		"many":        {entries: slices.Repeat(entries{{Name: "eve/"}}, archive.MaxEntries+1), want: "50000 files"},
	} {
		e := open(t, withEntries(t, test.entries))
		all := describe(e)
		if zoe := all[len(all)-1]; zoe != (found{Name: "zoe", IDs: "zoe"}) {
			t.Errorf("%s: the next student has %+v", name, zoe)
		}

		said := all[0].Problem + strings.Join(e.Skipped, " ")
		if !strings.Contains(said, test.want) || strings.Contains(said, e.temp.Dir) {
			t.Errorf("%s: got %q, want %q", name, said, test.want)
		}
	}
}
