package report

import "slices"

// The states of a level.
const (
	Untouched = "untouched" // the student has not written anything for it
	Begun     = "begun"
	Done      = "done" // every check passed
)

// Level is a step of the exercise, and how far the program is in it.
type Level struct {
	ID     string  `json:"id"`
	Title  string  `json:"title"`
	Task   string  `json:"task"`             // what to do first, such as "write AssignRange in assign.go"
	Lesson string  `json:"lesson,omitempty"` // what to read first: a file and a heading
	State  string  `json:"state"`
	Passed int     `json:"passed"` // checks
	Total  int     `json:"total"`
	Points float64 `json:"points"` // with at most one decimal
	Of     int     `json:"of"`     // the points that the level is worth; 0 if it is beyond the lesson
}

// Percent returns how many of the level's checks passed.
func (l Level) Percent() int { return 100 * l.Passed / max(1, l.Total) }

// level returns the level with an id. The whole program, "", counts like a level.
func (r *Report) level(id string) Level {
	i := slices.IndexFunc(r.Levels, func(l Level) bool { return l.ID == id })
	if i < 0 {
		return Level{State: Begun, Of: 1}
	}
	return r.Levels[i]
}

// next returns the first level that counts and is not done, or nil.
func (r *Report) next() *Level {
	i := slices.IndexFunc(r.Levels, func(l Level) bool { return l.Of > 0 && l.State != Done })
	if i < 0 {
		return nil
	}
	return &r.Levels[i]
}

// IsShown reports whether people see the level: it counts, or the student has begun
// it.
func (l Level) IsShown() bool { return l.Of > 0 || l.State != Untouched }

// DropUntouched removes the checks of levels that are beyond the lesson and have not
// been begun: there is nothing to say about them.
func (r *Report) DropUntouched() {
	r.Checks = slices.DeleteFunc(r.Checks, func(c Check) bool { return !r.level(c.Level).IsShown() })
}

// whatFollows names the task of the first level beyond the lesson that the student has
// not begun. It returns "" if there is none.
func (r *Report) whatFollows() string {
	for _, l := range r.Levels {
		if !l.IsShown() {
			return " To go on beyond the lesson, " + l.Task + "."
		}
	}
	return ""
}

// points returns the points of all levels together.
func (r *Report) points() (points float64, of int) {
	for _, l := range r.Levels {
		points, of = points+l.Points, of+l.Of
	}
	return points, of
}

// TakePoints takes a point from each level in which every check passed although the
// program has a mistake there. Only a program that is right has all points.
func (r *Report) TakePoints() {
	problems := r.problems()
	for i := range r.Levels {
		l := &r.Levels[i]
		hasProblem := slices.ContainsFunc(problems, func(m Mistake) bool { return m.Level == "" && m.Explains > 0 || m.Level == l.ID })
		if l.State == Done && hasProblem {
			l.State, l.Points = Begun, max(0, l.Points-1)
		}
	}
}
