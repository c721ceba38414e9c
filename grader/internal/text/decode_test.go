package text

import (
	"strings"
	"testing"
)

func TestDecode(t *testing.T) {
	long := strings.Repeat("a", 5000)
	for file, want := range map[string]string{
		"Zoë":                        "Zoë",
		"\ufeffZoë":                  "Zoë",
		"Zo\xeb \x80":                "Zoë €",
		"\xff\xfeZ\x00o\x00\xeb\x00": "Zoë",
		"\xfe\xff\x00Z\x00o\x00\xeb": "Zoë",
		long + "Zoë":                 long + "Zoë",
		long + "Zo\xeb":              long + "Zoë",
		"":                           "",
	} {
		if got := string(Decode([]byte(file))); got != want {
			t.Errorf("%.20q: got %.20q", file, got)
		}
	}
}
