package class

import (
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// A class has the same results in one run, in parts, and in parts that share a folder.
// Some parts are empty.
func TestMerge(t *testing.T) {
	class := fakeClass(t, 5)
	whole := run(t, fakeBatch(t, class, Whole))
	shared := Store{Dir: t.TempDir()}

	for _, count := range []int{1, 2, 7} {
		var parts []string
		for i := range count {
			b := fakeBatch(t, class, Shard{Index: count - i, Count: count})
			parts = append(parts, run(t, b))
			b.Store = shared
			run(t, b)
		}

		for into, from := range map[Store][]string{{Dir: t.TempDir()}: parts, shared: {shared.Dir}} {
			all, err := into.Merge(from)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := into.Summarize(all, nil); err != nil {
				t.Fatal(err)
			}
			wantSameFiles(t, into.Dir, whole)
		}
	}
}

func TestMergeRefuses(t *testing.T) {
	class := fakeClass(t, 4)
	all := roster(t, class)
	first := run(t, fakeBatch(t, class, Shard{Index: 1, Count: 2}))

	second := Shard{Index: 2, Count: 2}
	graded := func(p Part) string {
		b := fakeBatch(t, class, second)
		b.Part = p
		return run(t, b)
	}
	damaged := func(files tree) string { return files.Write(t, run(t, fakeBatch(t, class, second))) }

	resubmitted := tree{"s0/run": "fail"}.Write(t, fakeClass(t, 4))
	older := NewPart(all, second, "course", 7, report.Full)
	older.Grader = "0.9.0"

	for want, dirs := range map[string][]string{
		"missing parts: 2/2":    {first},
		"name each part once":   {first, first},
		"has no results":        {first, t.TempDir()},
		"divide the class":      {first, run(t, fakeBatch(t, class, Shard{Index: 2, Count: 3}))},
		"different students":    {first, run(t, fakeBatch(t, fakeClass(t, 5), second))},
		"or files":              {first, run(t, fakeBatch(t, resubmitted, second))},
		"different versions":    {first, graded(older)},
		"different courses":     {first, graded(NewPart(all, second, "other", 7, report.Full))},
		"different seeds":       {first, graded(NewPart(all, second, "course", 8, report.Full))},
		"the same --disclose":   {first, graded(NewPart(all, second, "course", 7, report.Counts))},
		"the result of s1":      {first, damaged(tree{"submissions/s1.json": `{"half`})},
		"of this version":       {first, damaged(tree{"submissions/s1.json": `{"schema":99}`})},
		"grade that part again": {first, damaged(tree{"part-2-of-2.json": `null`})},
	} {
		into := Store{Dir: t.TempDir()}
		_, err := into.Merge(dirs)
		wantError(t, err, want)
		if len(gradertest.ReadTree(t, into.Dir)) > 0 {
			t.Errorf("%s: something was copied", want)
		}
	}
}
