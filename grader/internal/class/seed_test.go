package class

import "testing"

func TestChooseSeed(t *testing.T) {
	store := Store{Dir: t.TempDir()}
	choose := func(shard Shard) uint64 {
		seed, err := store.ChooseSeed(shard)
		if err != nil {
			t.Fatal(err)
		}
		return seed
	}
	first := Shard{Index: 1, Count: 2}

	if seed := choose(Whole); seed == choose(Whole) {
		t.Error("the seed of a whole class is not random")
	}
	_, err := store.ChooseSeed(first)
	wantError(t, err, "Set MUSTER_SEED")

	if err := (&Run{Store: store}).KeepSeed(42); err != nil {
		t.Fatal(err)
	}
	if choose(Whole) != 42 || choose(first) != 42 {
		t.Error("a later run has another seed")
	}

	tree{seedFile: "x"}.Write(t, store.Dir)
	_, err = store.ChooseSeed(Whole)
	wantError(t, err, "does not hold a number")
}
