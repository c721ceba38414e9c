//go:build nightly

package trace

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

const pythonDecoder = `calls = 0

def decode_subscription(b):
    """Docs."""
    global calls
    v = int.from_bytes(b, "big")
    names = iter(["a"]); print("debug", end="")
    calls += 1
    if v == 1:
        v += b[v + 5]
    while v == 2:
        calls -= 1
    return v, [n for n in names][1:], None
`

const javaScriptDecoder = `let calls = 0

function decodeSubscription(b) {
  "use strict"
  let v = b.readInt16BE(0)
  process.stdout.write("debug")
  calls++
  if (v === 1)
    v += b.readInt8(v + 5)
  while (v === 2) {
    calls--
  }
  return { version: v, topics: [], userData: null }
}
module.exports = { decodeSubscription }
`

const javaDecoder = `class Decode {
    static int calls = 0;

    static Subscription decodeSubscription(byte[] b) {
        int v = b[1], unset;
        System.out.print(b instanceof byte[] ? "debug" : "");
        calls++;
        if (v == 1)
            v += b[v + 5];
        while (v == 2) {
            calls--;
        }
        return new Subscription(v, java.util.List.of(), null);
    }
}
`

// The recorders say the same about the same decoder; see goDecoder.
func TestOtherLanguages(t *testing.T) {
	for file, test := range map[string]struct {
		source string
		want   []string
	}{
		"decode.py": {pythonDecoder, []string{
			"3 b=[00 00]; 6 v=0; 7 names=<list_iterator> | ran; 8 calls=2; 9 false: v=0; 10 never; 11 false: v=0; " +
				"12 never; 13 last",
			"10 raises (began with b=[00 01] v=1)",
			"stopped",
		}},
		"decode.js": {javaScriptDecoder, []string{
			"3 b=[00 00]; 5 v=0; 6 ran; 7 calls=2; 8 false: v=0; 9 never; " +
				"10 false: v=0; 11 never; 13 last",
			"9 throws (began with v=1 b=[00 01])",
			"stopped",
		}},
		"Decode.java": {javaDecoder, []string{
			"4 b=[00 00]; 5 v=0; 6 b=[00 00]; 7 calls=2; 8 false: v=0; 9 never; 10 false: v=0; 11 never; " +
				"13 last",
			"9 throws (began with v=1 b=[00 01])",
			"stopped",
		}},
	} {
		t.Run(file, func(t *testing.T) {
			t.Parallel()
			if diff := cmp.Diff(test.want, listings(t, file, test.source)); diff != "" {
				t.Error(diff)
			}
		})
	}
}
