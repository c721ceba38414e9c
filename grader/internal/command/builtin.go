package command

import (
	"os"
	"path/filepath"

	"muster/grader/internal/course"
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file provides what a learner needs who has only the installed program, and so uses the built-in course.

// ownSources returns the sources for a learner's command that has no flags for the course.
func ownSources(in text.Invocation) course.Sources {
	return course.Sources{MayBeBuiltIn: true, Invocation: in}
}

// learnerSettings returns the settings for a command that may use the built-in course.
func learnerSettings() settings { return settings{sources: course.Sources{MayBeBuiltIn: true}} }

// linkRoot returns the folder in which a course's links into the exercise begin, as a short path.
func linkRoot(c *course.Course) string {
	if c.IsBuiltIn {
		return builtInRoot()
	}
	for _, near := range []string{".", ".."} {
		if isSameFolder(near, c.ExerciseRoot) {
			return near
		}
	}
	return c.ExerciseRoot
}

// builtInRoot returns the folder in which the links of the built-in course begin. That is the folder of the
// starters if it has this exercise, and otherwise the user's cache, which gets a copy. Without a cache the links
// stay as they are, since a link must not keep anybody from being graded.
func builtInRoot() string {
	if root := submission.BesideStarters("."); course.HasBuiltInExercise(root) {
		return root
	}

	cache, err := ownCache()
	if err != nil || !course.HasBuiltInExercise(cache) && saveExercise(cache) != nil {
		return "."
	}
	return cache
}

// addExercise puts the built-in exercise beside the starters, as a handout has it, unless its place is taken.
func addExercise() error {
	root := submission.BesideStarters(".")
	if _, err := os.Lstat(filepath.Join(root, "starter")); err == nil {
		return nil
	}
	return saveExercise(root)
}

// saveExercise writes the pages of the built-in exercise below root, in place of any that are there.
func saveExercise(root string) error {
	for name, content := range builtin.Exercise() {
		if err := report.SaveBytes(filepath.Join(root, name), content); err != nil {
			return err
		}
	}
	return nil
}
