//go:build nightly

package quiz

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestFactsInPython(t *testing.T) {
	checkFacts(t, "assign.py", `def key(m):
    text = m.id
    return text

def share(n, m):
    q, r = divmod(n, m)  # FACTS 2; q 2 1; r 1 1
    return q + r  # FACTS 2

def assign_range(topics, members):
    members = sorted(members, key=key)  # FACTS 1
    total, seen = 0, {}  # FACTS 1; total 0
    for t in topics:
        ids = [m.id for m in members if t.name in m.topics]
        first = ids[0]  # FACTS 2; first "c2" "c5"
        size = share(t.partitions, len(ids))  # FACTS 2; size 3 2
        if size > 2: total += 1
        try:
            seen[len(ids) > 0] += 1
        except KeyError:
            seen[True] = (
                1)
    for name in {t.name for t in topics}:
        total += len([m for m in members if name in m.topics])
        which = name  # FACTS 2
        twice = total * 2  # FACTS 2
    total = total + size  # FACTS 1; total 8
    return {}  # FACTS 1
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
  let next = 0; // FACTS 1; next 0
  sorted.forEach((m, i) => {
    const size = m.topics.length + i; // FACTS 3; size 1 3 4
    if (size > 1) next++;
    if (size > 3)
      next += size; // FACTS 1; next 6
  });
  for (let p = 0; p < 3; p++) next++;
  const [q, r] = [next * 2, next % 4]; // FACTS 1; q 18; r 1
  return {}; // FACTS 1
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
        int q = n / m; // FACTS 2; q 2 1
        return q + n % m; // FACTS 2
    }

    static Map<String, Map<String, List<Integer>>> assignRange(List<Topic> topics, List<Member> members) {
        var tree = new TreeSet<String>((a, b) -> order(a, b));
        var hashed = new HashSet<String>(); // FACTS 1
        var keys = new TreeSet<Key>(); // FACTS 1
        for (Member m : members) {
            keys.add(new Key(m.id())); // FACTS 3
            tree.add(m.id()); // FACTS 3
            hashed.add(m.id()); // FACTS 3
        }
        for (String id : tree) {
            String inOrder = id; // FACTS 3; inOrder "c2" "c5" "c9"
        }
        for (String id : hashed) {
            String byHash = id; // FACTS 3
        }
        int total;
        total = 0; // FACTS 1; total 0
        for (Topic t : topics)
            total += share(t.partitions(), 3); // FACTS 2; total 3 4
        return new HashMap<>(); // FACTS 1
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

func TestReasons(t *testing.T) {
	const head, end = "def assign_range(topics, members):\n", "    b = a * 7\n    c = b + a\n    return {}\n"
	const outOfSight = "something that a sheet cannot show"

	const cached = "from functools import cache\n@cache\ndef f(name):\n    return 5\n"

	for _, test := range [][2]string{
		{head + "    a = 3 + len(members)\n" + end, ""},
		{head + "    a = members[7]\n" + end, "crashes or does not end"},
		{head + "    return {m.id: {} for m in members}\n", "has no two simple statements"},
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
