package class

import (
	"errors"
	"testing"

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

		for _, into := range []Store{{Dir: t.TempDir()}, {Dir: dirs[0]}} {
			manifests, err := ReadManifests(dirs, usualTerms.Grader)
			if err == nil {
				err = into.Merge(manifests)
			}
			if err == nil {
				_, err = into.Summarize(manifests.Whole())
			}
			if err != nil {
				t.Fatal(err)
			}
			wantSameFiles(t, into.Dir, whole)
		}
	}
}

func TestMergeKeepsSeedsApart(t *testing.T) {
	class := fakeClass(t, 2)
	other := fakeBatch(t, class, Whole)
	other.Manifest.Seed = SeedSum(8)

	manifests, err := ReadManifests([]string{run(t, fakeBatch(t, class, Whole))}, usualTerms.Grader)
	if err != nil {
		t.Fatal(err)
	}
	wantError(t, Store{Dir: run(t, other)}.Merge(manifests), "another seed")
}

func TestShardsKeepApart(t *testing.T) {
	first := Shard{Index: 1, Count: 2}
	store := Store{Dir: run(t, fakeBatch(t, fakeClass(t, 2), first))}

	wantError(t, store.CheckShard(Shard{Index: 2, Count: 2}), "its own --out")
	if err := errors.Join(store.CheckShard(first), store.CheckShard(Whole)); err != nil {
		t.Error(err)
	}
}

func TestMergeRefuses(t *testing.T) {
	class := fakeClass(t, 4)
	all := roster(t, class)
	first := run(t, fakeBatch(t, class, Shard{Index: 1, Count: 2}))

	second := Shard{Index: 2, Count: 2}
	graded := func(change func(*Terms)) string {
		terms := usualTerms
		change(&terms)
		b := fakeBatch(t, class, second)
		b.Manifest = NewManifest(all, second, terms, "")
		return run(t, b)
	}
	damaged := func(files tree) string { return files.Write(t, run(t, fakeBatch(t, class, second))) }

	resubmitted := tree{"s0/run": "fail"}.Write(t, fakeClass(t, 4))
	ofAnother := gradertest.ReadTree(t, first)["submissions/s0.json"]

	for want, dirs := range map[string][]string{
		"missing shards: 2/2":    {first},
		"name each shard once":   {first, first},
		"has no results":         {first, t.TempDir()},
		"divide the class":       {first, run(t, fakeBatch(t, class, Shard{Index: 2, Count: 3}))},
		"different students":     {first, run(t, fakeBatch(t, fakeClass(t, 5), second))},
		"or files":               {first, run(t, fakeBatch(t, resubmitted, second))},
		"another build":          {first, graded(func(t *Terms) { t.Grader = "older" })},
		"different courses":      {first, graded(func(t *Terms) { t.Course = "other" })},
		"different seeds":        {first, graded(func(t *Terms) { t.Seed = SeedSum(8) })},
		"the same --disclose":    {first, graded(func(t *Terms) { t.Disclose = report.Counts })},
		"the result of s1":       {first, damaged(tree{"submissions/s1.json": `{"half`})},
		"belong to this run":     {first, damaged(tree{"submissions/s1.json": ofAnother})},
		"grade that shard again": {first, damaged(tree{"part-2-of-2.json": `null`})},
	} {
		_, err := ReadManifests(dirs, usualTerms.Grader)
		wantError(t, err, want)
	}
}
