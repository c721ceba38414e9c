package quiz

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// A Sitting joins the students of a results folder with what their programs give a quiz to ask.
type Sitting struct {
	*Quiz

	// seats is sorted by name, so that the sheets are easy to hand out.
	seats []*seat

	// uploads has those that are to be examined.
	uploads []*upload
}

// A seat is one student of a sitting.
type seat struct {
	Student
	upload  string
	finding Finding
}

// An upload is a graded upload with its students.
type upload struct {
	class.GradedUpload
	name  string
	seats []*seat
	err   error // err is the fault of the machine, if that could not examine the upload.
}

// These are the findings for which no program runs.
var (
	noUpload     = Finding{Reason: "The student has no upload."}
	notGraded    = Finding{Reason: "The upload has no program that could be graded."}
	notInExports = Finding{Reason: "The upload that was graded is in none of the given exports."}
)

// NewSitting returns the sitting of a class, whose uploads are in some exports. Unless only is "", the sitting is for
// the student or the team with that name or id.
func NewSitting(q *Quiz, store *class.Store, exports []export.Roster, only string) (*Sitting, error) {
	students, err := store.Students(only, exports)
	if err != nil {
		return nil, err
	}

	s := &Sitting{Quiz: q}
	for _, student := range students {
		id := cmp.Or(student.IDs...)
		if student.Name == "" {
			id = cmp.Or(id, student.Upload)
		}
		s.seats = append(s.seats, &seat{upload: student.Upload, finding: noUpload, Student: Student{
			Name: text.EscapeLine(student.Name), ID: text.EscapeLine(id),
			Identity: text.Fold(cmp.Or(id, student.Name+" "+student.Upload)),
		}})
	}
	slices.SortStableFunc(s.seats, func(a, b *seat) int {
		return strings.Compare(text.Fold(a.label()), text.Fold(b.label()))
	})

	if only != "" {
		q.Only = s.seats[0].label()
		if len(s.seats) > 1 {
			q.Only = s.seats[0].upload
		}
	}
	return s, s.findUploads(store, exports)
}

// label returns the student's name and id.
func (s *seat) label() string { return strings.TrimSpace(s.Name + " " + s.ID) }

// findUploads looks for the graded uploads in some exports. It returns an error if these have none of them, since the
// sheets of the wrong export would replace better ones.
func (s *Sitting) findUploads(store *class.Store, exports []export.Roster) error {
	byName := map[string]*upload{}
	for _, seat := range s.seats {
		if seat.upload == "" {
			continue
		}

		u := byName[seat.upload]
		if u == nil {
			graded, err := store.FindGraded(seat.upload, exports)
			if err != nil {
				return err
			}
			u = &upload{GradedUpload: graded, name: seat.upload}
			byName[u.name] = u
		}

		switch {
		case u.Work == nil || u.Verdict == report.NotGraded:
			seat.finding = notGraded
		case u.Verdict == report.Broken:
			seat.finding = doesNotRun
		case u.Path == "":
			seat.finding = notInExports
		default:
			if u.seats = append(u.seats, seat); len(u.seats) == 1 {
				s.uploads = append(s.uploads, u)
			}
		}
	}

	if missing := s.Missing(); missing != nil && s.uploads == nil {
		who := missing[0]
		if len(missing) > 1 {
			who = "any student, such as " + who
		}
		return fmt.Errorf("no export has the upload that was graded for %s. Name the export that %s has graded, "+
			"or grade this one first", who, store.Dir)
	}
	return nil
}

// Missing returns the students whose graded upload is in none of the exports.
func (s *Sitting) Missing() []string {
	var labels []string
	for _, seat := range s.seats {
		if seat.finding == notInExports {
			labels = append(labels, seat.label())
		}
	}
	return labels
}

// Uploads returns the names of the uploads that AddSheets examines.
func (s *Sitting) Uploads() []string {
	var names []string
	for _, u := range s.uploads {
		names = append(names, u.name)
	}
	return names
}

// AddSheets runs a command that calls Examine on each upload, several at a time. Then it adds a sheet for each student,
// and the spares if the quiz is for the whole class. The calls of done never overlap. AddSheets returns an error only
// if ctx has ended.
func (s *Sitting) AddSheets(ctx context.Context, command class.Subprocess, done func(name string, f Finding)) error {
	var running errgroup.Group
	running.SetLimit(runtime.GOMAXPROCS(0))
	var mu sync.Mutex
	for _, u := range s.uploads {
		running.Go(func() error {
			if u.err = u.examine(ctx, command, s.Quiz); ctx.Err() != nil {
				return ctx.Err()
			}

			mu.Lock()
			defer mu.Unlock()
			done(u.name, u.seats[0].finding)
			return nil
		})
	}
	if err := running.Wait(); err != nil {
		return err
	}

	for _, seat := range s.seats {
		s.add(seat.Student, seat.finding)
	}
	if s.Only == "" {
		s.addSpares()
	}
	return nil
}

// examine sets the finding of each student of the upload.
func (u *upload) examine(ctx context.Context, command class.Subprocess, q *Quiz) error {
	task := Task{Syllabus: q.Syllabus, Trials: u.Work.Programs}
	for _, seat := range u.seats {
		task.Seeds = append(task.Seeds, q.seeds(seat.Student, "code"))
		seat.finding = Finding{Reason: "This machine could not run the program."}
	}
	input, err := json.Marshal(task)
	if err != nil {
		return err
	}

	var output bytes.Buffer
	command.Out = &output
	if err := command.Do(ctx, u.Path, input); err != nil {
		return err
	}

	var findings []Finding
	if err := json.Unmarshal(output.Bytes(), &findings); err != nil || len(findings) != len(u.seats) {
		return errors.New("the result cannot be read")
	}
	for i, seat := range u.seats {
		seat.finding = findings[i]
	}
	return nil
}

// MachineError returns an error if the machine has failed on an upload.
func (s *Sitting) MachineError() error {
	failed := slices.DeleteFunc(slices.Clone(s.uploads), func(u *upload) bool { return u.err == nil })
	if len(failed) == 0 {
		return nil
	}
	return fmt.Errorf("this machine could not run %s. Repair it, and run the command again. "+
		"For %s, the cause is: %s",
		text.Count(len(failed), "program"), failed[0].name, text.Escape(text.FirstLine(failed[0].err.Error())))
}
