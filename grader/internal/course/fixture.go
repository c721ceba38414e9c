package course

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// description is the .json beside the .bin of a fixture.
type description struct {
	Client        string             `json:"client"`
	ClientVersion string             `json:"clientVersion"`
	Strategy      *string            `json:"strategy"`
	OnWire        bool               `json:"onWire"`
	Note          string             `json:"note"`
	Subscription  *wire.Subscription `json:"subscription,omitempty"`
	Assignment    *wire.Assignment   `json:"assignment,omitempty"`
}

// readFixtures returns a copy of a test for each subscription in the golden files that match a
// pattern. Each .bin must have its .json, and the .json must say what the bytes say.
func (l *loader) readFixtures(all Test, pattern string) []*Test {
	if l.goldenErr != nil {
		l.fault(all.File, all.Line, l.goldenErr.Error(), "if you do not want these tests, delete them")
		return nil
	}
	l.course.Golden = l.golden.dir

	messages, _ := fs.Glob(l.golden, pattern) // the step has checked the pattern
	descriptions, _ := fs.Glob(l.golden, strings.TrimSuffix(pattern, ".bin")+".json")
	for _, name := range descriptions {
		if !slices.Contains(messages, strings.TrimSuffix(name, ".json")+".bin") {
			l.fault(path.Join(l.golden.name, name), 0, "there is no .bin file of this name",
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

		d, q, err := readFixture(l.golden, stem)
		if err != nil {
			l.fault(test.File, 0, err.Error(),
				"delete its .json file, if there is one, and run: grader golden "+test.File)
			return nil
		}
		if d.Subscription != nil { // assignments are for the tests of package wire
			test.Name = d.Client + ": " + stem
			l.course.publish(&test, judgedByReference(q)[0])
			tests = append(tests, &test)
		}
	}

	if tests == nil {
		l.fault(all.File, all.Line, fmt.Sprintf("%s has no subscription that matches %q", l.golden.dir, pattern),
			"correct the pattern, or delete the scenario")
	}
	return tests
}

// readFixture reads a message and its description. It returns an error if they do not
// say the same.
func readFixture(files fs.FS, stem string) (d description, q group.Question, err error) {
	q.Op = group.Decode
	if q.Metadata, err = fs.ReadFile(files, stem+".bin"); err != nil {
		return d, q, err
	}

	content, err := fs.ReadFile(files, stem+".json")
	if errors.Is(err, fs.ErrNotExist) {
		return d, q, errors.New("there is no .json file that describes it")
	} else if err != nil {
		return d, q, err
	}
	if err := json.Unmarshal(content, &d); err != nil || (d.Subscription == nil) == (d.Assignment == nil) {
		return d, q, errors.New("its .json file does not describe one subscription or one assignment")
	}

	if s := d.Subscription; s != nil {
		described := &group.Subscription{Version: s.Version, Topics: s.Topics, UserData: s.UserData}
		if differences := reference.Judge(q, group.Answer{Subscription: described}); differences != nil {
			return d, q, errors.New("its .json file does not say what the bytes say: " + differences[0])
		}
	}
	return d, q, nil
}

// clientInName matches client and version in names like
// sub-franz-1.22.3-range-v0-one.
var clientInName = regexp.MustCompile(`^(sub|asg)-(.+?)-(\d[^-]*)-`)

// DescribeFixture returns the text of the .json for a message with the given
// file name, without its ending. A name that begins with asg- is that of an
// assignment, any other that of a subscription.
func DescribeFixture(name string, message []byte) ([]byte, error) {
	d := description{OnWire: true, Note: "say here where it comes from"}
	if m := clientInName.FindStringSubmatch(name); m != nil {
		d.Client = m[2]
		d.ClientVersion = m[3]
	}

	if strings.HasPrefix(name, "asg-") {
		a, _, err := wire.ReadAssignment(message)
		if err != nil {
			return nil, fmt.Errorf("reading it as an assignment: %w", err)
		}
		d.Assignment = &a
	} else if err := d.readSubscription(message); err != nil {
		return nil, fmt.Errorf("reading it as a subscription (the name of an assignment begins with asg-): %w", err)
	}

	var out bytes.Buffer
	err := text.WriteJSON(&out, d)
	return out.Bytes(), err
}

// readSubscription also accepts one that stops after the user data, as some clients write it.
func (d *description) readSubscription(message []byte) error {
	head, err := wire.ReadHead(message)
	if err != nil {
		return err
	}

	s, _, err := wire.ReadSubscription(message)
	if err != nil {
		const incomplete = "; it declares version %d, but the fields after user data are incomplete (%v)"
		d.Note += fmt.Sprintf(incomplete, head.Version, err)
		s = wire.Subscription{Version: head.Version, Topics: head.Topics, UserData: head.UserData}
	}
	d.Subscription = &s
	return nil
}
