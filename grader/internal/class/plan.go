package class

import (
	"runtime"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
)

// A Plan is what a run would publish.
type Plan struct {
	run    *Run
	scores *gradebook.Plan

	// homeCourses has the course that each record of submit names.
	homeCourses []string
}

// Plan decides the score of everybody in the store, with or without an upload in this export. It writes
// nothing. It reads the adjustments anew, since the instructor may have edited them at a question.
func (r *Run) Plan(allowed gradebook.Permissions) (*Plan, error) {
	if err := r.setRegister(); err != nil {
		return nil, err
	}

	var mu sync.Mutex
	p, grades := &Plan{run: r}, map[string]gradebook.Grade{}
	err := r.forEachRecord(func(u export.Upload, stored record) error {
		grade := stored.grade(r.Manifest.Disclose())

		mu.Lock()
		defer mu.Unlock()
		grades[u.Name] = grade
		if stored.Home != nil {
			p.homeCourses = append(p.homeCourses, stored.Home.Course)
		}
		return nil
	})
	if err != nil {
		return nil, err
	}
	p.scores = r.register.Plan(grades, allowed, time.Now())
	return p, nil
}

// forEachRecord calls visit with each upload of the store and its record, several at a time. The records are
// not kept, since those of a large class may not fit in memory.
func (r *Run) forEachRecord(visit func(export.Upload, record) error) error {
	var visits errgroup.Group
	visits.SetLimit(runtime.GOMAXPROCS(0))
	for _, u := range r.Manifest.all() {
		visits.Go(func() error {
			stored, err := r.recordOf(u.Name)
			if err != nil {
				return err
			}
			return visit(u, stored)
		})
	}
	return visits.Wait()
}
