package submission

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"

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

	// Files is the Submission.Checksum of the program that was graded. The record speaks for no other.
	Files string `json:"files"`

	// HasStarted is true if that program was built and has started.
	HasStarted bool `json:"started"`

	// Requests has a checksum of each published request that the program has answered correctly. Unlike a
	// rule's name, that survives any correction of the course.
	Requests []string `json:"requests"`
}

// HasRequests reports whether the record lists its Requests. One of Muster 6.0.0 does not.
func (r *SubmitRecord) HasRequests() bool { return r.Files != "" }

// A RuleName identifies a rule of a course.
type RuleName struct {
	Level string `json:"level"` // Level is the id of the rule's level.
	Name  string `json:"name"`
}

// checksumOfFiles returns the value for s.Checksum. It must be called before any file is added or replaced,
// since the grader's own copies differ between versions.
func (s *Submission) checksumOfFiles() string {
	sum := sha256.New()
	fmt.Fprintln(sum, s.Language, s.IsAsWritten)
	for _, name := range s.Files.Names() {
		fmt.Fprintf(sum, "%q %d\n%s", name, len(s.Files[name]), s.Files[name])
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}

// readRecord returns the SubmitRecord of s, with texts that are safe to print. It returns nil if there is none
// that can be read, since a program is graded without one too.
func (r *reader) readRecord(s *Submission) *SubmitRecord {
	const maxColumns = 40

	f := s.folder
	if !f.hasFile(recordFile) || f.files[recordFile].size > maxSource {
		return nil
	}
	var record SubmitRecord
	content, err := r.read(f, recordFile)
	if err != nil || json.Unmarshal(content, &record) != nil || record.Course == "" {
		return nil
	}

	// A record of Muster 6.0.0 speaks for the files beside it, as that version has run them.
	if !record.HasRequests() && !s.IsAsWritten {
		record.HasStarted = len(record.Passed) > 0
	} else if record.Files != s.Checksum {
		return nil
	}

	for _, field := range []*string{&record.Muster, &record.Course, &record.Runtime} {
		*field = text.Truncate(text.EscapeLine(*field), maxColumns)
	}
	return &record
}
