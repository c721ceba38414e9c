package class

import (
	"fmt"
	"slices"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/report"
)

// This file says who is in a store, and what was graded, for the commands that follow a run.

// storedRegister returns the register of the last run, without adjustments.
func (s Store) storedRegister() (*gradebook.Register, error) {
	history, err := s.readHistory()
	if err != nil {
		return nil, err
	}
	return gradebook.NewRegister(gradebook.Class{Uploads: s.earlier.all(), History: history.Gradebook}, nil)
}

// storedUpload returns the manifest's entry for an upload that the register has named.
func (s Store) storedUpload(name string) export.Upload {
	stored := export.Roster{Uploads: s.earlier.all()}
	return stored.Uploads[stored.Find(export.Upload{Name: name})]
}

// Students returns the students of the results and the last gradebook. One who has left is among them only if an export
// has their upload. If typed is not "", Students returns the student or the team with that id or name.
func (s Store) Students(typed string, exports []export.Roster) ([]gradebook.Student, error) {
	register, err := s.storedRegister()
	if err != nil {
		return nil, err
	}
	students, err := register.Students(typed)
	if err != nil {
		return nil, fmt.Errorf("in %s, %w", s.Dir, err)
	}
	if typed != "" {
		return students, nil
	}

	// A filtered download looks like leaving, so only an export can show that somebody is gone.
	return slices.DeleteFunc(students, func(student gradebook.Student) bool {
		return student.HasLeft && !s.isExported(student.Upload, exports)
	}), nil
}

// isExported reports whether one of some exports has a Student.Upload, or a later one that takes its place.
func (s Store) isExported(name string, exports []export.Roster) bool {
	hasIt := func(all export.Roster) bool { return all.Find(s.storedUpload(name)) >= 0 }
	return name != "" && slices.ContainsFunc(exports, hasIt)
}

// Ungraded returns the names of the uploads in an export that no run has graded for all their students. An
// upload that was graded, and then replaced by a later one, is not among them.
func (s Store) Ungraded(all export.Roster) ([]string, error) {
	history, err := s.readHistory()
	if err != nil {
		return nil, err
	}

	graded := history.Replaced
	for _, u := range s.earlier.all() {
		for _, student := range u.Students {
			graded = append(graded, versionOf(u, student))
		}
	}

	var names []string
	for _, u := range all.Uploads {
		u.Checksum = contentOf(u).sum
		isUngraded := func(student export.Student) bool {
			return !slices.ContainsFunc(graded, versionOf(u, student).mayHaveFilesOf)
		}
		if slices.ContainsFunc(u.Students, isUngraded) {
			names = append(names, u.Name)
		}
	}
	return names, nil
}

// mayHaveFilesOf reports whether a version has the student and the files of a graded one. Results of the
// formats 1 to 3 may lack the checksum, and then only the student can be compared.
func (v version) mayHaveFilesOf(graded version) bool {
	return v.Student == graded.Student && (v.Checksum == graded.Checksum || graded.Checksum == "")
}

// A GradedUpload is an upload with a stored result.
type GradedUpload struct {
	Verdict string `json:"verdict"`

	// Work is nil if the upload has no program.
	Work *report.Work `json:"work"`

	// Path is where an export has the very files that were graded, or "".
	Path string `json:"-"`
}

// FindGraded returns the result of a Student.Upload, and looks for that upload in some exports.
func (s Store) FindGraded(name string, exports []export.Roster) (GradedUpload, error) {
	var graded GradedUpload
	if err := readJSON(s.studentFile(name, ".json"), &graded); err != nil {
		return graded, fmt.Errorf("the result of %s in %s cannot be read, so grade it again: %w", name, s.Dir, err)
	}

	stored := s.storedUpload(name)
	for _, all := range exports {
		if i := all.Find(stored); i >= 0 && contentOf(all.Uploads[i]).sum == stored.Checksum {
			graded.Path = all.Uploads[i].Path
			break
		}
	}
	return graded, nil
}
