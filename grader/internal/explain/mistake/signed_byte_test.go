package mistake

import (
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
)

// A combiner makes a number of its two or four bytes.
type combiner func(b []byte) int

func combining(next func(n int, b byte) int) combiner {
	return func(b []byte) int {
		n := int(int8(b[0]))
		for _, digit := range b[1:] {
			n = next(n, digit)
		}
		return n
	}
}

var masked = combining(func(n int, b byte) int { return n<<8 | int(b) })

// decoderWith returns a decoder that reads one field with a combiner, and the other numbers correctly.
func decoderWith(field string, combine combiner) gradertest.LeaderFunc {
	return func(req group.Request) group.Answer {
		rest, isValid := req.Metadata, true
		take := func(n int) []byte {
			if isValid = isValid && 0 <= n && n <= len(rest); !isValid {
				return make([]byte, 4)
			}
			taken := rest[:n]
			rest = rest[n:]
			return taken
		}
		number := func(name string, width int) int {
			if name == field {
				return combine(take(width))
			}
			return masked(take(width))
		}

		s := &group.Subscription{Version: int16(number("version", 2))}
		count := number("count", 4)
		for isValid && len(s.Topics) < count {
			s.Topics = append(s.Topics, string([]rune(string(take(number("name", 2))))))
		}
		if length := number("data", 4); length != -1 {
			s.UserData = take(length)
		}
		if !isValid || s.Version < 0 || count < 0 {
			return group.Answer{Refusal: "invalid"}
		}
		return group.Answer{Subscription: s}
	}
}

func TestSignedByte(t *testing.T) {
	sent := generate.Sample(group.Decode)
	for _, size := range generate.Sizes {
		if slices.Contains(size.Ops, group.Decode) {
			sent = append(sent, size.Around(group.Decode, []int{128, 256})...)
		}
	}
	named := func(field string, combine combiner) []string {
		program := decoderWith(field, combine)
		return ids(Diagnose(t.Context(), program, group.Decode, casesOf(t, program, sent)))
	}

	signed := combining(func(n int, b byte) int { return n<<8 | int(int8(b)) })
	added := combining(func(n int, b byte) int { return n*256 + int(int8(b)) })
	lookalikes := map[string]combiner{
		"drops the high bit": combining(func(n int, b byte) int { return n<<8 | int(b&0x7f) }),
		"shifts by 7":        combining(func(n int, b byte) int { return n<<7 | int(b) }),
		"last byte only":     func(b []byte) int { return int(int8(b[len(b)-1])) },
		"has a limit": func(b []byte) int {
			if n := masked(b); n < 128 {
				return n
			}
			return -2
		},
	}

	for _, field := range []string{"version", "count", "name", "data"} {
		if got := named(field, masked); got != nil {
			t.Errorf("%s, correct: named %q", field, got)
		}
		if got := named(field, signed); !slices.Equal(got, []string{"signed-byte"}) {
			t.Errorf("%s, with |: named %q", field, got)
		}
		if got := named(field, added); !slices.Contains(got, "signed-byte") {
			t.Errorf("%s, with +: named %q", field, got)
		}
		for name, combine := range lookalikes {
			if got := named(field, combine); slices.Contains(got, "signed-byte") {
				t.Errorf("%s, %s: named %q", field, name, got)
			}
		}
	}
}
