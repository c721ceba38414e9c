package main

import (
	"bytes"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
)

// TestRequests sends the examples of the exercise as lines of input.
func TestRequests(t *testing.T) {
	for _, c := range []struct{ name, request, answer string }{
		{
			name:    "13 bytes",
			request: `{"id":1,"op":"decode","metadata":"AAAAAAABAAFh/////w=="}`,
			answer:  `{"id":1,"version":0,"topics":["a"],"userData":null}`,
		},
		{
			name:    "null user data",
			request: `{"id":2,"op":"decode","metadata":"AAAAAAAA/////w=="}`,
			answer:  `{"id":2,"version":0,"topics":[],"userData":null}`,
		},
		{
			name:    "empty user data",
			request: `{"id":3,"op":"decode","metadata":"AAAAAAAAAAAAAA=="}`,
			answer:  `{"id":3,"version":0,"topics":[],"userData":""}`,
		},
		{
			name: "ids are strings",
			request: `{"id":4,"op":"assign","topics":[{"name":"a","partitions":3}],"members":[` +
				`{"memberId":"consumer-2","topics":["a"]},{"memberId":"consumer-10","topics":["a"]}]}`,
			answer: `{"id":4,"assignment":{"consumer-10":{"a":[0,1]},"consumer-2":{"a":[2]}}}`,
		},
		{
			name: "lead",
			request: `{"id":5,"op":"lead","topics":[{"name":"a","partitions":3}],"members":[` +
				`{"memberId":"consumer-1","groupInstanceId":null,"metadata":"AAAAAAABAAFh/////w=="}]}`,
			answer: `{"id":5,"assignment":{"consumer-1":{"a":[0,1,2]}}}`,
		},
		{
			name:    "no members",
			request: `{"id":6,"op":"assign","topics":[{"name":"a","partitions":3}],"members":[]}`,
			answer:  `{"id":6,"assignment":{}}`,
		},
	} {
		var out strings.Builder
		if err := serve(strings.NewReader(c.request+"\n"), &out); err != nil || out.String() != c.answer+"\n" {
			t.Errorf("%s: got  %s, %v\nwant %s", c.name, out.String(), err, c.answer)
		}
	}
}

func TestAssignRange(t *testing.T) {
	member := func(id string, topics ...string) Member { return Member{ID: id, Topics: topics} }
	for _, c := range []struct {
		name    string
		topics  []Topic
		members []Member
		want    Assignment
	}{
		{
			name:    "7 partitions for 3 members",
			topics:  []Topic{{"t", 7}},
			members: []Member{member("0", "t"), member("1", "t"), member("2", "t")},
			want:    Assignment{"0": {"t": {0, 1, 2}}, "1": {"t": {3, 4}}, "2": {"t": {5, 6}}},
		},
		{
			name:    "2 partitions for 3 members",
			topics:  []Topic{{"t", 2}},
			members: []Member{member("0", "t"), member("1", "t"), member("2", "t")},
			want:    Assignment{"0": {"t": {0}}, "1": {"t": {1}}, "2": {}},
		},
		{
			name:    "one member gets 6 partitions, the other 3",
			topics:  []Topic{{"a", 3}, {"b", 3}, {"c", 3}},
			members: []Member{member("consumer-1", "a", "b", "c"), member("consumer-2", "a", "b", "c")},
			want: Assignment{
				"consumer-1": {"a": {0, 1}, "b": {0, 1}, "c": {0, 1}},
				"consumer-2": {"a": {2}, "b": {2}, "c": {2}},
			},
		},
		{
			name:    "a topic is for its subscribers only",
			topics:  []Topic{{"a", 4}, {"b", 2}, {"c", 5}},
			members: []Member{member("ann", "a"), member("bob", "a", "b", "a"), member("cat", "b")},
			want:    Assignment{"ann": {"a": {0, 1}}, "bob": {"a": {2, 3}, "b": {0}}, "cat": {"b": {1}}},
		},
		{
			name:   "static members first",
			topics: []Topic{{"t", 4}},
			members: []Member{
				member("C1", "t"),
				{"C2", new("I1"), []string{"t"}},
				{"C3", new("I0"), []string{"t"}},
			},
			want: Assignment{"C3": {"t": {0, 1}}, "C2": {"t": {2}}, "C1": {"t": {3}}},
		},
		{
			name:    "UTF-16 order",
			topics:  []Topic{{"t", 3}},
			members: []Member{member("\uff5e", "t"), member("\U0001f600", "t")},
			want:    Assignment{"\U0001f600": {"t": {0, 1}}, "\uff5e": {"t": {2}}},
		},
	} {
		if got, err := AssignRange(c.topics, c.members); err != nil || !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %v, %v, want %v", c.name, got, err, c.want)
		}
	}
}

// clientSubscriptions returns some subscriptions that real clients sent.
func clientSubscriptions(t testing.TB) [][]byte {
	t.Helper()
	files, err := filepath.Glob("../grader/testdata/course/golden/sub-*.bin")
	if err != nil || len(files) == 0 {
		t.Fatalf("got %d files and error %v, want some files", len(files), err)
	}

	var out [][]byte
	for _, file := range files {
		b, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, b)
	}
	return out
}

// TestPrefixes reads the first bytes of each subscription. It is valid as soon as
// the user data is complete.
func TestPrefixes(t *testing.T) {
	for _, b := range clientSubscriptions(t) {
		whole, err := DecodeSubscription(b)
		if err != nil {
			t.Fatalf("% x: %v", b, err)
		}
		end := len(encode(whole)) // of the user data
		for n := range len(b) + 1 {
			got, err := DecodeSubscription(b[:n])
			if (err == nil) != (n >= end) || err == nil && !reflect.DeepEqual(got, whole) {
				t.Fatalf("first %d bytes of % x: got %+v, %v, but user data ends at byte %d", n, b, got, err, end)
			}
		}
	}
}

// TestChangedBytes changes each byte to values that make lengths wrong or
// negative.
func TestChangedBytes(t *testing.T) {
	for _, b := range clientSubscriptions(t) {
		b = b[:min(len(b), 400)]
		for i := range b {
			for _, v := range []byte{0x00, 0x01, 0x7f, 0x80, 0xff, b[i] + 1, b[i] - 1} {
				changed := slices.Clone(b)
				changed[i] = v
				checkDecode(t, changed)
			}
		}
	}
}

func FuzzDecodeSubscription(f *testing.F) {
	for _, b := range clientSubscriptions(f) {
		f.Add(b)
	}
	f.Fuzz(checkDecode)
}

// checkDecode checks that b is refused, or starts with the bytes that encode
// returns for the result.
func checkDecode(t *testing.T, b []byte) {
	s, err := DecodeSubscription(b)
	if err == nil && (s.Version < 0 || !bytes.HasPrefix(b, encode(s))) {
		t.Errorf("% x: got %+v", b, s)
	}
}

// encode returns the bytes of a subscription, up to its user data.
func encode(s Subscription) []byte {
	b := binary.BigEndian.AppendUint16(nil, uint16(s.Version))
	b = binary.BigEndian.AppendUint32(b, uint32(len(s.Topics)))
	for _, topic := range s.Topics {
		b = append(binary.BigEndian.AppendUint16(b, uint16(len(topic))), topic...)
	}
	if s.UserData == nil {
		return binary.BigEndian.AppendUint32(b, 0xffffffff)
	}
	return append(binary.BigEndian.AppendUint32(b, uint32(len(s.UserData))), s.UserData...)
}

// Every error becomes an answer with a text, however odd it is.
func TestOddErrors(t *testing.T) {
	var nilPointer *os.PathError
	for _, err := range []error{nilPointer, errors.New("")} {
		if answer := (request{}).refuse(err); answer.Error == "" {
			t.Errorf("%#v: the answer has no text", err)
		}
	}
}
