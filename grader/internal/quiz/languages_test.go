//go:build nightly

package quiz

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
)

func TestFactsInPython(t *testing.T) {
	checkFacts(t, "assign.py", `def key(m):
    text = m.id
    return text

def share(n, m):
    q, r = divmod(n, m)  # FACTS q 2 1; r 1 1
    return q + r

def assign_range(topics, members):
    members = sorted(members, key=key)
    total, seen = 0, {}  # FACTS total 0
    for t in topics:
        ids = [m.id for m in members if t.name in m.topics]
        first = ids[0]
        size = share(t.partitions, len(ids))  # FACTS size 3 2
        if size > 2: total += 1
        try:
            seen[len(ids) > 0] += 1
        except KeyError:
            seen[True] = (
                1)
    for name in {t.name for t in topics}:
        total += len([m for m in members if name in m.topics])
        which = name
        twice = total * 2
    total = total + size  # FACTS total 8
    return {}
`)
}

func TestFactsInJavaScript(t *testing.T) {
	checkFacts(t, "assign.js", `function order(a, b) {
  const less = a.id < b.id ? 7 : 8;
  return less === 7 ? -1 : 1;
}

function assignRange(topics, members) {
  members.sort((a, b) => order(a, b));
  const sorted = [...members].sort((a, b) => {
    const n = a.id.length;
    return a.id < b.id ? -n : n;
  });
  /* let next = 1;
  // */
  let next = 0; // FACTS next 0
  sorted.forEach((m, i) => {
    const size = m.topics.length + i; // FACTS size 1 3 4
    if (size > 1) next++;
    if (size > 3)
      next += size; // FACTS next 6
  });
  for (let p = 0; p < 3; p++) next++;
  const [q, r] = [next * 2, next % 4]; // FACTS q 18; r 1
  const a = q + topics[0].partitions; // FACTS a 25
  const b = a * 2; // FACTS b 50
  return {};
}
module.exports = { assignRange };
`)
}

// A call of a function on one line does not end the callback around it, and a comparator stays out of sight.
func TestFactsBesideArrowFunctions(t *testing.T) {
	checkFacts(t, "assign.js", `function weight(t) {
  const w = t.partitions * 2;
  return w;
}

function assignRange(topics, members) {
  const half = (t) => Math.floor(t.partitions / 2);
  const bySize = (a, b) => weight(a) - weight(b);
  topics.toSorted(bySize);
  topics.forEach((t) => {
    const n = half(t); // FACTS n 3 1
    const rest = t.partitions - n; // FACTS rest 4 2
  });
  return {};
}
module.exports = { assignRange };
`)
}

func TestFactsInJava(t *testing.T) {
	checkFacts(t, "Assign.java", `import java.util.*;

class Assign {
    static int order(String a, String b) {
        int n = a.length();
        return a.compareTo(b) * n;
    }

    record Key(String id) implements Comparable<Key> {
        public int compareTo(Key other) {
            int n = id.length();
            return id.compareTo(other.id) * n;
        }
    }

    static int share(int n, int m) {
        int q = n / m; // FACTS q 2 1
        return q + n % m;
    }

    static Map<String, Map<String, List<Integer>>> assignRange(List<Topic> topics, List<Member> members) {
        var tree = new TreeSet<String>((a, b) -> order(a, b));
        var hashed = new HashSet<String>();
        var keys = new TreeSet<Key>();
        for (Member m : members) {
            keys.add(new Key(m.id()));
            tree.add(m.id());
            hashed.add(m.id());
        }
        for (String id : tree) {
            String inOrder = id;
        }
        for (String id : hashed) {
            String byHash = id;
        }
        int total;
        total = 0; // FACTS total 0
        for (Topic t : topics)
            total += share(t.partitions(), 3); // FACTS total 3 4
        return new HashMap<>();
    }
}
`)
}

func TestExcerptHasTheClasses(t *testing.T) {
	e := findingFor(t, "assign.py", `class Dealer:
    """A docstring."""
    unmentioned: int
    next = 0

    def unused(self):
        pass

    def deal(self, n):
        # This comment is left out.
        self.next += n * 3
        return self.next

def assign_range(topics, members):
    last = Dealer().deal(topics[0].partitions) + 1
    return {}
`).Excerpt
	if e == nil {
		t.Fatal("there are no questions")
	}

	want := []Row{
		{Number: 1, Text: "class Dealer:"},
		{Number: 3, Text: "    unmentioned: int"},
		{Number: 4, Text: "    next = 0"},
		{Number: 9, Text: "    def deal(self, n):"},
		{Number: 11, Text: "        self.next += n * 3"},
		{Number: 12, Text: "        return self.next"},
		{Number: 14, Text: "def assign_range(topics, members):"},
		{Number: 15, Text: "    last = Dealer().deal(topics[0].partitions) + 1"},
		{Number: 16, Text: "    return {}"},
	}
	if diff := cmp.Diff(want, e.Rows()); diff != "" || e.Entry.Line != 14 {
		t.Errorf("the entry is %v, and the rows differ:\n%s", e.Entry, diff)
	}
}

// Each line with the comment NEEDED is on the sheet, and none with UNUSED.
func TestSheetHasWhatItsAnswersNeed(t *testing.T) {
	const python = "def assign_range(topics, members):\n    a = %s\n    b = a * 7\n    return {}\n"
	const javaScript = "export function assignRange(topics, members) {\n  const a = %s;\n  const b = a * 7;\n" +
		"  return {};\n}\n"

	for _, test := range []struct{ file, head, function, value string }{
		{"assign.py", "from math import ceil as up  # NEEDED\nimport os as system  # UNUSED\n", python, "up(%s / 2)"},
		{"assign.py", "from math import (  # NEEDED\n    floor as up,  # NEEDED\n)  # NEEDED\n", python, "up(%s / 2)"},
		{"assign.py", "import math as m  # NEEDED\nup = m.floor  # NEEDED\n", python, "up(%s / 2)"},
		{"assign.py", "A = 2  # NEEDED\nB = A\nC = B\nD = C\nE = D\nF = 9  # UNUSED\n", python, "%s + E"},
		{
			"assign.py", "from dataclasses import dataclass\nN = 3  # NEEDED\n@dataclass(order=True)  # NEEDED\n" +
				"class Box:\n    size: int = N\n", python, "%s + Box().size",
		},
		{
			"assign.py", "from dataclasses import dataclass\n@dataclass(  # NEEDED\n    order=True,  # NEEDED\n)\n" +
				"class Box:\n    size: int = 3\n", python, "%s + Box().size",
		},
		{"assign.py", "D = {'n': 1}\nD.update(n=4)  # NEEDED\n", python, "%s + D['n']"},
		{"assign.js", "const { floor: up } = Math; // NEEDED\n", javaScript, "up(%s / 2)"},
		{"assign.js", "import { basename as f } from 'node:path'; // NEEDED\n", javaScript, "%s + f('a/bc').length"},
	} {
		value := fmt.Sprintf(test.value, "topics[0].partitions")
		code := test.head + fmt.Sprintf(test.function, value)
		checkShownLines(t, gradertest.Tree{test.file: code})
	}

	const call = "function assignRange(topics, members) {\n  const a = f(topics[0].partitions);\n  const b = a * 7;\n" +
		"  return {};\n}\nmodule.exports = { assignRange }; // UNUSED\n"
	for imports, exports := range map[string]string{
		"const { half: f } = require('./util'); // NEEDED": "module.exports = { half }; // UNUSED",
		"const { f } = require('./util'); // UNUSED":       "module.exports = { f: half }; // NEEDED",
		"const { f } = require('./util.js');":              "exports.f = half; // NEEDED",
		"const f = require('./util'); // NEEDED":           "module.exports = half;",
	} {
		util := "function half(n) {\n  return n >> 1;\n}\n" + exports + "\n"
		checkShownLines(t, gradertest.Tree{"assign.js": imports + "\n" + call, "util.js": util})
	}
}

func TestReasons(t *testing.T) {
	const head, end = "def assign_range(topics, members):\n", "    b = a * 7\n    c = b + a\n    return {}\n"
	const outOfSight = "something that a sheet cannot show"

	const cached = "from functools import cache\n@cache\ndef f(name):\n    return 5\n"

	for _, test := range [][2]string{
		{head + "    a = 3 + topics[0].partitions\n" + end, ""},
		{head + "    a = 3 + len(members)\n" + end, "but not guess"},
		{"if True:\n    from math import ceil as up\n" + head + "    a = up(2)\n" + end, outOfSight},
		{head + "    a = members[7]\n" + end, "crashes or does not end"},
		{head + "    return {m.id: {} for m in members}\n", "has no two simple assignments"},
		{head + strings.Repeat("    a = 3 + len(members)\n", maxRows) + end, "does not fit"},
		{head + "    for a in range(300):\n        a += 1\n" + end, "runs too many lines"},
		{head + "    left = {3, 8, 16}\n    a = left.pop()\n" + end, outOfSight},
		{"seen = []\n" + head + "    a = len(seen) + 4\n" + end + "assign_range([], [])\n", outOfSight},
		{head + "    ps = [9, 3, 16]\n    a = list(set(ps) - {1})[0]\n" + end, outOfSight},
		{"try:\n    N = 4\nexcept OSError:\n    N = 5\n" + head + "    a = N + 1\n" + end, outOfSight},
		{"def f(topics, members, a=4):\n" + end + "assign_range = f\n", outOfSight},
		{head + "    a = len(list({'first', 'last'})[0])\n" + end, outOfSight},
		{head + "    a = len('''abcd''') + len(topics)\n" + end, outOfSight},
		{cached + head + "    a = f(topics[0].name)\n" + end, outOfSight},
	} {
		code, want := test[0], test[1]
		if got := findingFor(t, "assign.py", code).Reason; !strings.Contains(got, want) || (got == "") != (want == "") {
			t.Errorf("the reason is %q, want %q for\n%s", got, want, code)
		}
	}
}
