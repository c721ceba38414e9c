package command

import (
	"errors"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/grading"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

// settings are the flags of every command that runs submissions.
type settings struct {
	grading.Settings
	sources grading.Sources
	sandbox string // the level that is demanded
}

func (s *settings) addFlags(f *pflag.FlagSet) {
	s.Limits = student.DefaultLimits()
	f.StringVar(&s.sources.Features, "features", "", "folder of feature files, in place of those that are built in")
	f.StringVar(&s.sources.Golden, "golden", "", "folder of real clients' messages, in place of those that are built in")
	f.DurationVar(&s.Limits.Request, "deadline", s.Limits.Request, "how long the program may take for one answer")
	f.DurationVar(&s.Limits.Run, "limit", s.Limits.Run, "how long all answers together may take")
	f.Uint64Var(&s.Seed, "seed", 0, "draw the extra questions from this seed (0: derive it from the submission)")
	f.StringVar(&s.sandbox, "sandbox", "", "refuse to run below this sandbox level: full, restricted or portable")
	f.BoolVar(&s.NoPlaces, "no-line", false, "do not say in which line of a Go program to look")
	f.DurationVar(&s.Budget, "budget", 20*time.Second, "how long to look for a first mistake beyond the checks")
}

// prepare checks the settings, loads the course and finds the best sandbox.
func (s *settings) prepare() (grading.Course, error) {
	if s.Limits.Request <= 0 || s.Limits.Run <= 0 || s.Budget < 0 {
		return grading.Course{}, errors.New("--deadline and --limit must be more than 0, and --budget not less")
	}
	level, err := sandbox.ParseLevel(s.sandbox)
	if err != nil {
		return grading.Course{}, err
	}
	if s.Limits.Sandbox, err = sandbox.Find(level); err != nil {
		return grading.Course{}, err
	}
	return grading.LoadCourse(s.sources)
}
