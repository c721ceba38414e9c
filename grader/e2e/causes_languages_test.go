//go:build nightly

package e2e

import (
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/student/submission"
)

const plainAssignor = `def wants(member, name):
    for topic in member.topics:
        if topic == name:
            return True
    return False

def assign_range(topics, members):
    result = {member.id: {} for member in members}
    for topic in topics:
        ids = []
        for member in members:
            if not wants(member, topic.name):
                continue
            ids.append(member.id)
        if not ids:
            continue
        share, extra = divmod(topic.partitions, len(ids))
        start = 0
        for i, member_id in enumerate(sorted(ids)):
            count = share + (1 if i < extra else 0)
            owned = []
            for partition in range(start, start + count):
                owned.append(partition)
            result[member_id][topic.name] = owned
            start += count
    return result
`

const plainDecoder = `def decode_subscription(metadata):
    pos = 0
    def take(n):
        nonlocal pos
        if n < 0 or pos + n > len(metadata):
            raise ValueError("bad length")
        pos += n
        return metadata[pos - n:pos]
    def number(width):
        return int.from_bytes(take(width), "big", signed=True)
    version, count = number(2), number(4)
    if version < 0 or count < 0:
        raise ValueError("negative number")
    names = []
    for _ in range(count):
        names.append(take(number(2)).decode())
    size = number(4)
    user_data = None
    if size != -1:
        user_data = take(size)
    return version, names, user_data
`

// Each slip gives the answers of a mistake, but not by its most obvious cause. In the golden files, the
// advice must be true of the slip, and the code above it must show the slip.
func TestSlipsWithManyCauses(t *testing.T) {
	t.Parallel()
	needCompiler(t, "python3")

	for name, slip := range map[string]struct{ old, new, mistake string }{
		"break-at-other-member": {"continue\n            ids", "break\n            ids", "leader-topics-only"},
		"subscribers-replaced":  {"ids.append(member.id)", "ids = [member.id]", "one-takes-all"},
		"return-inside-loop":    {"    return False", "        return False", "one-topic-per-member"},
		"extra-for-all":         {"i < extra", "0 < extra", "ceil-chunks"},
		"partitions-replaced":   {"owned.append(partition)", "owned = [partition]", "one-partition-each"},
		"names-replaced":        {"names.append(", "names = []; names.append(", "last-topic-only"},
		"read-backwards":        {"sorted(ids)", "reversed(sorted(ids))", "descending-order"},
		"stored-by-arrival":     {"result[member_id]", "result[ids[i]]", "arrival-order"},
		"stored-elsewhere":      {"user_data = take", "userdata = take", "user-data-ignored"},
		"too-strict-bounds":     {"take(size)", "take(size); take(pos - len(metadata))", "trailing-bytes-refused"},
		"null-is-taken":         {"size != -1", "size != 1", "null-user-data-refused"},
		"extra-to-the-others":   {"i < extra", "0 < extra <= i", ""},
		"shared-list":           {"owned = []", "owned = owned if i else []", "everybody-gets-everything"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := gradertest.Tree{}
			for name, content := range submission.Python.Starter() {
				files[name] = string(content)
			}
			files["assign.py"] = strings.Replace(plainAssignor, slip.old, slip.new, 1)
			files["decode.py"] = strings.Replace(plainDecoder, slip.old, slip.new, 1)

			how := settings()
			how.Tracing = explain.TraceIfNeeded
			r := gradeWith(t, files.Write(t, t.TempDir()), must(shipped()), how)
			if len(r.Problems) == 0 || r.Problems[0].ID != slip.mistake {
				t.Fatalf("want %q first, but the names are %q", slip.mistake, namedIn(r))
			}
			if slip.mistake != "" && r.Problems[0].Symptom {
				t.Error("the mistake has become a symptom")
			}

			shown := screenOf(t, r)
			checkContains(t, shown, "Your code, and after »")
			checkCrowdedVerdictFits(t, *r)
			goldie.New(t, goldie.WithFixtureDir("testdata/screens/causes")).Assert(t, name, []byte(shown))
		})
	}
}
