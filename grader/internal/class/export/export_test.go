package export

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/submission"
)

type tree = gradertest.Tree

// code is a student's assign.go.
const code = "package main\n\nfunc AssignRange() {}\n"

func open(t testing.TB, path string) *Export {
	t.Helper()
	e, err := Open(path, "results")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(e.Close)
	return e
}

func zipFile(t testing.TB, content string) string {
	return filepath.Join(tree{"export.zip": content}.Write(t, t.TempDir()), "export.zip")
}

// found is what a test expects of an upload. Without a Problem, its assign.go is code.
type found struct {
	Name    string
	IDs     string // of each student, with the address if there is one
	Late    bool
	Problem string
}

func describe(e *Export) []found {
	var all []found
	for _, u := range e.Uploads {
		var ids []string
		for _, s := range u.Students {
			ids = append(ids, strings.TrimSpace(s.ID+" "+s.Email))
		}

		f := found{Name: u.Name, IDs: strings.Join(ids, " "), Late: u.Late, Problem: u.Problem}
		if u.Problem == "" && !hasCode(u) {
			f.Problem = "no code"
		}
		all = append(all, f)
	}
	return all
}

func hasCode(u Upload) bool {
	work, err := submission.Read(u.Path)
	return err == nil && string(work.Files["assign.go"]) == code
}

// wantNotGraded checks that the export or package submission refuses an upload.
func wantNotGraded(t *testing.T, u Upload, reason string) {
	t.Helper()
	_, err := submission.Read(u.Path)
	if got := fmt.Sprint(u.Problem, err); !strings.Contains(got, reason) {
		t.Errorf("%s: got %q, want %q", u.Name, got, reason)
	}
}

// check reads files as a folder, as a zip file, and as a zip file of that folder.
func check(t *testing.T, files tree, platform Platform, want []found) {
	t.Helper()
	wrapped := tree{"__MACOSX/export/._x": ""}
	for name, content := range files {
		wrapped["export/"+name] = content
	}

	for shape, path := range map[string]string{
		"folder":        files.Write(t, t.TempDir()),
		"zip":           zipFile(t, files.Zip(t)),
		"zipped folder": zipFile(t, wrapped.Zip(t)),
	} {
		e := open(t, path)
		if diff := cmp.Diff(want, describe(e)); diff != "" || e.Platform != platform {
			t.Errorf("%s, taken for %s (-want +got):\n%s", shape, e.Platform, diff)
		}
	}
}

const onlyText = "Only a text or a link was handed in. Hand in the files of the program."

// Moodle wants two names, so a student who has only one is given a dot as the other.
func TestNamesThatBeginWithADot(t *testing.T) {
	e := open(t, zipFile(t, tree{
		". Suharto_23_assignsubmission_file/assign.go":     code,
		"Ann Lee_24_assignsubmission_file/.work/assign.go": code,
		".gitignore": "", ".git/assign.go": code,
	}.Zip(t)))

	if len(e.Uploads) != 2 || !hasCode(e.Uploads[0]) || !hasCode(e.Uploads[1]) || e.Skipped != nil {
		t.Errorf("got %+v", e.Roster)
	}
}

func TestCanvas(t *testing.T) {
	check(t, tree{
		"leeann_1001_55501_assign-1.go":     code,
		"leeann_1001_55502_part-1.go":       "package main",
		"leeann_1001_55503_part-2.go":       "package main",
		"leeann_1002_55504_assign (1)-2.go": code,
		"raybob_LATE_1003_55505_7_8_hw.zip": tree{"starter/assign.go": code}.Zip(t),
		"van_dyk2_late_1004_55_assign.go":   code,
		"王明_1005_56_assign.go":              code,
		"kim_1006_link.html":                "<a>",
		"LATE_anon_x7Fq2_59_assign.go":      code,
		"anon_10010_60_assign.go":           code,

		"eve_1008_61_x_1001_assignsubmission_file_a.txt":             "",
		"uma_1009_62_assign-0a1b2c3d-0000-4000-8000-123456789012.go": code,
	}, Canvas, []found{
		{Name: "anon_10010", IDs: "anon_10010"},
		{Name: "anon_x7Fq2", IDs: "anon_x7Fq2", Late: true},
		{Name: "eve_1008", IDs: "1008", Problem: "no code"},
		{Name: "kim_1006", IDs: "1006", Problem: onlyText},
		{Name: "leeann_1001", IDs: "1001"},
		{Name: "leeann_1002", IDs: "1002"},
		{Name: "raybob_1003", IDs: "1003", Late: true},
		{Name: "uma_1009", IDs: "1009"},
		{Name: "van_dyk2_1004", IDs: "1004", Late: true},
		{Name: "王明_1005", IDs: "1005"},
	})
}

func TestCanvasRestoresOnlyTheStartersNames(t *testing.T) {
	files := tree{"ann_1_57_assign-2.js": "", "ann_1_58_utf-8.js": "", "ann_1_59_examples-1.feature": ""}
	entries, err := os.ReadDir(open(t, zipFile(t, files.Zip(t))).Uploads[0].Path)

	var names []string
	for _, entry := range entries {
		names = append(names, entry.Name())
	}
	if got := strings.Join(names, " "); got != "assign.js examples.feature utf-8.js" {
		t.Errorf("got %q, %v", got, err)
	}
}

// At home, the file had its fixed name, and did no harm.
func TestCanvasRestoresTheScratchFile(t *testing.T) {
	files := tree{"ann_1_57_assign-1.go": code, "ann_1_58_tempCodeRunnerFile-1.go": "n / m"}
	dir := open(t, zipFile(t, files.Zip(t))).Uploads[0].Path

	want := tree{"assign.go": code, "tempCodeRunnerFile.go": "n / m"}
	if diff := cmp.Diff(want, gradertest.ReadTree(t, dir)); diff != "" {
		t.Error(diff)
	}
}

func TestCanvasKeepsBothVersions(t *testing.T) {
	files := tree{"ann_1_57_assign-1.go": code, "ann_1_58_assign-2.go": code + "// newer"}
	wantNotGraded(t, open(t, zipFile(t, files.Zip(t))).Uploads[0], "two versions")
}

func TestMoodle(t *testing.T) {
	check(t, tree{
		"Ann Lee_101_assignsubmission_file/assign.go":             code,
		"Ann Lee_101_assignsubmission_onlinetext/onlinetext.html": "<p>",
		"Bob Ray_102_assignsubmission_file_/starter/assign.go":    code,
		"Cem_103_assignsubmission_file_assign.go":                 code,
		"Cem_103_assignsubmission_file_decode.go":                 "package main",
		"Cem_103_assignsubmission_onlinetext_onlinetext.html":     "<p>",
		"Dora_104_assignsubmission_onlinetext_/Texteingabe.html":  "<p>",
		"Teilnehmerin_105_assignsubmission_file/a.zip":            tree{"assign.go": code}.Zip(t),
		"王明_106_assignsubmission_file_1_2_a.zip":                  tree{"assign.go": code}.Zip(t),
	}, Moodle, []found{
		{Name: "Ann Lee_101", IDs: "101"},
		{Name: "Bob Ray_102", IDs: "102"},
		{Name: "Cem_103", IDs: "103"},
		{Name: "Dora_104", IDs: "104", Problem: onlyText},
		{Name: "Teilnehmerin_105", IDs: "105"},
		{Name: "王明_106", IDs: "106"},
	})
}

// The names are those that Canvas's and Moodle's importers look for.
func TestFeedbackNames(t *testing.T) {
	for file, want := range map[string]string{
		"leeann_1001_55501_7_8_assign.go":                "leeann_1001_55501_feedback.html",
		"raybob_LATE_1002_55505_work.zip":                "raybob_LATE_1002_55505_feedback.zip",
		"anon_x7Fq2_55506_WORK.ZIP":                      "anon_x7Fq2_55506_feedback.zip",
		"kim_1006_55507_work.tar.gz":                     "kim_1006_55507_feedback.html",
		"Ann Lee_101_assignsubmission_file_work.zip":     "Ann Lee_101_assignsubmission_file/feedback.html",
		"kim_1006_link.html":                             "",
		"Ann Lee_101_assignsubmission_file_/assign.go":   "Ann Lee_101_assignsubmission_file/feedback.html",
		"Ann Lee_101_assignsubmission_onlinetext_a.html": "Ann Lee_101_assignsubmission_file/feedback.html",
		"Default group_assignsubmission_file_assign.go":  "",
	} {
		if got := open(t, zipFile(t, tree{file: code}.Zip(t))).Uploads[0].Feedback; got != want {
			t.Errorf("%s: got %q, want %q", file, got, want)
		}
	}
}

const metadata = `---
submission_9001:
  :submitters:
  - :name: Ann Lee
    :sid: 0017
    :email: ann@example.edu
  :created_at: 2026-04-26 17:34:00.861687000 Z
  :results:
    output: |-
      submission_9002:
        :submitters:
    message: 'a line

'
  :history:
  - :submitters:
    - :name: A Former Partner
submission_9002:
  :score: 2.0
  :submitters:
  - :name: Bob
    :sid: '18'
    :email: bob@example.edu
  - :name: Cem
    :sid:
    :email: cem@example.edu
submission_9003:
  :submitters: []
`

func TestGradescope(t *testing.T) {
	const noFiles = "The export lists this submission, but has no files of it."
	check(t, tree{
		"submission_metadata.yml":           metadata,
		"submission_9001/assign.go":         code,
		"submission_9002/starter/assign.go": code,
		"submission_9004/assign.go":         code,
	}, Gradescope, []found{
		{Name: "Ann Lee_0017", IDs: "0017 ann@example.edu"},
		{Name: "Bob_18 + Cem_cem@example.edu", IDs: "18 bob@example.edu cem@example.edu"},
		{Name: "submission_9003", IDs: "submission_9003", Problem: noFiles},
		{Name: "submission_9004", IDs: "submission_9004"},
	})
}

func TestFolders(t *testing.T) {
	check(t, tree{
		"kafka-leader-ann-lee/starter/assign.go": code,
		"kafka-leader-bob.zip":                   tree{"assign.go": code}.Zip(t),
		"kim2_b/assign.go":                       code,
		".git/config":                            "",
	}, Folders, []found{
		{Name: "kafka-leader-ann-lee", IDs: "kafka-leader-ann-lee"},
		{Name: "kafka-leader-bob", IDs: "kafka-leader-bob"},
		{Name: "kim2_b", IDs: "kim2_b"},
	})
}

// The folders of the only student are not taken for a class.
func TestClassOfOne(t *testing.T) {
	for folder, want := range map[string]found{
		"ann-lee":                       {Name: "ann-lee", IDs: "ann-lee"},
		"Ann_101_assignsubmission_file": {Name: "Ann_101", IDs: "101"},
		"hw_1_2026_ann":                 {Name: "hw_1_2026_ann", IDs: "hw_1_2026_ann"},
	} {
		files := tree{folder + "/starter/assign.go": code, folder + "/features/README.md": ""}
		for _, path := range []string{files.Write(t, t.TempDir()), zipFile(t, files.Zip(t))} {
			if diff := cmp.Diff([]found{want}, describe(open(t, path))); diff != "" {
				t.Errorf("%s (-want +got):\n%s", path, diff)
			}
		}
	}
}

func TestWhatIsNoUpload(t *testing.T) {
	dir := tree{"bob/assign.go": code, "results/class.json": "", "cem.rar": ""}.Write(t, t.TempDir())
	want := []found{{Name: "bob", IDs: "bob"}}
	if runtime.GOOS != "windows" && os.Symlink(filepath.Join(dir, "bob"), filepath.Join(dir, "zoe")) == nil {
		want = append(want, found{Name: "zoe", IDs: "zoe"})
	}

	e, err := Open(dir, filepath.Join(dir, "results"))
	if err != nil {
		t.Fatal(err)
	}
	defer e.Close()

	if diff := cmp.Diff(want, describe(e)) + cmp.Diff([]string{"cem.rar"}, e.Skipped); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestErrors(t *testing.T) {
	dir := tree{"bob/assign.go": code}.Write(t, t.TempDir())
	for _, test := range []struct{ path, results, want string }{
		{path: t.TempDir(), want: "there is no submission"},
		{path: filepath.Join(dir, "missing"), want: "cannot be read"},
		{path: zipFile(t, "hello"), want: "not a zip"},
		{path: zipFile(t, "PK cut off"), want: "damaged"},
		{path: zipFile(t, tree{gradescopeMetadata: "submission_1: ["}.Zip(t)), want: "export the submissions again"},
		{path: dir, results: dir, want: "among the submissions"},
		{path: dir, results: filepath.Join(dir, "bob", "results"), want: "among the submissions"},
	} {
		if _, err := Open(test.path, test.results); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("got %v, want %q", err, test.want)
		}
	}
}

// Names become file names and are printed. They can look alike once they are safe.
func TestNames(t *testing.T) {
	long := strings.Repeat("x", 250)
	e := &Export{}
	for _, name := range []string{"../up", "Ann", "M\xfcller", "a\x01b", `a\x01b`, "ann", "t\nu", long, long + "y"} {
		e.Uploads = append(e.Uploads, Upload{Name: name})
	}
	e.nameUploads()

	var got []string
	for _, u := range e.Uploads {
		got = append(got, u.Name)
	}
	cut := long[:147] + "…"
	want := []string{"Ann", "M_xfcller", "_._up", "a_x01b", "a_x01b~2", "ann~2", "t_nu", cut, cut + "~2"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
