package cluster

import (
	"slices"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
)

func TestPositionsWithoutInventedTopic(t *testing.T) {
	p := newProbe(t)
	p.form(p.member("a", time.Minute))
	g := p.await(func(g Group) bool { return g.State == Stable })
	g.Members[0].Assignment = kadm.TopicsSet{"t": {0: {}}, "invented": {0: {}}}

	got, err := p.Positions(p.ctx, g)
	if want := []Position{{Topic: "t", Committed: -1}}; err != nil || !slices.Equal(got, want) {
		t.Errorf("got %v, %v; want %v", got, err, want)
	}
}
