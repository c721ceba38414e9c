//go:build nightly

package e2e

import (
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// unfinished are saves from testdata/steps with a change, and what make hint and make grade
// must and must not say.
var unfinished = map[string]struct {
	style   string
	save    int
	file    string
	changes []string // These are pairs of an old and a new text.
	says    []string
	never   string
}{
	"work above the placeholder": {
		style: "python-slices", file: "assign.py",
		changes: []string{"    raise", "    print(len(members), 'member')\n    raise"},
		says:    []string{"you print  1 member", "assign.py:15", "Later, write decode_subscription"},
	},
	"work above the placeholder in Go": {
		style: "go", file: "decode.go",
		changes: []string{"\treturn ", "println(7); return "},
		says:    []string{"you print  7", "Replace the line starter/decode.go:35"},
	},
	"a function above its stub": {
		style: "python-slices", file: "assign.py",
		changes: []string{"def ", "def assign_range(topics, members):\n    return {}\ndef "},
		says:    []string{"assign_range is defined twice, at lines 1 and 3;", "starter/assign.py:3"},
		never:   "Replace the line",
	},
	"a helper twice above the placeholder": {
		style: "javascript", file: "assign.js",
		changes: []string{"function ", "function share() {}\nfunction share() {}\nfunction "},
		says:    []string{"share is defined twice, at lines 15 and 16;", "Replace the line"},
	},
	"the failing function twice, after a helper twice": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"def ", "def f(): 1\ndef f(): 2\ndef ",
			"    return result\n", "    return result\ndef assign_range(topics, members): return {}\n"},
		says: []string{"\nassign_range is defined twice, at lines 3 and 16;", "note: f is defined twice"},
	},
	"a correct function below an old one": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"def ", "def assign_range(): pass\ndef "},
		says:    []string{"Your program is correct."}, never: "twice",
	},
	"an optional function above its stub": {
		style: "python-slices", save: 11, file: "strategies.py",
		changes: []string{"def assign_round", "def assign_round_robin(): pass\ndef assign_round"},
		says:    []string{"Your program is correct.", "assign_round_robin is defined twice"},
	},
	"a global at the first step": {
		style: "javascript", save: 1, file: "decode.js",
		changes: []string{"function decode", "let pos = 0;\nfunction decode", "let pos = 0;", ""},
		says:    []string{"1. You keep something", "let pos = 0;"},
	},
	"a global that makes the answer too long": {
		style: "python-slices", save: 3, file: "decode.py",
		changes: []string{"def ", "pos = 0\ndef ", "topics, data = ", "global pos; topics, data = ",
			"b[2:6]", "b[pos + 2:pos + 6]", "pos = 6", "pos += 6"},
		says: []string{"1. You keep something"},
	},
	"a bug beside a named one": {
		style: "python-struct", save: 10, file: "assign.py",
		changes: []string{"divmod(n, len(ids))", "n // len(ids), n % len(members)"},
		says:    []string{"1. In this case, you hand out", "2. Some members are missing"}, never: "a member is missing",
	},
	"a sort with a callback": {
		style: "javascript", save: 7, file: "assign.js",
		changes: []string{"sort()", "sort((a, b) => {\nreturn a < b ? 1 : -1;\n})"},
		says:    []string{`then ends with ids=["c2", "c1"]`},
	},
	"three values in a list": {
		style: "python-slices", file: "decode.py",
		changes: []string{"    raise Not", "    return [int.from_bytes(metadata[:2], 'big'), [], None] # "},
		says:    []string{"Passed: The version"},
	},
	"three values in a dict": {
		style: "python-slices", file: "decode.py",
		changes: []string{"    raise Not", "    return {} # "},
		says:    []string{"returned {}; end it with: return"},
	},
	"an assignor's Promise": {
		style: "javascript", save: 7, file: "assign.js",
		changes: []string{"function assignRange", "async function assignRange"},
		says:    []string{"assignRange returned a Promise; remove async"},
	},
	"a null instance id": {
		style: "javascript", save: 7, file: "assign.js",
		changes: []string{"sort()", "sort(() => members[0].instanceId.length)"},
		says:    []string{"instanceId: null", "throws (began with"},
	},
	"names as bytes": {
		style: "python-slices", save: 3, file: "decode.py",
		changes: []string{".decode()", "", "pos += 2 + n", ""},
		says:    []string{"b'a' as a topic"}, never: "as text",
	},
	"a tuple of one": {
		style: "python-struct", save: 1, file: "decode.py",
		changes: []string{"(value,)", "value"},
		says:    []string{"value=(0,)"},
	},
	"a global that crashes": {
		style: "python-struct", save: 3, file: "decode.py",
		changes: []string{"import struct", "import struct\npos, end = 0, 0", "pos = 0", "", "nonlocal", "global"},
		says:    []string{"1. You keep something", "pos, end = 0, 0", "crashes here"}, never: "never ran",
	},
	"a global in an unfinished decoder": {
		style: "python-slices", save: 2, file: "decode.py",
		changes: []string{"def ", "topics = []\ndef ", "topics, data = [], None", "data = None"},
		says:    []string{"1. You keep something", "topics = []"},
	},
	"a global in a block of Go": {
		style: "go", save: 3, file: "decode.go",
		changes: []string{"func ", "var (\npos = 6\n)\nfunc ", "pos := 6", ""},
		says:    []string{"1. You keep something", "var (", "pos = 6"}, never: "type Subscription",
	},
	"a field without a value": {
		style: "java", save: 1, file: "Decode.java",
		changes: []string{"class Decode {", "class Decode {\nstatic int size;", "take(b, 2)", "take(b, size)"},
		says:    []string{"static int size;", "crashes here"}, never: "never ran",
	},
	"the end of a forEach": {
		style: "javascript", save: 8, file: "assign.js",
		changes: []string{"function ", "const [FIRST] =\n[1];\nfunction ", "splice(0", "splice(FIRST"},
		says:    []string{"const [FIRST] =", `» topic={name: "a", partitions: 1}` + "\n"}, never: "then topics=",
	},
	"a renamed function in Python": {
		style: "python-struct", save: 11, file: "assign.py",
		changes: []string{"def assign_range", "def assign"},
		says:    []string{"has no function assign_range", " def assign_range(topics, members):\n", "45 of 100"},
		never:   "crash",
	},
	"a renamed function in Go": {
		style: "go", save: 11, file: "assign.go",
		changes: []string{"func AssignRange", "func assignRange"},
		says:    []string{"assign.go", " func AssignRange(topics []Topic, members []Member) (Assignment, error) {\n"},
	},
	"a renamed function in Java": {
		style: "java", save: 11, file: "Decode.java",
		changes: []string{"decodeSubscription(", "decode("},
		says:    []string{"Decode.java", " static Subscription decodeSubscription(byte[] metadata) {\n"},
	},
	"a renamed function in JavaScript": {
		style: "javascript", save: 11, file: "assign.js",
		changes: []string{"function assignRange", "function assign"},
		says:    []string{"assign.js", " function assignRange(topics, members) {"},
	},
	"an export without its braces": {
		style: "javascript", save: 11, file: "decode.js",
		changes: []string{"{ decodeSubscription }", "decodeSubscription"},
		says:    []string{"does not export decodeSubscription", " module.exports = { decodeSubscription };\n"},
	},
	"a topic in place of its name in Python": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"if name in m.topics", "if topics[0] in m.topics"},
		says:    []string{"Topic(name='a', partitions=1)", "Member(id='c1',"},
	},
	"a topic in place of its name in JavaScript": {
		style: "javascript", save: 11, file: "assign.js",
		changes: []string{"includes(name)", "includes(topic)"},
		says:    []string{`topic={name: "a", partitions: 1}`, `{id: "c1", ...}`},
	},
	"a topic in place of its name in Java": {
		style: "java", save: 11, file: "Assign.java",
		changes: []string{"contains(name)", "contains(topics.get(0))"},
		// Each crash restarts Java. On a busy machine, no time may be left to shorten the topic's name.
		says: []string{`t={name: "`, `", partitions: 1}`, `m={id: "c1", ...}`},
	},
	"a helper in Go": {
		style: "go", save: 1, file: "decode.go",
		changes: []string{"int16(binary.BigEndian.Uint16(b))", "short(b[:2])",
			"func ", "func short(b []byte) int16 {\nreturn int16(binary.BigEndian.Uint16(b)) + 1\n}\nfunc "},
		says: []string{"returns 1 (began with b=[00 00])"},
	},
	"input at the end of a file": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"    return result\n", "    return result\ninput('Press Enter')\n"},
		says:    []string{"starter/assign.py:14 runs as soon as its file is loaded"},
	},
	"exit at the end of a file": {
		style: "javascript", save: 11, file: "assign.js",
		changes: []string{"{ assignRange };", "{ assignRange };\nprocess.exit(0);"},
		says:    []string{"starter/assign.js:20 runs as soon as its file is loaded"},
	},
	"a test call in Python": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"    return result\n", "    return result\nassign_range([], [('c1', None, [])])\n"},
		says:    []string{"assign.py:2: AttributeError", "starter/assign.py:14 runs as soon as"},
	},
	"a test call in Go": {
		style: "go", save: 1, file: "decode.go",
		changes: []string{"func ", "var _, _ = DecodeSubscription(nil)\nfunc "},
		says:    []string{"decode.go:13: panic", "starter/decode.go:11 runs as soon as"},
	},
	"a test call in Java": {
		style: "java", save: 11, file: "Assign.java",
		changes: []string{"class Assign {", "class Assign {\nstatic { assignRange(null, null); }"},
		says:    []string{"NullPointerException from Assign.java:4, which runs"},
	},
	"a question that waits for the keyboard": {
		style: "javascript", save: 11, file: "assign.js",
		changes: []string{"function ", "const keys = require('readline').createInterface(process.stdin);\n" +
			"keys.question('Go on?', () => keys.close());\nfunction "},
		says: []string{"100 of 100"},
	},
	"a mistyped import": {
		style: "javascript", save: 11, file: "assign.js",
		changes: []string{"function ", "require('./Decode');\nfunction "},
		says:    []string{"assign.js:1", "You have a file starter/decode.js"}, never: "installed",
	},
	"an import with its extension": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"def assign_range", "import Decode.py\ndef assign_range"},
		says:    []string{"You have a file starter/decode.py"}, never: "installed",
	},
	"an unknown name in a definition": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"(topics, members)", "(topics, members=NOBODY)"},
		says:    []string{"NameError"}, never: "delete it",
	},
	"a parameter that hides a type": {
		style: "go", save: 11, file: "assign.go",
		changes: []string{"func AssignRange(", `type id string
			func first(id string) []id { return nil }
			func AssignRange([]Topic, []Member) (Assignment, error) { panic(first("")) }
			func old(`},
		says: []string{`id=""`, "crashes here"}, never: "could not record",
	},
	"an unsigned version in a decoder that can refuse": {
		style: "java", save: 5, file: "Decode.java",
		changes: []string{"= take(b, 2).getShort()", "= (short) (take(b, 2).getShort() & 0x7fff)"},
		says:    []string{"1. You accept some invalid bytes"}, never: "any other exception",
	},
	"a check that overflows": {
		style: "java", save: 11, file: "Decode.java",
		changes: []string{"n > b.remaining()", "b.position() + n > b.limit()"},
		says:    []string{"Now: Bad bytes", "crashes on invalid bytes"},
	},
	"an early return": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"    sizes =", "    if not topics:\n        return {}\n    sizes ="},
		says:    []string{"Now: Members with nothing"},
	},
	"a loop that is slow only for many members": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"    sizes =", "    while len(members) > 200:\n        pass\n    sizes ="},
		says:    []string{"Now: Large groups", "passed all smaller cases", "m-002 and others"},
		never:   "def assign_range",
	},
	"round-robin without skipping": {
		style: "python-slices", save: 12, file: "strategies.py",
		says: []string{"a member that does not subscribe to the topic gets"}, never: "README.md",
	},
	"static members before any strategy": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"ids.sort()", "ids.sort(key={m.id: m.instance_id or m.id for m in members}.get)"},
		says:    []string{"beyond.md#static-members-in-range", "Static members come first, by instance id"},
	},
	"static members without round-robin": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"ids.sort()",
			"ids.sort(key={m.id: (not m.instance_id, m.instance_id or m.id) for m in members}.get)"},
		says:  []string{"Your program is correct.", "Also passed: Static members in range", "#round-robin"},
		never: ".]",
	},
	"a numeric key that crashes": {
		style: "python-slices", save: 11, file: "assign.py",
		changes: []string{"ids.sort()", "ids.sort(key=lambda id: int(id.split('-')[-1]))"},
		says:    []string{"1. You sort member ids as numbers", "crash at assign.py:", "#order-of-the-members"},
		never:   "\n2. Your program crashes",
	},
	"a crash as a further problem": {
		style: "python-struct", save: 6, file: "assign.py",
		changes: []string{"ids = [m.id for m in members]", "ids = [m.id for m in members]; assert n < 900",
			"topics[:1]", "topics", "i = ids", "ids = [m.id for m in members if name in m.topics]\n" +
				"            if member.id not in ids: continue\n            i = ids"},
		says: []string{"1. Your members are in the order", "Your program crashes. See starter/assign.py:5."},
	},
}

func TestUnfinishedPrograms(t *testing.T) {
	t.Parallel()
	for name, test := range unfinished {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := atSave(t, test.style, test.save)
			file := filepath.Join(dir, test.file)
			gradertest.WriteFile(t, file, strings.NewReplacer(test.changes...).Replace(gradertest.ReadFile(t, file)))

			how := settings()
			how.Tracing = explain.TraceAll
			r := asStarter(gradeWith(t, dir, must(shipped()), how))

			var screen strings.Builder
			err := errors.Join(report.WriteHint(&screen, r, withMake), report.WriteTerminal(&screen, r, withMake))
			if err != nil {
				t.Fatal(err)
			}
			checkContains(t, screen.String(), test.says...)
			if test.never != "" && strings.Contains(screen.String(), test.never) {
				t.Errorf("%q is in:\n%s", test.never, &screen)
			}
		})
	}
}
