package class

import (
	"errors"
	"testing"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// A class has the same results in one run and in shards, of which some are empty.
func TestMerge(t *testing.T) {
	class := fakeClass(t, 5)
	whole := run(t, fakeBatch(t, class, Whole))

	for _, count := range []int{1, 2, 7} {
		var dirs []string
		for i := range count {
			dirs = append(dirs, run(t, fakeBatch(t, class, Shard{Index: count - i, Count: count})))
		}

		for _, into := range []string{t.TempDir(), dirs[0]} {
			if err := merge(into, dirs...); err != nil {
				t.Fatal(err)
			}
			wantSameFiles(t, into, whole)
		}
	}
}

func merge(into string, dirs ...string) error {
	manifests, err := ReadManifests(dirs, usualBuild)
	if err != nil {
		return err
	}
	b, err := admit(order{Manifest: manifests.Whole(), Store: Store{Dir: into}})
	if err != nil {
		return err
	}
	if err := b.Run.Merge(manifests); err != nil {
		return err
	}

	plan, err := b.Run.Plan(gradebook.Permissions{})
	if err == nil {
		_, err = plan.Publish(nil)
	}
	return err
}

func TestMergeKeepsSeedsApart(t *testing.T) {
	class := fakeClass(t, 2)
	other := fakeBatch(t, class, Whole)
	other.Manifest.Seed = SeedSum(8)
	wantError(t, merge(run(t, other), run(t, fakeBatch(t, class, Whole))), "another seed")
}

func TestShardsKeepApart(t *testing.T) {
	first := Shard{Index: 1, Count: 2}
	store := Store{Dir: run(t, fakeBatch(t, fakeClass(t, 2), first))}

	wantError(t, store.checkShard(Shard{Index: 2, Count: 2}), "its own --out")
	if err := errors.Join(store.checkShard(first), store.checkShard(Whole)); err != nil {
		t.Error(err)
	}
}

func TestMergeRefuses(t *testing.T) {
	class := fakeClass(t, 4)
	first := run(t, fakeBatch(t, class, Shard{Index: 1, Count: 2}))

	second := Shard{Index: 2, Count: 2}
	graded := func(change func(*Manifest)) string {
		b := fakeBatch(t, class, second)
		change(&b.Manifest)
		return run(t, b)
	}
	damaged := func(files tree) string { return files.Write(t, run(t, fakeBatch(t, class, second))) }

	resubmitted := tree{"s0/run": "fail"}.Write(t, fakeClass(t, 4))
	ofAnother := gradertest.ReadTree(t, first)["submissions/s0.json"]

	for want, dirs := range map[string][]string{
		"missing shards: 2/2":   {first},
		"name each shard once":  {first, first},
		"has no results":        {first, t.TempDir()},
		"divide the class":      {first, run(t, fakeBatch(t, class, Shard{Index: 2, Count: 3}))},
		"different students":    {first, run(t, fakeBatch(t, fakeClass(t, 5), second))},
		"or files":              {first, run(t, fakeBatch(t, resubmitted, second))},
		"another build":         {first, graded(func(m *Manifest) { m.Grader = "older" })},
		"course's checksum":     {first, graded(func(m *Manifest) { m.Course = "other" })},
		"different seeds":       {first, graded(func(m *Manifest) { m.Seed = SeedSum(8) })},
		"differ in --disclose":  {first, graded(func(m *Manifest) { m.Terms = termsWith(report.Counts) })},
		"the result of s1":      {first, damaged(tree{"submissions/s1.json": `{"half`})},
		"belong to this run":    {first, damaged(tree{"submissions/s1.json": ofAnother})},
		"2.json cannot be read": {first, damaged(tree{"part-2-of-2.json": `null`})},
	} {
		_, err := ReadManifests(dirs, usualBuild)
		wantError(t, err, want)
	}
}
