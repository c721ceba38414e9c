//go:build nightly

package student

import (
	"testing"
	"time"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// Node's resident memory includes its own executable, which the sandbox does not count. So no poll stops this
// decoder, and only its peak is above the limit.
const fillsToTheLimit = `
const kept = [];
exports.decodeSubscription = () => {
  while (process.memoryUsage.rss() < 2056 * 2 ** 20) kept.push(Buffer.alloc(4 * 2 ** 20, 1));
  throw new Error("invalid");
};
`

func TestPeakCountsOnlyForAHugeLength(t *testing.T) {
	limits := testLimits(time.Minute)
	program, err := Build(t.Context(), gradertest.Tree{"decode.js": fillsToTheLimit}.Write(t, t.TempDir()), limits)
	if err != nil {
		t.Fatal(err)
	}
	defer program.Close()

	send := func(length string) group.Answer {
		req := group.Request{Op: group.Decode, Metadata: []byte("\x00\x00\x00\x00\x00\x00" + length)}
		return sendAll(t, program, limits, []group.Request{req})[0]
	}
	if got := send("\x00\x00\x00\x01"); got.Refusal != "invalid" {
		t.Errorf("a small false length: %s", describeFault(got))
	}

	got := send("\x7f\xff\xff\xff")
	checkFault(t, got, group.Exited,
		"your program ran out of memory before it answered. The limit is 2048 MiB of memory.")
	if !got.ExceedsLimit() || !got.HasCause(group.OutOfMemory) {
		t.Errorf("a huge false length: %+v", got.Fault)
	}
}
