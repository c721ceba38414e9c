package text

import "testing"

func TestAsSentence(t *testing.T) {
	for s, want := range map[string]string{
		"late":           "late.",
		"late.":          "late.",
		"well done!":     "well done!",
		"copied?":        "copied?",
		"and so on…":     "and so on…",
		"遅刻。":            "遅刻。",
		`she said "no!"`: `she said "no!"`,
		`see "Idle"`:     `see "Idle".`,
	} {
		if got := AsSentence(s); got != want {
			t.Errorf("AsSentence(%q) = %q, want %q", s, got, want)
		}
	}
}
