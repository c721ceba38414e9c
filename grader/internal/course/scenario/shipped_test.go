//go:build slow

package scenario

import (
	"regexp"
	"testing"
)

var scenarioLine = regexp.MustCompile(`(?m)^\s*(Scenario|Example): `)

// The feature files have no diagnostics, and none of their scenarios is lost.
func TestFeatures(t *testing.T) {
	total := 0
	for name, text := range courseTexts(t) {
		feature, diagnostics := ParseFeature(name, text)
		written := len(scenarioLine.FindAll(text, -1))
		if diagnostics != nil || len(feature.Scenarios) < written {
			t.Errorf("%s: %d of %d scenarios were read: %v", name, len(feature.Scenarios), written, diagnostics)
		}
		total += written
	}

	if total < 45 {
		t.Errorf("%d scenarios that are not outline rows, want at least 45", total)
	}
}
