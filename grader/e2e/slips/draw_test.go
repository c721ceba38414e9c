//go:build slips

package slips

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
)

// slipDrawer draws wrong programs, the same for the same seed. It takes all kinds
// of slips and all styles equally often, as far as there are enough.
type slipDrawer struct {
	*rand.Rand
	slips  int // in each program
	styles []*slipPool
	drawn  int // programs
	turn   int // which kind comes next
}

// slipPool has the slips of one style that were not drawn yet.
type slipPool struct {
	style
	source *checkedSource
	drawn  int
	byKind map[string][]slip // in random order
}

func newSlipDrawer(t *testing.T, seed uint64, slips int) *slipDrawer {
	t.Helper()
	d := &slipDrawer{Rand: rand.New(rand.NewPCG(seed, 0)), slips: slips}
	for _, s := range styles {
		source, err := checkSource(s.source(t))
		if err != nil {
			t.Fatalf("%s: %v", s.name, err)
		}

		pool := &slipPool{style: s, source: source, byKind: map[string][]slip{}}
		for _, kind := range slipKinds {
			slips := findSlips(s, source, kind)
			d.Shuffle(len(slips), func(i, j int) { slips[i], slips[j] = slips[j], slips[i] })
			pool.byKind[kind.name] = slips
		}
		d.styles = append(d.styles, pool)
	}
	return d
}

// take returns the next slip of a kind, and whether there is one.
func (s *slipPool) take(kind string) (next slip, ok bool) {
	slips := s.byKind[kind]
	if len(slips) == 0 {
		return slip{}, false
	}
	s.byKind[kind] = slips[1:]
	return slips[0], true
}

// next returns the next program, and whether there is one.
func (d *slipDrawer) next() (p slippedProgram, ok bool) {
	for range slipKinds {
		kind := slipKinds[d.turn%len(slipKinds)].name
		d.turn++

		slices.SortStableFunc(d.styles, func(a, b *slipPool) int { return cmp.Compare(a.drawn, b.drawn) })
		for _, pool := range d.styles {
			if p, ok = d.programWith(kind, pool); ok {
				pool.drawn++
				d.drawn++
				p.number = d.drawn
				p.style = pool.name
				return p, true
			}
		}
	}
	return p, false
}

// programWith returns the next program of one style that has a slip of the given
// kind and compiles. Further slips can be of any kind.
func (d *slipDrawer) programWith(kind string, pool *slipPool) (p slippedProgram, ok bool) {
	for first, more := pool.take(kind); more; first, more = pool.take(kind) {
		slips := []slip{first}
		for _, i := range d.Perm(len(slipKinds)) {
			if len(slips) == d.slips {
				break
			}
			if s, ok := pool.take(slipKinds[i].name); ok {
				slips = append(slips, s)
			}
		}

		if p, ok = pool.source.with(slips); ok {
			return p, true
		}
	}
	return p, false
}
