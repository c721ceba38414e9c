package command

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
	"time"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/quiz"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// A sitting joins the students of a results folder with what their programs give a quiz to ask.
type sitting struct {
	quiz *quiz.Quiz

	// seats is sorted by name, so that the sheets are easy to hand out.
	seats []*seat

	// uploads has those that are to be examined.
	uploads []*quizUpload
}

// A seat is one student of a sitting.
type seat struct {
	quiz.Student
	upload  string
	finding quiz.Finding
}

// A quizUpload is a graded upload with its students.
type quizUpload struct {
	class.GradedUpload
	name  string
	seats []*seat
	err   error // err is the fault of the machine, if that could not examine the upload.
}

// These are the findings for which no program runs.
var (
	noUpload     = quiz.Finding{Reason: "The student has no upload."}
	notGraded    = quiz.Finding{Reason: "The upload has no program that could be graded."}
	notInExports = quiz.Finding{Reason: "The upload that was graded is in none of the given exports."}
)

// newSitting returns the sitting of some students. isSeparate is true if they are not the whole class.
func newSitting(q *quiz.Quiz, students []*gradebook.Student, isSeparate bool) *sitting {
	s, namesakes := &sitting{quiz: q}, map[string]int{}
	for _, student := range students {
		id := cmp.Or(student.IDs...)
		if student.Name == "" {
			id = cmp.Or(id, student.Upload)
		}

		key := text.Fold(cmp.Or(id, student.Name))
		namesakes[key]++
		s.seats = append(s.seats, &seat{upload: student.Upload, finding: noUpload, Student: quiz.Student{
			Name: text.EscapeLine(student.Name), ID: text.EscapeLine(id), Identity: fmt.Sprintln(key, namesakes[key]),
		}})
	}
	slices.SortStableFunc(s.seats, func(a, b *seat) int {
		return strings.Compare(text.Fold(a.label()), text.Fold(b.label()))
	})

	if isSeparate {
		q.Only = s.seats[0].label()
		if len(s.seats) > 1 {
			q.Only = s.seats[0].upload
		}
	}
	return s
}

// label returns the student's name and id.
func (s *seat) label() string { return strings.TrimSpace(s.Name + " " + s.ID) }

// findUploads looks for the graded uploads in some exports. It returns an error if these have none of them, since the
// sheets of the wrong export would replace better ones.
func (s *sitting) findUploads(store *class.Store, exports []export.Roster) error {
	byName := map[string]*quizUpload{}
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
			u = &quizUpload{GradedUpload: graded, name: seat.upload}
			byName[u.name] = u
		}

		switch {
		case u.Work == nil || u.Verdict == report.NotGraded:
			seat.finding = notGraded
		case u.Verdict == report.Broken:
			seat.finding = quiz.DoesNotRun
		case u.Path == "":
			seat.finding = notInExports
		default:
			if u.seats = append(u.seats, seat); len(u.seats) == 1 {
				s.uploads = append(s.uploads, u)
			}
		}
	}

	if missing := s.missing(); missing != nil && s.uploads == nil {
		who := missing[0]
		if len(missing) > 1 {
			who = "any student, such as " + who
		}
		return fmt.Errorf("no export has the upload that was graded for %s. Name the export that %s has graded, "+
			"or grade this one first", who, store.Dir)
	}
	return nil
}

// missing returns the students whose graded upload is in none of the exports.
func (s *sitting) missing() []string {
	var labels []string
	for _, seat := range s.seats {
		if seat.finding == notInExports {
			labels = append(labels, seat.label())
		}
	}
	return labels
}

// examine runs the examine command on each upload, several at a time. It returns an error only if ctx has ended.
func (s *sitting) examine(ctx context.Context, command class.Subprocess, progress *classProgress) error {
	progress.began = time.Now()
	for _, u := range s.uploads {
		progress.waiting = append(progress.waiting, u.name)
	}
	progress.line.Start("")
	progress.update()

	var running errgroup.Group
	running.SetLimit(runtime.GOMAXPROCS(0))
	var mu sync.Mutex // mu guards progress.
	for _, u := range s.uploads {
		running.Go(func() error {
			if u.err = u.examine(ctx, command, s.quiz); ctx.Err() != nil {
				return ctx.Err()
			}

			mu.Lock()
			defer mu.Unlock()
			progress.graded++
			progress.finish(u.name, u.outcome())
			return nil
		})
	}
	return running.Wait()
}

// examine sets the finding of each student of the upload.
func (u *quizUpload) examine(ctx context.Context, command class.Subprocess, q *quiz.Quiz) error {
	task := examineTask{Syllabus: q.Syllabus, Trials: u.Work.Programs}
	for _, seat := range u.seats {
		task.Seeds = append(task.Seeds, q.SeedOf(seat.Student))
		seat.finding = quiz.Finding{Reason: "This machine could not run the program."}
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

	var findings []quiz.Finding
	if err := json.Unmarshal(output.Bytes(), &findings); err != nil || len(findings) != len(u.seats) {
		return errors.New("the result cannot be read")
	}
	for i, seat := range u.seats {
		seat.finding = findings[i]
	}
	return nil
}

func (u *quizUpload) outcome() string {
	if u.seats[0].finding.Excerpt == nil {
		return "no questions on the code"
	}
	return "two questions on the code"
}

// addSheets adds a sheet for each student to the quiz, and the spares if it is for the whole class.
func (s *sitting) addSheets() {
	for _, seat := range s.seats {
		s.quiz.Add(seat.Student, seat.finding)
	}
	if s.quiz.Only == "" {
		s.quiz.AddSpares()
	}
}

// machineError returns an error if the machine has failed on an upload.
func (s *sitting) machineError() error {
	failed := slices.DeleteFunc(slices.Clone(s.uploads), func(u *quizUpload) bool { return u.err == nil })
	if len(failed) == 0 {
		return nil
	}
	return fmt.Errorf("this machine could not run %s. Repair it, and run the command again. "+
		"For %s, the cause is: %s",
		text.Count(len(failed), "program"), failed[0].name, text.Escape(text.FirstLine(failed[0].err.Error())))
}
