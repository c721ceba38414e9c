package export

import (
	"archive/zip"
	"io"
	"io/fs"
	"path"
	"path/filepath"
	"strings"
	"testing"
)

// withEntries returns an export with some entries, and then the work of zoe.
func withEntries(t *testing.T, headers []zip.FileHeader) string {
	var content strings.Builder
	w := zip.NewWriter(&content)
	for _, header := range headers {
		if _, err := w.CreateRaw(&header); err != nil {
			t.Fatal(err)
		}
	}

	file, err := w.Create("zoe/assign.go")
	if err != nil {
		t.Fatal(err)
	}
	io.WriteString(file, code)
	w.Close()
	return zipFile(t, content.String())
}

// The unfinished file of the starter must not take the place of a link, and earn points.
func TestLinkIsNotGraded(t *testing.T) {
	for _, eve := range []string{"eve/", "eve_1_2_"} {
		link := zip.FileHeader{Name: eve + "assign.go"}
		link.SetMode(fs.ModeSymlink)

		e := open(t, withEntries(t, []zip.FileHeader{link, {Name: eve + "decode.go"}}))
		wantNotGraded(t, e.Uploads[0], "is a link")
	}
}

// Whatever eve calls her file and puts into it, nobody else gets it or loses their work.
func FuzzOneStudent(f *testing.F) {
	f.Add("assign-1.go", code)
	f.Add("x_1_2_a.zip", "PK")
	f.Add("x_1_assignsubmission_file/assign.go", "")
	f.Add("../submission_metadata.yml", "[")
	f.Add("..", "")
	f.Add("/a", "") // Windows makes this of "../a", since it drops the dots at the end of a name.

	f.Fuzz(func(t *testing.T, name, content string) {
		for ann, eve := range map[string]string{
			"ann_1_5_":                     "eve_2_6_",
			"ann_1_assignsubmission_file_": "eve_2_assignsubmission_file_",
			"ann_1_assignsubmission_file/": "eve_2_assignsubmission_file/",
		} {
			files := tree{ann + "assign.go": code, eve + name[:min(len(name), 2000)]: content}
			all := describe(open(t, zipFile(t, files.Zip(t))))
			if all[0] != (found{Name: "ann_1", IDs: "1"}) || len(all) > 2 || len(all) == 2 && all[1].IDs == "1" {
				t.Errorf("%q: got %+v", eve+name, all)
			}
		}
	})
}

// Any file is refused, or has uploads with safe names inside the temporary folder.
func FuzzOpen(f *testing.F) {
	f.Add(tree{"a_1_2_x.go": code, "B_3_assignsubmission_file/x": ""}.Zip(f), metadata)

	f.Fuzz(func(t *testing.T, packed, metadata string) {
		for _, content := range []string{packed, tree{gradescopeMetadata: metadata}.Zip(t)} {
			e, err := Open(zipFile(t, content), "results")
			if err != nil {
				continue
			}
			t.Cleanup(e.Close)

			for _, u := range e.Uploads {
				isInside := strings.HasPrefix(u.Path, filepath.Clean(e.temp.Dir))
				if path.Base(u.Name) != u.Name || u.Problem == "" && !isInside {
					t.Errorf("got %+v", u)
				}
			}
		}
	})
}
