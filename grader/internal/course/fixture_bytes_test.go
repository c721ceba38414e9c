package course_test

import (
	"io/fs"
	"strings"
	"testing"
	"testing/fstest"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
)

// Each way in which a fixture is read gives the same diagnostic, with or without a .golden file.
func TestInvalidFixture(t *testing.T) {
	const (
		oneTopic = "\x00\x00" + "\x00\x00\x00\x01"
		orders   = "\x00\x06orders"
		null     = "\xff\xff\xff\xff"

		// The reference reads "é" in Latin-1 like this, so a .golden file can agree with it.
		expected = `{"subscription": {"version": 0, "topics": ["\ufffd"], "userData": null}}`
	)
	features := files{"1-a/a.feature": many(`each subscription in "golden/*.bin"`, decoded)}.Write(t, t.TempDir())

	for _, c := range []struct{ content, want string }{
		{"000000000001000161ffffffff\n", "a.bin: this file contains text"},
		{"AAAAAAABAAFh/////w==", "a.bin: this file contains text"},
		{"\xff\xfe0\x000\x00\r\x00\n\x00", "a.bin: this file contains text"},
		{"\xfe\xff\x000\x000", "a.bin: this file contains text"},
		{"\xff\xfe\x00\x00\x00\x00" + null, "version at byte 0: version -2 is negative"},
		{oneTopic + orders + null + strings.Repeat("x", 4<<20), "a.bin: this file is larger than 4 MiB"},
		{"", "version at byte 0: needs 2 bytes, but no bytes are left"},
		{"\xff\xff\x00\x00\x00\x00" + null, "version at byte 0: version -1 is negative"},
		{"\x00\x00" + null + null, "topics at byte 2: count -1 is negative"},
		{"\x00\x00\x00\x12" + oneTopic + orders + null, "topics at byte 2: count 1179648 runs past the end"},
		{oneTopic + "\xff\xff" + null, "topics[0] at byte 6: length -1 is negative"},
		{oneTopic + "\x00\x06ord", "topics[0] at byte 6: length 6 runs past the end: only 3 bytes are left"},
		{oneTopic + "\x00\x07orders" + null, "userData.length at byte 15: needs 4 bytes, but only 3"},
		{oneTopic + "\x00\x07orders" + null, `topics[0] at byte 8: "orders\xff"`},
		{oneTopic + orders + "\xff\xff\xff\xfe", "userData at byte 14: length -2 is negative"},
		{oneTopic + orders + "\x00\x00\x00\x02a", "userData at byte 14: length 2 runs past the end"},
		{oneTopic + "\x00\x01\xe9" + null, "a.bin: the topic's name at byte 8 is not in UTF-8"},
	} {
		for _, golden := range []files{{"a.bin": c.content}, {"a.bin": c.content, "a.golden": expected}} {
			from := course.Sources{Features: features, Golden: golden.Write(t, t.TempDir())}
			_, describing := course.DescribeFixtures(from)
			_, loading := course.Load(from, mistake.IDs())

			for _, err := range []error{describing, loading, course.CheckFixtures(from)} {
				if err == nil || !strings.Contains(err.Error(), c.want) {
					t.Errorf("% .30x: got %v, want %s", c.content, err, c.want)
				}
			}
		}
	}
}

func TestFixtureInFolderIsChecked(t *testing.T) {
	err := course.CheckFixtures(course.Sources{Golden: files{"more/a.bin": "\x00"}.Write(t, t.TempDir())})
	if err == nil || !strings.Contains(err.Error(), "more/a.bin: these bytes are not a valid subscription") {
		t.Errorf("got %v", err)
	}
}

// Students ignore all that follows the user data, so it may be cut off, and need not be in UTF-8.
func TestFixtureMayEndInAnything(t *testing.T) {
	const head = "\x00\x01" + "\x00\x00\x00\x00" + "\xff\xff\xff\xff"
	for _, rest := range []string{"", "\x00", "\x00\x00\x00\x01" + "\x00\x01\xe9" + "\x00\x00\x00\x00"} {
		golden := fstest.MapFS{"a.bin": {Data: []byte(head + rest)}}
		if _, diagnostic := course.ReadFixture(golden, "a.bin", "a.bin"); diagnostic != nil {
			t.Errorf("% x: %v", rest, diagnostic)
		}
	}
}

// endless is a folder in which each file has zeros without end.
type endless struct{ fs.File }

func (endless) Open(string) (fs.File, error) { return endless{}, nil }
func (endless) Close() error                 { return nil }

func (endless) Read(b []byte) (int, error) {
	clear(b)
	return len(b), nil
}

func TestLimitOfAFixture(t *testing.T) {
	atLimit := fstest.MapFS{"a.bin": {Data: make([]byte, 4<<20)}}
	content, diagnostic := course.ReadFixture(atLimit, "a.bin", "a.bin")
	if diagnostic != nil || len(content) != 4<<20 {
		t.Errorf("got %d bytes, and %v", len(content), diagnostic)
	}

	_, diagnostic = course.ReadFixture(endless{}, "a.bin", "a.bin")
	if diagnostic == nil || !strings.Contains(diagnostic.Problem, "larger than 4 MiB") {
		t.Errorf("got %v", diagnostic)
	}
}
