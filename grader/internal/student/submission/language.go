package submission

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// Language is the programming language of a submission.
type Language int

// These are the languages. A submission with a file called run is Other, whatever it is written in.
const (
	Go Language = iota
	Python
	JavaScript
	Java
	Other
)

// function is a function that the student writes.
type function struct{ name, file string }

var languages = [...]struct {
	name     string
	mainFile string

	// extensions are the extensions of the files that a program needs.
	extensions []string

	// definition is a regular expression for a line that defines the function %[1]s. Go has none,
	// because Go source is tokenised instead.
	definition string

	functions map[group.Op]function

	// replayFile is the starter's file that reruns the last failing case. It is not part of the
	// graded program.
	replayFile string

	// refusal tells the student how a function of the starter must reject invalid bytes.
	refusal string

	// loadsByName is set if the starter's main file loads the other files by their names.
	loadsByName bool
}{
	Go: {
		name:       "Go",
		mainFile:   "main.go",
		replayFile: "replay_test.go",
		refusal:    `return an error; a panic or an exit is a crash`,
		extensions: []string{".go"},
		functions: map[group.Op]function{
			group.Decode:      {name: "DecodeSubscription", file: "decode.go"},
			group.Assign:      {name: "AssignRange", file: "assign.go"},
			group.RoundRobin:  {name: "AssignRoundRobin", file: "strategies.go"},
			group.Sticky:      {name: "AssignSticky", file: "strategies.go"},
			group.Cooperative: {name: "AssignCooperative", file: "strategies.go"},
		},
	},
	Python: {
		name:       "Python",
		mainFile:   "main.py",
		replayFile: "replay.py",
		refusal:    `raise ValueError; any other exception is a crash`,
		extensions: []string{".py"},
		definition: `\bdef\s+%[1]s\s*\(`,
		functions: map[group.Op]function{
			group.Decode:      {name: "decode_subscription", file: "decode.py"},
			group.Assign:      {name: "assign_range", file: "assign.py"},
			group.RoundRobin:  {name: "assign_round_robin", file: "strategies.py"},
			group.Sticky:      {name: "assign_sticky", file: "strategies.py"},
			group.Cooperative: {name: "assign_cooperative", file: "strategies.py"},
		},
		loadsByName: true,
	},
	JavaScript: {
		name:       "JavaScript",
		mainFile:   "main.js",
		replayFile: "replay.js",
		refusal:    `throw new Error("..."); a RangeError or a TypeError is a crash`,
		extensions: []string{".js", ".mjs", ".cjs", ".json"},
		definition: `\bfunction\s+%[1]s\s*\(|\b%[1]s\s*[=:]\s*(?:async\b|function|\(|\w+\s*=>)|` +
			`(?:^|[{,])\s*%[1]s\(.*\)\s*\{`,
		functions: map[group.Op]function{
			group.Decode:      {name: "decodeSubscription", file: "decode.js"},
			group.Assign:      {name: "assignRange", file: "assign.js"},
			group.RoundRobin:  {name: "assignRoundRobin", file: "strategies.js"},
			group.Sticky:      {name: "assignSticky", file: "strategies.js"},
			group.Cooperative: {name: "assignCooperative", file: "strategies.js"},
		},
		loadsByName: true,
	},
	Java: {
		name:       "Java",
		mainFile:   "Main.java",
		replayFile: "Replay.java",
		refusal:    `throw a Refusal; any other exception is a crash`,
		extensions: []string{".java"},
		definition: `\b(?:static|public) .*\s%[1]s\s*\(|^\s*%[1]s\(.*\)\s*\{`,
		functions: map[group.Op]function{
			group.Decode:      {name: "decodeSubscription", file: "Decode.java"},
			group.Assign:      {name: "assignRange", file: "Assign.java"},
			group.RoundRobin:  {name: "assignRoundRobin", file: "Strategies.java"},
			group.Sticky:      {name: "assignSticky", file: "Strategies.java"},
			group.Cooperative: {name: "assignCooperative", file: "Strategies.java"},
		},
	},
	Other: {name: "another language", mainFile: "run"},
}

// ParseLanguage returns the language with this name, ignoring case. It accepts only the languages
// that have a starter.
func ParseLanguage(name string) (Language, error) {
	var names []string
	for l := range Other {
		if strings.EqualFold(name, l.String()) {
			return l, nil
		}
		names = append(names, strings.ToLower(l.String()))
	}
	return 0, fmt.Errorf("the language must be one of %s", strings.Join(names, ", "))
}

func (l Language) String() string { return languages[l].name }

// MainFile returns the name of the file with which a program starts.
func (l Language) MainFile() string { return languages[l].mainFile }

// ReplayFile returns the name of the starter's file that runs the last failing case, or "".
func (l Language) ReplayFile() string { return languages[l].replayFile }

// Function returns the name of the starter function that answers op, and the name of its file. Both
// are "" for Other, and for group.Lead, which needs two functions.
func (l Language) Function(op group.Op) (name, file string) {
	f := languages[l].functions[op]
	return f.name, f.file
}

// CallsFunction reports whether code has the name of a function of the exercise, followed by a bracket.
func (l Language) CallsFunction(code []byte) bool {
	for _, f := range languages[l].functions {
		if bytes.Contains(code, []byte(f.name+"(")) {
			return true
		}
	}
	return false
}

func (l Language) hasExtension(name string) bool {
	return slices.Contains(languages[l].extensions, path.Ext(name))
}

// needs reports whether a program may need the file at this path in its folder.
func (l Language) needs(name string) bool {
	base := path.Base(name)
	switch {
	case name == recordFile:
		return false
	case l == Other, l == Go && name == "go.mod":
		return true
	case name == l.ReplayFile():
		return false
	case l == Go && (strings.HasPrefix(base, "_") || strings.HasSuffix(base, "_test.go")):
		return false // The go command ignores these files too.
	}
	return l.hasExtension(base) && !isHidden(base)
}
