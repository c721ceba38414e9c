package grading

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"

	"muster/features"
	"muster/golden"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// Course is what submissions are graded with: the scenarios, and the messages
// of real clients.
type Course struct {
	Suite    scenario.Suite
	Fixtures []Fixture
	scope    scope
}

// Sources say where a course lies. An empty name means the folder of that name
// that was built into the grader.
type Sources struct {
	Features string // folder of the feature files
	Golden   string // folder of the messages of real clients
}

// LoadCourse reads a course and checks it. The error is a *scenario.FaultyFiles if
// an instructor can fix it.
func LoadCourse(from Sources) (Course, error) {
	files, folder, err := openFolder(from.Features, "features", features.Files)
	if err != nil {
		return Course{}, err
	}
	suite, err := scenario.Load(files)
	var broken *scenario.FaultyFiles
	if errors.As(err, &broken) {
		for i := range broken.Faults {
			broken.Faults[i].File = path.Join(folder, broken.Faults[i].File)
		}
	}
	if err != nil {
		return Course{}, err
	}
	for i := range suite.Scenarios {
		suite.Scenarios[i].File = path.Join(folder, suite.Scenarios[i].File)
	}
	files, folder, err = openFolder(from.Golden, "golden", golden.Files)
	if err != nil {
		return Course{}, err
	}
	fixtures, err := loadFixtures(files, folder)
	c := Course{Suite: suite, scope: scopeOf(suite)}
	for _, f := range fixtures {
		if c.scope.includes(f.question) {
			c.Fixtures = append(c.Fixtures, f)
		}
	}
	return c, err
}

// openFolder returns the files of a folder, and the name to show for it.
func openFolder(name, builtInName string, builtIn fs.FS) (fs.FS, string, error) {
	if name == "" {
		return builtIn, builtInName, nil
	}
	if info, err := os.Stat(name); err != nil || !info.IsDir() {
		return nil, "", fmt.Errorf("--%s %s: not a folder that can be read", builtInName, name)
	}
	return os.DirFS(name), filepath.ToSlash(name), nil
}

// Questions returns the questions of all checks in their order, followed by
// the controls.
func (c Course) Questions() []group.Question {
	questions := c.Suite.Questions()
	for _, f := range c.Fixtures {
		questions = append(questions, f.question)
	}
	for _, q := range controls() {
		if slices.Contains(c.scope.ops, q.Op) {
			questions = append(questions, q)
		}
	}
	return questions
}

// controls are questions that no program may refuse. They are asked with the
// checks, so that a program that refuses everything does not pass the checks
// where refusing is right.
func controls() []group.Question {
	metadata := wire.AppendHead(nil, group.Subscription{Topics: []string{"a"}})
	topics := []group.Topic{{Name: "a", Partitions: 3}}
	return []group.Question{
		{Op: group.Decode, Metadata: metadata},
		{Op: group.Assign, Topics: topics, Members: []group.Member{{ID: "c1", Topics: []string{"a"}}}},
		{Op: group.Lead, Topics: topics, Members: []group.Member{{ID: "c1", Metadata: metadata}}},
	}
}
