//go:build nightly

package e2e

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// stagePoints has what a program earns in the small course, at each stage that programAt knows.
var stagePoints = map[string]int{"untouched": 0, "printing": 0, "broken": 0, "half": 50, "finished": 100}

// stubStatement matches the only statement of a starter's function.
var stubStatement = regexp.MustCompile(`(?:return|raise|throw) .* is not written yet`)

var printStatements = map[submission.Language]string{
	submission.Go:         "println(1)",
	submission.Python:     "print(1)",
	submission.JavaScript: "console.log(1)",
	submission.Java:       "System.out.println(1)",
}

// programAt returns the files of a program at a stage of the work.
func programAt(t *testing.T, l submission.Language, stage string) gradertest.Tree {
	files := gradertest.Tree{}
	for name, content := range l.NewFolder() {
		files[name] = string(content)
	}

	dir := path.Join("../languages", strings.ToLower(l.String()), "solution")
	if l == submission.Go {
		dir = gradertest.Solution(t)
	}
	solution := gradertest.ReadTree(t, dir)

	_, decoder := l.Function(group.Decode)
	_, assignor := l.Function(group.Assign)
	switch stage {
	case "printing":
		files[decoder] = stubStatement.ReplaceAllString(files[decoder], printStatements[l]+"; $0")
	case "broken":
		files[decoder] = solution[decoder] + "}"
	case "single":
		return gradertest.Tree{assignor: solution[assignor]}
	case "half":
		files[decoder] = solution[decoder]
	case "finished":
		files[decoder], files[assignor] = solution[decoder], solution[assignor]
	}
	return files
}

// addProgram puts files into a folder of an upload. The folder's path may lead through a zip file.
func addProgram(t *testing.T, upload gradertest.Tree, dir string, files gradertest.Tree) {
	if outside, inside, isPacked := strings.Cut(dir, ".zip"); isPacked {
		packed := gradertest.Tree{}
		addProgram(t, packed, "."+inside, files)
		upload[path.Clean(outside+".zip")] = packed.Zip(t)
		return
	}
	for name, content := range files {
		upload[path.Join(dir, name)] = content
	}
}

func smallCourse() *course.Course {
	return must(grading.LoadCourse(course.Sources{Features: "testdata/small-course"}))
}

func TestUploadsOfTheReference(t *testing.T) {
	t.Parallel()
	row := regexp.MustCompile("(?m)^\\| (.*) \\| `(.*)` \\| (all|half|none) \\|")
	program := regexp.MustCompile("(\\w+) in `(.*?)`")
	points := map[string]int{"all": 100, "half": 50}

	rows := row.FindAllStringSubmatch(gradertest.ReadFile(t, "../docs/reference.md"), -1)
	if len(rows) < 10 {
		t.Fatalf("the table has %d rows", len(rows))
	}
	for _, cells := range rows {
		upload := gradertest.Tree{}
		for _, p := range program.FindAllStringSubmatch(cells[1], -1) {
			addProgram(t, upload, p[2], programAt(t, submission.Go, p[1]))
		}

		dir := filepath.ToSlash(upload.Write(t, t.TempDir()))
		r := gradeWith(t, dir, smallCourse(), final())
		if r.Folder != path.Join(dir, cells[2]) || r.Points != points[cells[3]] || !r.HasRun() {
			t.Errorf("%s: %d points. %s %s", cells[1], r.Points, r.Source, r.Next)
		}
	}
}

// After each program that is added, the upload must earn what the best so far earns alone. The
// environment variable N says how many uploads are drawn. Each has one language in turn, and now and then
// a program in another.
func TestAnotherProgramNeverLowersTheScore(t *testing.T) {
	t.Parallel()
	const languages = int(submission.Other)
	uploads := languages
	fmt.Sscan(os.Getenv("N"), &uploads) // Without the variable, the number stays.

	stages := slices.Sorted(maps.Keys(stagePoints))
	places := []string{
		".", "starter", "starter-go", "starter/old", "mine", "mine/backup/starter", "a/b/c",
		"submission.zip/program", "old.zip/starter", "starter/v1.zip", "all.zip/inner.zip/work",
	}
	for seed := range uploads {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		upload, want, added := gradertest.Tree{}, 0, ""

		for _, i := range random.Perm(len(places))[:submission.MaxPrograms] {
			stage := stages[random.IntN(len(stages))]
			l := submission.Language(seed % languages)
			if random.IntN(4) == 0 {
				l = submission.Language(random.IntN(languages))
			}

			// Blank lines make some programs of one stage differ, and leave others identical.
			files := programAt(t, l, stage)
			_, decoder := l.Function(group.Decode)
			files[decoder] += strings.Repeat("\n", random.IntN(3))
			addProgram(t, upload, places[i], files)
			want = max(want, stagePoints[stage])
			added += fmt.Sprintf("%s %v in %s; ", stage, l, places[i])

			if r := gradeWith(t, upload.Write(t, t.TempDir()), smallCourse(), final()); r.Points != want {
				t.Fatalf("%sgot %d points, want %d. %s %s", added, r.Points, want, r.Source, r.Next)
			}
		}
	}
}

// The Python program might be the best, unless the Go program passes.
func TestProgramThatTheMachineCannotRun(t *testing.T) {
	goRoot := must(exec.Command("go", "env", "GOROOT").Output())
	t.Setenv("PATH", filepath.Join(strings.TrimSpace(string(goRoot)), "bin"))

	for stage, isGraded := range map[string]bool{"half": false, "finished": true} {
		upload := gradertest.Tree{"starter-python/assign.py": "def assign_range(topics, members): return {}"}
		addProgram(t, upload, "mine", programAt(t, submission.Go, stage))

		s := grading.Settings{Mode: grading.Final, Limits: student.DefaultLimits()}
		r, err := grading.Grade(t.Context(), upload.Write(t, t.TempDir()), grading.Loaded(smallCourse()), s)
		if (r != nil) != isGraded || errors.As(err, new(*student.RuntimeError)) == isGraded {
			t.Errorf("%s: got the error %v", stage, err)
		}
	}
}
