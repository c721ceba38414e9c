package course

import (
	"encoding/json"
	"io/fs"
	"path"
	"path/filepath"
	"strings"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// A Description is the .golden file that a fixture needs.
type Description struct {
	File    string // File is the absolute path.
	Name    string // Name is what messages call the file.
	Content []byte
}

// DescribeFixtures returns a Description for each fixture whose .golden file is missing or wrong. It has the
// fields that students decode, as the reference reads them. If a fixture is no valid subscription, the error is
// a *scenario.InvalidFiles.
func DescribeFixtures(from Sources) ([]Description, error) {
	features, _ := from.findFeatures() // The fixtures need no scenarios.
	golden, err := from.findGolden(features)
	if err != nil {
		return nil, err
	}

	l := &loader{golden: golden}
	var descriptions []Description
	for _, name := range fixturesIn(golden) {
		expected := strings.TrimSuffix(name, ".bin") + ExpectedSuffix
		req, ok := l.readRequest(name)
		if !ok || checkExpected(golden, expected, req) == nil {
			continue
		}

		content, err := describe(req)
		if err != nil {
			return nil, err
		}
		descriptions = append(descriptions, Description{
			File:    filepath.Join(golden.dir, expected),
			Name:    path.Join(golden.name, expected),
			Content: content,
		})
	}

	if l.diagnostics != nil {
		return nil, &scenario.InvalidFiles{Diagnostics: l.diagnostics, Invocation: from.Invocation}
	}
	return descriptions, nil
}

// fixturesIn returns the .bin files in the golden folder, or one folder below it.
func fixturesIn(golden fs.FS) []string {
	return append(scenario.Glob(golden, "*.bin"), scenario.Glob(golden, "*/*.bin")...)
}

// describe returns the content of the .golden file for a request to decode valid bytes.
func describe(req group.Request) ([]byte, error) {
	s := reference.Leader{}.Answer(req).Subscription

	type subscription struct {
		Version  int16    `json:"version"`
		Topics   []string `json:"topics"`
		UserData []byte   `json:"userData"`
	}
	described := subscription{Version: s.Version, Topics: append([]string{}, s.Topics...), UserData: s.UserData}
	content, err := json.MarshalIndent(map[string]subscription{"subscription": described}, "", "  ")
	return append(content, '\n'), err
}
