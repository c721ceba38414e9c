//go:build proof

package grading

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// inProcess is a leader that needs no process.
type inProcess struct{ reference.Leader }

func (inProcess) Restart() {}

// TestPairsAsPrograms runs pairs of mistakes as programs through the whole
// pipeline: every twelfth pair, or all with MUSTER_PROOF=all. It must name the
// pair, or what the same diagnosis says of the leader in this process. The tests
// of package mistake prove for every pair that nothing else fits as well.
func TestPairsAsPrograms(t *testing.T) {
	const sample = 12
	seen := map[string]bool{}
	for _, h := range slices.Concat(mistake.Pairs(mistake.Decoder), mistake.Pairs(mistake.Assignor)) {
		key := strings.Join(h.IDs, " + ")
		if seen[key] {
			continue
		}
		seen[key] = true
		if len(seen)%sample != 1 && os.Getenv("MUSTER_PROOF") != "all" {
			continue
		}
		t.Run(key, func(t *testing.T) {
			d := mistake.Diagnose(context.Background(), inProcess{reference.Leader{Knobs: h.Knobs}}, nil, mistake.Options{
				Seed: 7, Random: 300, Budget: time.Hour})
			want := []string{}
			for _, f := range d.Findings {
				want = append(want, f.ID)
			}
			slices.Sort(want)
			r := gradeDir(t, gradertest.Mutant(t, h.Knobs), 7)
			pair := slices.Sorted(slices.Values(h.IDs))
			among := slices.ContainsFunc(r.Mistakes, func(m report.Mistake) bool { return slices.Contains(m.OneOf, key) })
			if got := namedIn(r); !among && !slices.Equal(got, pair) && !slices.Equal(got, want) {
				t.Errorf("named %v, want %v or what it cannot be told from, %v: %+v", got, pair, want, r.Mistakes)
			}
		})
	}
}
