// Package steps lets a godog suite run the course's scenarios against a submission. It is there for
// the tests in features/ and golden/, which cannot import the grader's internal packages.
package steps

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"testing/fstest"

	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/grading"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/systemfile"
)

// Start validates the course in the folder features, and builds the submission at path. The suite
// reads the feature files from live.Features, and defines its steps by calling
// live.InitializeScenario. After a successful Start, the caller must call stop.
func Start(ctx context.Context, features, path string) (live scenario.Live, stop func(), err error) {
	c, err := grading.LoadCourse(course.Sources{Features: features})
	if err != nil {
		return live, nil, err
	}

	files, err := ruleFiles(c, features)
	if err != nil {
		return live, nil, err
	}

	limits := student.DefaultLimits()
	if limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		return live, nil, err
	}
	program, err := student.Build(ctx, path, limits)
	if err != nil {
		return live, nil, err
	}

	leader := program.Leader(limits)
	stop = func() {
		leader.Close()
		program.Close()
	}
	return scenario.Live{Leader: leader, Features: files, Golden: os.DirFS(c.Golden)}, stop, nil
}

// ruleFiles returns the feature files of a course as the grader has read them. In the folder itself,
// godog would stumble over a byte order mark, and over the lock and backup files of editors.
func ruleFiles(c *course.Course, features string) (fs.FS, error) {
	files := fstest.MapFS{}
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			name, nameErr := filepath.Rel(features, rule.File)
			content, err := os.ReadFile(rule.File)
			if err := errors.Join(nameErr, err); err != nil {
				return nil, err
			}
			files[filepath.ToSlash(name)] = &fstest.MapFile{Data: []byte(scenario.PlainText(content))}
		}
	}
	return files, nil
}

// ReadFixture returns the content of a .bin file in the folder golden, which must be the working directory, or
// the error that the grader has for that file.
func ReadFixture(file string) ([]byte, error) {
	name := filepath.ToSlash(file)
	content, diagnostic := course.ReadFixture(os.DirFS("."), name, path.Join(scenario.GoldenFolder, name))
	if diagnostic != nil {
		return nil, diagnostic
	}
	return content, nil
}

// IsSystemFile reports whether a base name is that of a file which an operating system adds by itself,
// such as macOS's ._NAME. Such a file is no part of the course.
func IsSystemFile(name string) bool { return systemfile.Is(name) }
