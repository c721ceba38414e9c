//go:build nightly

package mutation

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
)

// mutantDrawer draws wrong programs, the same for the same seed. It takes all kinds
// of mutants and all styles equally often, as far as there are enough.
type mutantDrawer struct {
	*rand.Rand
	mutants int // in each program
	styles  []*mutantPool
	drawn   int // programs
	turn    int // which kind comes next
}

// mutantPool has the mutants of one style that were not drawn yet.
type mutantPool struct {
	style
	source *checkedSource
	drawn  int
	byKind map[string][]mutant // in random order
}

func newMutantDrawer(t *testing.T, seed uint64, mutants int) *mutantDrawer {
	t.Helper()
	d := &mutantDrawer{Rand: rand.New(rand.NewPCG(seed, 0)), mutants: mutants}
	for _, s := range styles {
		source, err := checkSource(s.source(t))
		if err != nil {
			t.Fatalf("%s: %v", s.name, err)
		}

		pool := &mutantPool{style: s, source: source, byKind: map[string][]mutant{}}
		for _, kind := range mutantKinds {
			mutants := findMutants(s, source, kind)
			d.Shuffle(len(mutants), func(i, j int) { mutants[i], mutants[j] = mutants[j], mutants[i] })
			pool.byKind[kind.name] = mutants
		}
		d.styles = append(d.styles, pool)
	}
	return d
}

// take returns the next mutant of a kind, and whether there is one.
func (s *mutantPool) take(kind string) (next mutant, ok bool) {
	mutants := s.byKind[kind]
	if len(mutants) == 0 {
		return mutant{}, false
	}
	s.byKind[kind] = mutants[1:]
	return mutants[0], true
}

// next returns the next program, and whether there is one.
func (d *mutantDrawer) next() (p slippedProgram, ok bool) {
	for range mutantKinds {
		kind := mutantKinds[d.turn%len(mutantKinds)].name
		d.turn++

		slices.SortStableFunc(d.styles, func(a, b *mutantPool) int { return cmp.Compare(a.drawn, b.drawn) })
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

// programWith returns the next program of one style that has a mutant of the given
// kind and compiles. Further mutants can be of any kind.
func (d *mutantDrawer) programWith(kind string, pool *mutantPool) (p slippedProgram, ok bool) {
	for first, more := pool.take(kind); more; first, more = pool.take(kind) {
		mutants := []mutant{first}
		for _, i := range d.Perm(len(mutantKinds)) {
			if len(mutants) == d.mutants {
				break
			}
			if s, ok := pool.take(mutantKinds[i].name); ok {
				mutants = append(mutants, s)
			}
		}

		if p, ok = pool.source.with(mutants); ok {
			return p, true
		}
	}
	return p, false
}
