package grading

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// levelOf returns the id of the level that an op belongs to.
func levelOf(op group.Op) string {
	for _, l := range mistake.Levels {
		if l.Op == op && op != "" {
			return l.ID
		}
	}
	return ""
}

var levelFolder = regexp.MustCompile(`^\d+-(.+)$`)

// levelOfScenario returns the id of the level that a scenario belongs to: that of
// its folder, or that of its op if the folder has no number.
func levelOfScenario(s scenario.Scenario) string {
	if folder := levelFolder.FindStringSubmatch(path.Base(path.Dir(s.File))); folder != nil {
		return folder[1]
	}
	return levelOf(s.Question.Op)
}

// pointsOf returns the points of a level: those of a tag such as @points:30 at one
// of its scenarios, or the default.
func pointsOf(suite scenario.Suite, l mistake.Level) int {
	for _, s := range suite.Scenarios {
		for _, tag := range s.Tags {
			number, ok := strings.CutPrefix(tag, "@points:")
			if points, err := strconv.Atoi(number); ok && err == nil && levelOfScenario(s) == l.ID {
				return points
			}
		}
	}
	return l.Points
}

// taskFor returns what the author of the program in dir has to do when the level
// begins. Only Go programs begin with the functions of starter/.
func taskFor(l mistake.Level, dir string) string {
	switch _, err := os.Stat(filepath.Join(dir, "run")); {
	case err != nil || l.Op == "":
		return l.Task
	case l.Op.IsStrategy():
		return fmt.Sprintf("let your program answer assign requests with the strategy %s", l.Op)
	}
	return fmt.Sprintf("let your program answer %s requests", l.Op)
}

// progress returns how far the program in dir is in each level of the course, given
// its checks and its answers to them.
func progress(dir string, course Course, checks []report.Check, answers []group.Answer) []report.Level {
	out := []report.Level{}
	for _, l := range levelsIn(checks) {
		p := report.Level{ID: l.ID, Title: l.Title, Task: taskFor(l, dir), Of: pointsOf(course.Suite, l), State: report.Untouched}
		if l.Lesson != "" {
			p.Lesson = report.LessonLink(l.Lesson)
		}
		onlyBonus := !slices.ContainsFunc(checks, func(c report.Check) bool { return c.Level == l.ID && !c.Bonus })
		for i, c := range checks {
			if c.Level != l.ID || c.Bonus && !onlyBonus {
				continue
			}
			p.Total++
			if c.Status == report.Passed {
				p.Passed++
			}
			if !mistake.IsNotWritten(answers[i]) && !(l.Op.IsStrategy() && answers[i].HasFault(group.NotAsked)) {
				p.State = report.Begun
			}
		}
		if p.Passed == p.Total {
			p.State = report.Done
		}
		p.Points = float64(p.Of*p.Passed*10/p.Total) / 10 // rounded down
		out = append(out, p)
	}
	return out
}

// levelsIn returns the levels that some checks belong to. Those that only the
// course knows come last.
func levelsIn(checks []report.Check) []mistake.Level {
	var out []mistake.Level
	for _, l := range mistake.Levels {
		if slices.ContainsFunc(checks, func(c report.Check) bool { return c.Level == l.ID }) {
			out = append(out, l)
		}
	}
	for _, c := range checks {
		if !slices.ContainsFunc(out, func(l mistake.Level) bool { return l.ID == c.Level }) {
			out = append(out, mistake.Level{ID: c.Level, Title: strings.ToUpper(c.Level[:1]) + strings.ReplaceAll(c.Level[1:], "-", " ")})
		}
	}
	return out
}
