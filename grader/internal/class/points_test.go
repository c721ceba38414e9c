package class

import "testing"

func TestCheckPoints(t *testing.T) {
	read, assign := LevelPoints{ID: "read", Points: 45}, LevelPoints{ID: "range", Points: 20}
	optional := LevelPoints{ID: "range"}

	for name, test := range map[string]struct {
		was, is Points
		want    string // want is a part of the error, or "" if there must be none.
	}{
		"the same":                   {was: Points{read, assign}, is: Points{read, assign}},
		"another order":              {was: Points{read, assign}, is: Points{assign, read}},
		"a new level without points": {was: Points{read}, is: Points{read, optional}},
		"an older version":           {was: nil, is: Points{read}},
		"the next milestone":         {was: Points{read, optional}, is: Points{read, assign}, want: "was 0, is now 20"},
		"a new level":                {was: Points{read}, is: Points{read, assign}, want: "range: was 0, is now 20"},
		"a deleted level":            {was: Points{read, assign}, is: Points{read}, want: "range: was 20, is now 0"},
	} {
		t.Run(name, func(t *testing.T) {
			b := fakeBatch(t, fakeClass(t, 1), Whole)
			b.Manifest.Points = test.was
			dir := run(t, b)

			b.Manifest.Points = test.is
			if err := b.Store.CheckPoints(b.Manifest); err != nil {
				t.Error("without a gradebook:", err)
			}

			tree{historyFile: "{}"}.Write(t, dir)
			if err := b.Store.CheckPoints(b.Manifest); test.want != "" {
				wantError(t, err, test.want)
			} else if err != nil {
				t.Error(err)
			}
		})
	}
}
