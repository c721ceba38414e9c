package course

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/course/scenario"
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

	messages := scenario.Glob(l.golden, pattern) // The Given step has validated the pattern.
	descriptions := scenario.Glob(l.golden, strings.TrimSuffix(pattern, ".bin")+ExpectedSuffix)
	for _, name := range descriptions {
		if !slices.Contains(messages, strings.TrimSuffix(name, ExpectedSuffix)+".bin") {
			l.reject(path.Join(l.golden.name, name), 0, "there is no .bin file of this name",
				"delete it, or put the .bin file back")
		}
	}

	var tests []*Test
	for _, name := range messages {
		test := all
		test.Kind = Fixture
		test.File = path.Join(l.golden.name, name)
		test.Line = 0

		req, ok := l.readFixture(name)
		if !ok {
			return nil
		}
		test.Name = strings.TrimSuffix(name, ".bin")
		l.course.publish(&test, judgedByReference(req)[0])
		tests = append(tests, &test)
	}

	if tests == nil {
		l.reject(all.File, all.Line, fmt.Sprintf("%s has no subscription that matches %q", l.golden.dir, pattern),
			"correct the pattern, or delete the scenario")
	}
	return tests
}

// CheckFixtures validates every .bin file in the golden folder or one folder below it, even those
// that no scenario uses, as go test ./golden does. The error is a *scenario.InvalidFiles.
func CheckFixtures(from Sources) error {
	features, _ := from.find(featuresFolder, from.Features, ".") // Load reports a missing folder.
	golden, err := from.findGolden(features)
	if err != nil {
		return nil // A course without fixtures needs no golden folder.
	}

	l := &loader{golden: golden}
	for _, name := range fixturesIn(golden) {
		l.readFixture(name)
	}
	if l.diagnostics == nil {
		return nil
	}
	return &scenario.InvalidFiles{Diagnostics: l.diagnostics, Invocation: from.Invocation}
}

// UnusedFixtures returns the .bin files in and below the golden folder that no test of the whole course
// uses, with paths as in a scenario: "golden/more/a.bin". from is what the course was loaded from.
// The result is nil if the folder is missing or cannot be listed.
func (c *Course) UnusedFixtures(from Sources) []string {
	isUsed := map[string]bool{}
	for _, test := range c.Whole().Tests() {
		if test.Kind == Fixture {
			isUsed[test.Name+".bin"] = true
		}
	}

	// If the course uses no fixtures, a golden folder in the working directory or beside .bin may be
	// another course's. So findGolden would look too far.
	besideFeatures := filepath.Join(filepath.Dir(c.Features), scenario.GoldenFolder)
	names, _ := listFiles(os.DirFS(cmp.Or(c.Golden, from.Golden, besideFeatures)), ".")

	var unused []string
	for _, name := range names {
		if path.Ext(name) == ".bin" && !isUsed[name] {
			unused = append(unused, path.Join(scenario.GoldenFolder, name))
		}
	}
	return unused
}

// readFixture returns the decode request for a .bin file in the golden folder. If the file or its
// .golden file is invalid, it adds a diagnostic and returns false.
func (l *loader) readFixture(name string) (group.Request, bool) {
	req, ok := l.readRequest(name)
	if !ok {
		return req, false
	}

	err := checkExpected(l.golden, strings.TrimSuffix(name, ".bin")+ExpectedSuffix, req)
	if err != nil {
		file := path.Join(l.golden.name, name)
		l.add(scenario.Diagnostic{File: file, Problem: err.Error(), Advice: "run", Command: l.goldenCommand()})
	}
	return req, err == nil
}

// readRequest is like readFixture, but does not look at the .golden file.
func (l *loader) readRequest(name string) (group.Request, bool) {
	metadata, diagnostic := ReadFixture(l.golden, name, path.Join(l.golden.name, name))
	if diagnostic != nil {
		l.add(*diagnostic)
	}
	return group.Request{Op: group.Decode, Metadata: metadata}, diagnostic == nil
}

// goldenCommand returns the command that writes the .golden files.
func (l *loader) goldenCommand() scenario.Command {
	command := scenario.Command{Name: "golden"}
	if !isSameFile(l.golden.dir, scenario.GoldenFolder) {
		command.Flag, command.IsDirect = "--golden="+l.golden.dir, true
	}
	return command
}

// checkExpected returns an error if the named .golden file is missing, or disagrees with the
// reference's answer to req.
func checkExpected(files fs.FS, name string, req group.Request) error {
	content, err := fs.ReadFile(files, name)
	if errors.Is(err, fs.ErrNotExist) {
		return errors.New("there is no .golden file that describes it")
	} else if err != nil {
		return err
	}

	var described struct{ Subscription *group.Subscription }
	if err := json.Unmarshal(content, &described); err != nil || described.Subscription == nil {
		return errors.New("its .golden file does not describe a subscription")
	}
	if differences := reference.Judge(req, group.Answer{Subscription: described.Subscription}); differences != nil {
		return errors.New("its .golden file does not say what the bytes say: " + differences[0])
	}
	return nil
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
