package class

import (
	"fmt"
	"reflect"

	"muster/grader/internal/report"
)

// Merge copies the results in several folders into s and sums them up, as if
// one run had graded them all. It returns an error, and copies nothing, if a
// submission has different results in two of the folders.
func (s Store) Merge(dirs []string) (*report.Class, error) {
	entries, from := map[string]report.ClassEntry{}, map[string]Store{} // by name
	for _, dir := range dirs {
		part := Store{dir}
		class, err := part.Summary()
		if err != nil {
			return nil, err
		}
		for _, entry := range class.Submissions {
			entry.Before = nil
			other, isTwice := entries[entry.Name]
			switch {
			case !isTwice || other.Verdict == report.NotGraded:
				entries[entry.Name], from[entry.Name] = entry, part
			case entry.Verdict != report.NotGraded && !reflect.DeepEqual(entry, other):
				return nil, fmt.Errorf("%s has different results in %s and %s: grade it again in one of them, or leave one out", entry.Name, from[entry.Name].Dir, dir)
			}
		}
	}
	var all []Submission
	for name, part := range from {
		r, err := part.Read(name)
		if err == nil {
			err = s.Write(name, r)
		}
		if err != nil {
			return nil, err
		}
		all = append(all, Submission{Name: name})
	}
	return s.Summarize(all)
}
