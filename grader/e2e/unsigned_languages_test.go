//go:build nightly && unix

package e2e

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
)

// Each program is the solution with other code for the user data.
func TestAllocatingForNullUserData(t *testing.T) {
	const unsigned = "unsigned-lengths"

	// The code replaces the solution's last step, which becomes unreachable.
	lastSteps := map[string]struct{ file, start string }{
		"go":         {"decode.go", `if length := in.int32("user data")`},
		"python":     {"decode.py", "length = number(4)"},
		"javascript": {"decode.js", "const length ="},
	}
	const (
		goMake     = `data := make([]byte, uint32(in.int32(""))); n := copy(data, in.left); `
		goReturn   = "; return s, in.err; "
		jsLength   = "const n = take(4).readUInt32BE(); "
		jsReturn   = "; metadata.copy(userData, 0, position); return { version, topics, userData }; "
		goSeesNull = `len(in.left) > 0 && in.left[0] == 0xff`
	)

	for name, c := range map[string]struct{ code, globals, want string }{
		"go returns all":  {code: goMake + "s.UserData, _ = data, n" + goReturn, want: unsigned},
		"go returns rest": {code: goMake + "s.UserData = data[:n]" + goReturn, want: unsigned},
		"go returns null": {code: goMake + "if n == len(data) { s.UserData = data }" + goReturn, want: unsigned},
		"go refuses": {
			code: goMake + `if s.UserData = data; n < len(data) { in.fail("EOF") }` + goReturn, want: unsigned,
		},
		"python bytearray": {
			code: "b = bytearray(number(4) % 2**32); stream.readinto(b); return version, topics, b; ", want: unsigned,
		},
		"javascript zeros":  {code: jsLength + "const userData = Buffer.alloc(n)" + jsReturn, want: unsigned},
		"javascript unsafe": {code: jsLength + "const userData = Buffer.allocUnsafe(n)" + jsReturn, want: unsigned},

		"go never stops": {code: "for " + goSeesNull + ` { s.Topics = append(s.Topics, "") }; `, want: mistake.Crash},
		"go keeps a size": {
			code:    "kept = make([]byte, size); if " + goSeesNull + " { size = 1 << 36 }; ",
			globals: "var kept, size = []byte{}, 0", want: mistake.OldValues,
		},
	} {
		t.Run(name, func(t *testing.T) {
			language := strings.Fields(name)[0]
			files, step := solutionIn(t, language), lastSteps[language]
			checkContains(t, files[step.file], step.start)
			files[step.file] = strings.Replace(files[step.file], step.start, c.code+step.start, 1) + c.globals
			dir := files.Write(t, t.TempDir())

			for _, how := range []grading.Settings{settings(), final()} {
				r := gradeWith(t, dir, must(shipped()), how)
				if len(r.Problems) == 0 || r.Problems[0].ID != c.want {
					t.Errorf("mode %v: named %q, want %s first. %s", how.Mode, namedIn(r), c.want, r.Next)
				}
				if c.want == unsigned && slices.Contains(namedIn(r), mistake.OldValues) {
					t.Errorf("mode %v: named %q, but the program keeps nothing", how.Mode, namedIn(r))
				}
			}
		})
	}
}

func TestSignedByteInJava(t *testing.T) {
	t.Parallel()
	const two, four = "in.get() << 8 | in.get()", "in.get() << 24 | in.get() << 16 | in.get() << 8 | in.get()"

	for name, edit := range map[string]struct{ old, new string }{
		"name":  {"take(in, in.getShort())", "take(in, " + two + ")"},
		"count": {"count = in.getInt()", "count = " + four},
		"data":  {"length = in.getInt()", "length = " + four},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			files := solutionIn(t, "java")
			checkContains(t, files["Decode.java"], edit.old)
			files["Decode.java"] = strings.Replace(files["Decode.java"], edit.old, edit.new, 1)

			r := grade(t, files.Write(t, t.TempDir()))
			if got := namedIn(r); len(r.Problems) != 1 || !slices.Equal(got, []string{"signed-byte"}) {
				t.Errorf("named %q among %d problems", got, len(r.Problems))
			}
			checkCrowdedVerdictFits(t, *asStarter(r))
		})
	}
}

// The request has 13 bytes, and the main file keeps 256 more.
func TestSizeOfAShortenedAnswer(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ language, file, old, new, want string }{
		{"go", "decode.go", "Version: in", "UserData: make([]byte, 5000), Version: in", "(at least 269 bytes)"},
		{"javascript", "decode.js", "? null", "? Buffer.alloc(5000)", "(at least 269 bytes)"},
		{"javascript", "decode.js", "? null", "? Buffer.alloc(100)", "(100 bytes)"},
		{"python", "decode.py", "None if", "bytes(500) if", "(500 bytes)"},
	} {
		t.Run(c.language+c.want, func(t *testing.T) {
			t.Parallel()
			files := solutionIn(t, c.language)
			checkContains(t, files[c.file], c.old)
			files[c.file] = strings.Replace(files[c.file], c.old, c.new, 1)

			checkContains(t, grade(t, files.Write(t, t.TempDir())).Problems[0].Case.Got, c.want)
		})
	}
}
