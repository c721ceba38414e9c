package course

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// ExpectedSuffix is the extension of the file that contains the expected decoding of a .bin
// fixture. The goldie library writes these files in golden/golden_test.go.
const ExpectedSuffix = ".golden"

// readFixtures returns one test for each .bin file in the golden folder that matches pattern. The
// argument all is the template for these tests. Each .bin file must have a .golden file that
// describes its bytes correctly.
func (l *loader) readFixtures(all Test, pattern string) []*Test {
	if l.goldenErr != nil {
		l.reject(all.File, all.Line, l.goldenErr.Error(), "if you do not want these tests, delete them")
		return nil
	}
	l.course.Golden = l.golden.dir

	messages, _ := fs.Glob(l.golden, pattern) // The Given step has validated the pattern.
	descriptions, _ := fs.Glob(l.golden, strings.TrimSuffix(pattern, ".bin")+ExpectedSuffix)
	for _, name := range descriptions {
		if !slices.Contains(messages, strings.TrimSuffix(name, ExpectedSuffix)+".bin") {
			l.reject(path.Join(l.golden.name, name), 0, "there is no .bin file of this name",
				"delete it, or put the .bin file back")
		}
	}

	var tests []*Test
	for _, name := range messages {
		stem := strings.TrimSuffix(name, ".bin")
		test := all
		test.Kind = Fixture
		test.File = path.Join(l.golden.name, name)
		test.Line = 0

		req, err := readFixture(l.golden, stem)
		if err != nil {
			l.reject(test.File, 0, err.Error(), "run: make golden")
			return nil
		}
		test.Name = stem
		l.course.publish(&test, judgedByReference(req)[0])
		tests = append(tests, &test)
	}

	if tests == nil {
		l.reject(all.File, all.Line, fmt.Sprintf("%s has no subscription that matches %q", l.golden.dir, pattern),
			"correct the pattern, or delete the scenario")
	}
	return tests
}

// readFixture returns the decode request for the file stem.bin. It returns an error if stem.golden is
// missing or disagrees with the reference's decoding.
func readFixture(files fs.FS, stem string) (req group.Request, err error) {
	req.Op = group.Decode
	if req.Metadata, err = fs.ReadFile(files, stem+".bin"); err != nil {
		return req, err
	}

	content, err := fs.ReadFile(files, stem+ExpectedSuffix)
	if errors.Is(err, fs.ErrNotExist) {
		return req, errors.New("there is no .golden file that describes it")
	} else if err != nil {
		return req, err
	}

	var described struct{ Subscription *group.Subscription }
	if err := json.Unmarshal(content, &described); err != nil || described.Subscription == nil {
		return req, errors.New("its .golden file does not describe a subscription")
	}
	if differences := reference.Judge(req, group.Answer{Subscription: described.Subscription}); differences != nil {
		return req, errors.New("its .golden file does not say what the bytes say: " + differences[0])
	}
	return req, nil
}

// checkHiddenFixtures adds a diagnostic if a hidden rule and a public rule use the same fixture, or
// two fixtures with identical bytes. The handout would then reveal the hidden test and its answer.
func (l *loader) checkHiddenFixtures() {
	public := map[string]string{} // public maps a fixture's bytes to a phrase naming its rule and file.
	for rule, test := range l.course.Tests() {
		if test.Kind == Fixture && !rule.Hidden {
			public[string(test.Published.Request.Metadata)] = rule.File + " takes " + test.File
		}
	}

	for rule, test := range l.course.Tests() {
		if test.Kind != Fixture || !rule.Hidden {
			continue
		}
		if use, isPublic := public[string(test.Published.Request.Metadata)]; isPublic {
			problem := fmt.Sprintf("the hidden rule %s uses these bytes, but students would get them, "+
				"because the public rule %s", rule.File, use)
			l.reject(test.File, 0, problem, `keep them and their .golden file only in golden/hidden, `+
				`and write "golden/hidden/*.bin" in the hidden rule`)
		}
	}
}
