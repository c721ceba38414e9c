package grading

import (
	"os"
	"path/filepath"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// DescribeMistake returns a row of the catalogue as a report shows it.
func DescribeMistake(m mistake.Mistake) report.Mistake {
	return report.Mistake{ID: m.ID, Title: m.Title, What: m.What, Hint: m.Hint, Lesson: report.LessonLink(m.Lesson)}
}

// startCommand returns a shell command that starts the program in dir, so that
// a student can ask it by hand.
func startCommand(dir string) string {
	path := text.QuoteShell(filepath.ToSlash(filepath.Clean(dir)))
	if filepath.IsLocal(dir) {
		path = "./" + path
	}
	switch _, err := os.Stat(filepath.Join(dir, "run")); {
	case err == nil:
		return path + "/run"
	case filepath.IsLocal(dir): // a package of this repository
		return "go run " + path
	}
	return "go run " + path + "/*.go"
}
