package grading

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

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// Fixture is a subscription that a real client sent.
type Fixture struct {
	Name, File string
	question   group.Question
}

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

// loadFixtures reads the subscriptions among the fixtures. Each .bin must have
// its .json, and the .json must say what the bytes say.
func loadFixtures(files fs.FS, folder string) ([]Fixture, error) {
	names, err := fs.Glob(files, "*.bin")
	described, _ := fs.Glob(files, "*.json")
	var fixtures []Fixture
	var faults []scenario.Fault
	for _, name := range described {
		if !slices.Contains(names, strings.TrimSuffix(name, ".json")+".bin") {
			faults = append(faults, scenario.Fault{File: path.Join(folder, name), Problem: "there is no .bin file of this name", Advice: "delete it, or put the .bin file back"})
		}
	}
	for _, name := range names {
		file, stem := path.Join(folder, name), strings.TrimSuffix(name, ".bin")
		d, metadata, err := readFixture(files, stem)
		switch {
		case err != nil:
			faults = append(faults, scenario.Fault{File: file, Problem: err.Error(),
				Advice: "delete its .json file, if there is one, and run: grader golden " + file})
		case d.Subscription != nil: // assignments are for the tests of package wire
			fixtures = append(fixtures, Fixture{d.Client + ": " + stem, file, group.Question{Op: group.Decode, Metadata: metadata}})
		}
	}
	if len(faults) > 0 {
		return nil, &scenario.FaultyFiles{Faults: faults}
	}
	return fixtures, err
}

// readFixture reads a message and its description. It returns an error if they do not
// say the same.
func readFixture(files fs.FS, stem string) (d description, message []byte, err error) {
	message, err = fs.ReadFile(files, stem+".bin")
	if err != nil {
		return d, nil, err
	}
	text, err := fs.ReadFile(files, stem+".json")
	if errors.Is(err, fs.ErrNotExist) {
		return d, nil, errors.New("there is no .json file that describes it")
	} else if err != nil {
		return d, nil, err
	}
	if err := json.Unmarshal(text, &d); err != nil || (d.Subscription == nil) == (d.Assignment == nil) {
		return d, nil, errors.New("its .json file does not describe one subscription or one assignment")
	}
	if s := d.Subscription; s != nil {
		described := group.Answer{Subscription: &group.Subscription{Version: s.Version, Topics: s.Topics, UserData: s.UserData}}
		bytes := reference.Leader{}.Answer(group.Question{Op: group.Decode, Metadata: message})
		if differences := group.Diff(described, bytes); differences != nil {
			return d, nil, errors.New("its .json file does not say what the bytes say: " + differences[0])
		}
	}
	return d, message, nil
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
		d.Client, d.ClientVersion = m[2], m[3]
	}
	if strings.HasPrefix(name, "asg-") {
		a, _, err := wire.ReadAssignment(message)
		if err != nil {
			return nil, fmt.Errorf("reading it as an assignment: %w", err)
		}
		d.Assignment = &a
	} else {
		s, _, err := wire.ReadSubscription(message)
		if head, headErr := wire.ReadHead(message); err != nil && headErr == nil { // as some clients write it
			d.Note += fmt.Sprintf("; it declares version %d, but the fields after user data are incomplete (%v)", head.Version, err)
			s, err = wire.Subscription{Version: head.Version, Topics: head.Topics, UserData: head.UserData}, nil
		}
		if err != nil {
			return nil, fmt.Errorf("reading it as a subscription (the name of an assignment begins with asg-): %w", err)
		}
		d.Subscription = &s
	}
	var out bytes.Buffer
	err := text.WriteJSON(&out, d)
	return out.Bytes(), err
}
