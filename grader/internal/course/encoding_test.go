package course

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"muster/grader/internal/gradertest"
)

func TestEncodings(t *testing.T) {
	const feature = "@points:1\nFeature: Übung\nScenario: One\nGiven 1 random requests\n" +
		"When the subscription is decoded\nThen every answer is correct\n"
	inUTF16 := func(bom unicode.BOMPolicy) string {
		encoded, _ := unicode.UTF16(unicode.LittleEndian, bom).NewEncoder().String(feature)
		return encoded
	}

	for file, want := range map[string]string{
		inUTF16(unicode.UseBOM):                  "Übung",
		"# \xdcbung\n" + feature:                 "Übung",
		inUTF16(unicode.IgnoreBOM):               "a.feature:1: this line is not in UTF-8",
		strings.Replace(feature, "Ü", "\xdc", 1): "a.feature:2: this line is not in UTF-8",
	} {
		dir := gradertest.Tree{"features/1/a.feature": file}.Write(t, t.TempDir())
		c, err := Load(Sources{Features: filepath.Join(dir, "features")}, nil)

		got := fmt.Sprint(err)
		if err == nil {
			got = c.Levels[0].Rules[0].Name
		}
		if !strings.Contains(got, want) {
			t.Errorf("%q: got %s", file, got)
		}
	}
}
