package mistake

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake/misread"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// A decoderDraft is a learner's decoder, which shares no code with the reference. A panic is a crash.
type decoderDraft func(b []byte) group.Subscription

func (d decoderDraft) program() gradertest.LeaderFunc {
	return func(req group.Request) (answer group.Answer) {
		defer func() {
			if cause := recover(); cause != nil {
				answer.Fault = &group.Fault{Kind: group.Exited, Quote: fmt.Sprint(cause)}
			}
		}()
		return group.Answer{Subscription: new(d(slices.Clip(req.Metadata)))}
	}
}

// unsigned returns the big-endian number in b.
func unsigned(b ...byte) (n int) {
	for _, digit := range b {
		n = n*256 + int(digit)
	}
	return n
}

// versionDraft, nameDraft, loopDraft and dataDraft return a decoder at one step of the exercise. Their
// argument is the code of that step.

func versionDraft(version func(b []byte) int) decoderDraft {
	return func(b []byte) group.Subscription { return group.Subscription{Version: int16(version(b))} }
}

func nameDraft(name func(b []byte) []byte) decoderDraft {
	return func(b []byte) group.Subscription {
		return group.Subscription{Version: int16(unsigned(b[:2]...)), Topics: []string{string(name(b))}}
	}
}

func loopDraft(start int, next func(at int, name string) int) decoderDraft {
	return func(b []byte) group.Subscription {
		s, at := group.Subscription{Version: int16(unsigned(b[:2]...))}, start
		_ = b[:unsigned(b[2:6]...)] // A false count must not fill the memory of the test.
		for range unsigned(b[2:6]...) {
			name := string(b[at+2:][:unsigned(b[at:at+2]...)])
			s.Topics, at = append(s.Topics, name), next(at, name)
		}
		return s
	}
}

func afterName(at int, name string) int { return at + 2 + len(name) }

func dataDraft(data func(b []byte, start, length int) []byte) decoderDraft {
	return func(b []byte) group.Subscription {
		s := loopDraft(6, afterName)(b)
		at := 6 + 2*len(s.Topics) + len(strings.Join(s.Topics, ""))
		if length := int(int32(unsigned(b[at : at+4]...))); length != -1 {
			s.UserData = data(b, at+4, length)
		}
		return s
	}
}

// withTopics returns a decoder that reads the topics correctly, and then changes them.
func withTopics(change func([]string) []string) decoderDraft {
	return func(b []byte) group.Subscription {
		s := loopDraft(6, afterName)(b)
		s.Topics = change(s.Topics)
		return s
	}
}

func TestMisreadFieldIsFound(t *testing.T) {
	const firstLength = "the length of the first name is in bytes 6 to 7, but "
	const firstName = "the first name is in bytes 8 to 10, but yours "

	for _, test := range []struct {
		decoder  decoderDraft
		id, says string
	}{
		{
			versionDraft(func(b []byte) int { return unsigned(b[1], b[0]) }),
			"little-endian-lengths", "the version is in bytes 0 to 1, but you read them from right to left",
		},
		{
			versionDraft(func(b []byte) int { return unsigned(b[1:3]...) }),
			"misread-field", "the version is in bytes 0 to 1, but yours comes from bytes 1 to 2",
		},
		{
			func(b []byte) group.Subscription { return group.Subscription{Topics: make([]string, b[4])} },
			"wrong-length-width", "the number of topics is in bytes 2 to 5, but yours comes from byte 4",
		},
		{
			nameDraft(func(b []byte) []byte { return b[4:][:unsigned(b[2:4]...)] }),
			"misread-field", firstLength + "yours comes from bytes 2 to 3",
		},
		{
			nameDraft(func(b []byte) []byte { return b[10:][:unsigned(b[6:10]...)] }),
			"wrong-length-width", firstLength + "yours comes from bytes 6 to 9",
		},
		{
			nameDraft(func(b []byte) []byte { return b[8:min(len(b), 8+unsigned(b[4:8]...))] }),
			"wrong-length-width", firstLength + "yours comes from bytes 4 to 7",
		},
		{
			nameDraft(func(b []byte) []byte { return b[8:][:b[7]] }),
			"wrong-length-width", firstLength + "yours comes from byte 7",
		},
		{
			withTopics(func(names []string) []string { return append(names, "") }),
			"misread-field", "the number of topics is in bytes 2 to 5, but you take one name more than it says",
		},
		{
			nameDraft(func(b []byte) []byte { return b[8:][:unsigned(b[2:6]...)] }),
			"misread-field", firstLength + "yours comes from bytes 2 to 5",
		},
		{
			func(b []byte) group.Subscription { // This count is taken for binary digits.
				count, _ := strconv.ParseInt(fmt.Sprint(unsigned(b[:4]...)), 2, 8)
				return group.Subscription{Version: int16(unsigned(b[:2]...)), Topics: make([]string, count)}
			},
			"misread-field",
			"the number of topics is in bytes 2 to 5, but in yours, byte 3 counts least, and not byte 5",
		},
		{loopDraft(4, afterName), "misread-field", firstLength + "yours comes from bytes 4 to 5"},
		{loopDraft(5, afterName), "misread-field", firstLength + "yours comes from bytes 5 to 6"},
		{loopDraft(2, afterName), "misread-field", firstLength + "you read a number that includes byte 3"},
		{
			nameDraft(func(b []byte) []byte { return b[9:][:unsigned(b[6:8]...)] }),
			"misread-field", firstName + "comes from bytes 9 to 11",
		},
		{
			nameDraft(func(b []byte) []byte { return b[8:][:unsigned(b[6:8]...)-1] }),
			"misread-field", firstName + "comes from bytes 8 to 9",
		},
		{
			nameDraft(func(b []byte) []byte { return b[8:unsigned(b[6:8]...)] }),
			"misread-field", firstName + "starts at position 8 and ends at position 3",
		},
		{nameDraft(func(b []byte) []byte { return b[8:9] }), "misread-field", firstName + "comes from byte 8"},
		{nameDraft(func(b []byte) []byte { return b[8:] }), "misread-field", firstName + "comes from bytes 8 to 16"},
		{
			loopDraft(6, func(at int, name string) int { return at + len(name) }),
			"misread-field", "the length of the second name is in bytes 11 to 12, but yours comes from bytes 9 to 10",
		},
		{
			loopDraft(6, func(_ int, name string) int { return 8 + len(name) }),
			"misread-field", "the length of the third name is in bytes 17 to 18, but yours comes from bytes 13 to 14",
		},
		{
			loopDraft(6, func(at int, name string) int { return at + 2 + len([]rune(name)) }),
			"length-in-characters",
			"the length of the second name is in bytes 13 to 14, but yours comes from bytes 12 to 13",
		},
		{
			dataDraft(func(b []byte, start, length int) []byte { return b[start-4:][:length] }),
			"misread-field", "the user data is in bytes 15 to 16, but yours comes from bytes 11 to 12",
		},
		{
			dataDraft(func(b []byte, start, length int) []byte { return b[start:][:length-1] }),
			"misread-field", "the user data is in bytes 15 to 16, but yours comes from byte 15",
		},
		{
			dataDraft(func(b []byte, start, _ int) []byte { return b[start:] }),
			"misread-field", "the user data is in bytes 22 to 25, but yours comes from bytes 22 to 29",
		},
	} {
		t.Run(test.says, func(t *testing.T) {
			program := test.decoder.program()
			findings := Diagnose(t.Context(), program, group.Decode, sample(t, program, group.Decode))
			if len(findings) == 0 || findings[0].Misreading == nil {
				t.Fatalf("named %q", ids(findings))
			}

			first := findings[0]
			if got := DescribeMisreading(first.Misreading); first.ID != test.id || got != test.says {
				t.Errorf("got %s: %s", first.ID, got)
			}
			if req := first.Case.Request; group.Same(program(req), correct(req)) || !first.Shows(first.Case) {
				t.Errorf("the case does not show the mistake: % x", req.Metadata)
			}
		})
	}
}

func TestOtherDecodersMisreadNothing(t *testing.T) {
	for name, decoder := range map[string]decoderDraft{
		"a constant":      versionDraft(func([]byte) int { return 1 }),
		"the version":     versionDraft(func(b []byte) int { return unsigned(b[:2]...) }),
		"a constant name": nameDraft(func([]byte) []byte { return []byte("x") }),
		"one topic":       nameDraft(func(b []byte) []byte { return b[8:][:unsigned(b[6:8]...)] }),
		"several topics":  loopDraft(6, afterName),
		"no checks":       dataDraft(func(b []byte, start, length int) []byte { return b[start:][:length] }),
		"data not copied": dataDraft(func(b []byte, _, length int) []byte { return make([]byte, len(b[:length])) }),
		"sorted":          withTopics(func(names []string) []string { slices.Sort(names); return names }),
		"reversed":        withTopics(func(names []string) []string { slices.Reverse(names); return names }),
		"joined":          withTopics(func(names []string) []string { return []string{strings.Join(names, "")} }),
		"letters":         withTopics(func(names []string) []string { return strings.Split(names[0], "") }),
	} {
		if m := misread.Find(t.Context(), decoder.program()); m != nil {
			t.Errorf("%s: %s", name, DescribeMisreading(m))
		}
	}
}

func TestDecoderThatAlwaysCrashesIsNotMeasured(t *testing.T) {
	crashes := 0
	decoder := versionDraft(func([]byte) int {
		crashes++
		panic("always")
	})
	if m := misread.Find(t.Context(), decoder.program()); m != nil || crashes > 3 {
		t.Errorf("got %+v after %d crashes", m, crashes)
	}
}

func TestDecoderThatCrashesOnAnyNameCostsFewProcesses(t *testing.T) {
	crashes := 0
	decoder := versionDraft(func(b []byte) int {
		if unsigned(b[2:6]...) > 0 {
			crashes++
			panic("a typing error in the loop")
		}
		return unsigned(b[:2]...)
	})
	if m := misread.Find(t.Context(), decoder.program()); m != nil || crashes > 5 {
		t.Errorf("got %+v after %d crashes", m, crashes)
	}
}

func TestNamesWithoutLettersAreNoText(t *testing.T) {
	decoder := nameDraft(func(b []byte) []byte {
		if letters(&group.Subscription{Topics: []string{string(b)}}) != "" {
			panic("a letter is taken for a length")
		}
		return nil
	})
	if got := diagnose(t, decoder.program(), group.Decode); slices.Contains(got, "metadata-as-text") {
		t.Errorf("named %q", got)
	}
}

func TestCrashOnNullIsUnsignedOnlyIfTheLengthIsHuge(t *testing.T) {
	for want, convert := range map[bool]func(int) int{
		true:  func(n int) int { return n },
		false: func(n int) int { return int(int32(n)) },
	} {
		decoder := decoderDraft(func(b []byte) group.Subscription {
			s := loopDraft(6, afterName)(b)
			rest := b[6+2*len(s.Topics)+len(strings.Join(s.Topics, "")):]
			s.UserData = rest[4 : 4+convert(unsigned(rest[:4]...))]
			return s
		})
		if got := diagnose(t, decoder.program(), group.Decode); slices.Contains(got, "unsigned-lengths") != want {
			t.Errorf("unsigned is %v, but named %q", want, got)
		}
	}
}

// refusingIf returns the decoder with a second bug: it refuses some valid bytes.
func (d decoderDraft) refusingIf(refuses func(b []byte) bool) gradertest.LeaderFunc {
	return func(req group.Request) group.Answer {
		if refuses(req.Metadata) {
			return group.Answer{Refusal: "too short"}
		}
		return d.program()(req)
	}
}

// Each of these decoders reads every position correctly, but looks wrong on zeros.
func TestRefusalConfirmsNothing(t *testing.T) {
	reversed := withTopics(func(names []string) []string { slices.Reverse(names); return names })
	sorted := withTopics(func(names []string) []string { slices.Sort(names); return names })
	largeBuffer := nameDraft(func(b []byte) []byte {
		return slices.Concat(b[8:][:unsigned(b[6:8]...)], make([]byte, 8))
	})

	never := func([]byte) bool { return false }
	endsInData := func(b []byte) bool { return len(b) < 1000 }
	hasData := func(b []byte) bool { return slices.Contains(b, 0x2a) }

	for name, program := range map[string]group.Leader{
		"reversed, with a strict check":    reversed.refusingIf(endsInData),
		"reversed, and refuses user data":  reversed.refusingIf(hasData),
		"sorted, with a strict check":      sorted.refusingIf(endsInData),
		"sorted, and refuses user data":    sorted.refusingIf(hasData),
		"a large buffer":                   largeBuffer.refusingIf(never),
		"a large buffer, and strict check": largeBuffer.refusingIf(endsInData),
	} {
		if m := misread.Find(t.Context(), program); m != nil {
			t.Errorf("%s: %s", name, DescribeMisreading(m))
		}
	}
}

// This decoder adds the first letter of a name to its position. Among zeros, it takes the second length
// from bytes 13 to 14, but in no real subscription.
func TestNumberThatMovesWithTheLettersIsNotLocated(t *testing.T) {
	decoder := loopDraft(6, func(at int, name string) int { return at + 4 + len(name) + int((name + "\x00")[0]) })
	if m := misread.Find(t.Context(), decoder.program()); m != nil {
		t.Error(DescribeMisreading(m))
	}
}

func TestSearchEndsAfterTwelveCrashes(t *testing.T) {
	crashes := 0
	decoder := withTopics(func(names []string) []string {
		if len(names) > 1 {
			crashes++
			panic("a typing error that needs two names")
		}
		return names
	})
	if m := misread.Find(t.Context(), decoder.program()); m != nil || crashes > 12 {
		t.Errorf("got %+v after %d crashes", m, crashes)
	}
}

// outOfTime is a program to which some requests cannot be sent.
type outOfTime struct {
	gradertest.LeaderFunc
	isUnsent func(group.Request) bool
}

func (p outOfTime) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	if p.isUnsent(req) {
		return group.Answer{}, errors.New("no time is left")
	}
	return p.LeaderFunc.Send(ctx, req)
}

func TestUnsentRequestAddsNoByteToANumber(t *testing.T) {
	threeBytes := nameDraft(func(b []byte) []byte { return b[10:][:unsigned(b[7:10]...)] })
	triesFourth := func(req group.Request) bool { return req.Metadata[6] == 1 }

	m := misread.Find(t.Context(), outOfTime{threeBytes.program(), triesFourth})
	if m == nil || m.Taken != (misread.Span{Start: 7, End: 10}) || !m.IsPartial {
		t.Errorf("got %+v", m)
	}
}

func TestWordsOfAMisreading(t *testing.T) {
	const value = "Your value for the length of the first name comes from "

	for want, name := range map[string]func(b []byte) []byte{
		value + "too few bytes":      func(b []byte) []byte { return b[8:][:unsigned(b[6:8]...)&0xff] },
		value + "too many bytes":     func(b []byte) []byte { return b[10:][:unsigned(b[6:10]...)] },
		"You take 1 byte too few.":   func(b []byte) []byte { return b[8:][:unsigned(b[6:8]...)-1] },
		"You take 2 bytes too many.": func(b []byte) []byte { return b[8:][:unsigned(b[6:8]...)+2] },
	} {
		program := nameDraft(name).program()
		f := Diagnose(t.Context(), program, group.Decode, sample(t, program, group.Decode))[0]
		if f.Title != want && f.Detail != want {
			t.Errorf("got %q and %q, want %q", f.Title, f.Detail, want)
		}
	}
}

func TestMisreadingExplainsNoOtherField(t *testing.T) {
	program := versionDraft(func(b []byte) int { return unsigned(b[1], b[0]) }).program()
	f := Diagnose(t.Context(), program, group.Decode, sample(t, program, group.Decode))[0]

	// Version 0 is the same in both directions, so only the topic is wrong.
	for version, want := range map[int16]bool{0: false, 1: true} {
		req := subscription(version, nil, "", "a")
		if got := f.Shows(counterexample.New(req, program(req))); got != want {
			t.Errorf("version %d: explained is %v", version, got)
		}
	}
}

func TestWhatAMisreadingCanAffect(t *testing.T) {
	version := &misread.Misreading{Field: misread.Version}
	length := &misread.Misreading{Field: misread.SecondName}
	data := &misread.Misreading{Field: misread.UserData, InContent: true}
	whole := subscription(0, someData, "", "log").Metadata

	for name, test := range map[string]struct {
		metadata []byte
		affects  []*misread.Misreading
	}{
		"no bytes":           {nil, nil},
		"a negative version": {subscription(-1, someData, "", "log").Metadata, []*misread.Misreading{version}},
		"half a name":        {whole[:9], []*misread.Misreading{version, length}},
		"null user data":     {subscription(0, nil, "", "log").Metadata, []*misread.Misreading{version, length}},
		"half the user data": {whole[:len(whole)-1], []*misread.Misreading{version, length, data}},
		"valid bytes":        {whole, []*misread.Misreading{version, length, data}},
	} {
		for _, m := range []*misread.Misreading{version, length, data} {
			if got := m.CanAffect(test.metadata); got != slices.Contains(test.affects, m) {
				t.Errorf("%s, field %d: got %v", name, m.Field, got)
			}
		}
	}
}
