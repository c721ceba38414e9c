package submission

import (
	"encoding/json"

	"muster/grader/internal/text"
)

// homeRunFile is the file in which a ZipFile has its HomeRun, beside the program's files. It is hidden,
// so that nobody takes it for a part of the program.
const homeRunFile = ".submit.json"

// A HomeRun is what submit has seen on the student's machine. The student can write anything into it.
type HomeRun struct {
	Muster  string     `json:"muster"`  // Muster is the version of the grader.
	Course  string     `json:"course"`  // Course is the checksum of the public rules.
	Runtime string     `json:"runtime"` // Runtime is a text such as "Python 3.12.1", or "" for a run script.
	Passed  []RuleName `json:"passed"`  // Passed lists the public rules that have passed.
}

// A RuleName identifies a rule of a course.
type RuleName struct {
	Level string `json:"level"` // Level is the id of the rule's level.
	Name  string `json:"name"`
}

// readHomeRun returns the HomeRun in f, with texts that are safe to print. It returns nil if there is none
// that can be read, since a program is graded without one too.
func (r *reader) readHomeRun(f *folder) *HomeRun {
	const maxColumns = 40

	if !f.hasFile(homeRunFile) || f.files[homeRunFile].size > maxSource {
		return nil
	}
	var home HomeRun
	content, err := r.read(f, homeRunFile)
	if err != nil || json.Unmarshal(content, &home) != nil || home.Course == "" {
		return nil
	}

	for _, field := range []*string{&home.Muster, &home.Course, &home.Runtime} {
		*field = text.Truncate(text.EscapeLine(*field), maxColumns)
	}
	return &home
}
