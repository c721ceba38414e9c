package submission

import (
	"encoding/json"

	"muster/grader/internal/text"
)

// recordFile is the file in which a ZipFile has its SubmitRecord, beside the program's files. It is hidden,
// so that nobody takes it for a part of the program.
const recordFile = ".submit.json"

// A SubmitRecord is what submit has seen on the student's machine. The student can write anything into it.
type SubmitRecord struct {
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

// readRecord returns the SubmitRecord in f, with texts that are safe to print. It returns nil if there is none
// that can be read, since a program is graded without one too.
func (r *reader) readRecord(f *folder) *SubmitRecord {
	const maxColumns = 40

	if !f.hasFile(recordFile) || f.files[recordFile].size > maxSource {
		return nil
	}
	var record SubmitRecord
	content, err := r.read(f, recordFile)
	if err != nil || json.Unmarshal(content, &record) != nil || record.Course == "" {
		return nil
	}

	for _, field := range []*string{&record.Muster, &record.Course, &record.Runtime} {
		*field = text.Truncate(text.EscapeLine(*field), maxColumns)
	}
	return &record
}
