package class

import "testing"

func TestChooseSeed(t *testing.T) {
	store := Store{Dir: t.TempDir()}
	choose := func(shard Shard, bob string) uint64 {
		class := tree{"ann/run": "pass", "bob/run": bob}.Write(t, t.TempDir())
		seed, err := store.ChooseSeed(shard, roster(t, class).Uploads)
		if err != nil {
			t.Fatal(err)
		}
		return seed
	}
	first := Shard{Index: 1, Count: 2}
	second := Shard{Index: 2, Count: 2}

	if seed := choose(Whole, "pass"); seed == choose(Whole, "pass") {
		t.Error("the seed of a whole class is not random")
	}
	if choose(first, "pass") != choose(second, "# a comment\npass") {
		t.Error("two shards disagree")
	}
	if choose(first, "pass") == choose(first, "fail") {
		t.Error("ann can work out her seed without bob's program")
	}

	if err := store.KeepSeed(42); err != nil {
		t.Fatal(err)
	}
	if choose(Whole, "new") != 42 || choose(first, "new") != 42 {
		t.Error("a later run has another seed")
	}

	tree{seedFile: "x"}.Write(t, store.Dir)
	_, err := store.ChooseSeed(Whole, nil)
	wantError(t, err, "does not hold a number")
}
