package line

import (
	"context"
	"testing"

	"muster/grader/internal/student"
)

// TestFind checks that the line of a slip is found, or the next one if a line is
// missing.
func TestFind(t *testing.T) {
	for _, s := range []slip{
		{"solution", "int32(i) < remainder", "int32(i) <= remainder &&\n				i >= 0"},
		{"solution", "count := quotient\n", "count := quotient\n			for i >= 0 { // endless\n			}\n"},
		{"terse", "l >= 0", "l > 0"},
		{"solution", "if in.err != nil {", "if in.err == nil {"},
		{"one main", "sort.Strings(wer)", "sort.Strings(nil)"},             // it has global variables
		{"positions", "		if len(ids) == 0 {\n			continue\n		}\n", ""},      // it panics
		{"solution", "p < start+count; p++", "p < start+count; p = start"}, // it never ends
	} {
		dir, file, line := s.write(t)
		got, err := Find(context.Background(), dir, student.DefaultLimits(), evidenceOf(t, dir))
		if err != nil || got == nil || got.File != file || got.Line < line || got.Line > line+1 {
			t.Errorf("%s, %q: got %+v, %v, want line %d of %s", s.style, s.new, got, err, line, file)
		}
	}
}

// TestNoPlace checks programs for which no place can be found.
func TestNoPlace(t *testing.T) {
	for _, s := range []slip{
		{"terse", "l >= 0", "l >= 0 "},     // it is right
		{"workers", "i >= n%m", "i > n%m"}, // it answers while it reads the next requests
	} {
		dir, _, _ := s.write(t)
		got, err := Find(context.Background(), dir, student.DefaultLimits(), evidenceOf(t, dir))
		if err != nil || got != nil {
			t.Errorf("%s: got %+v, %v, want no place", s.style, got, err)
		}
	}
}
