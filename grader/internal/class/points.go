package class

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// Points lists what each level of a course is worth, in the order of the course.
type Points []LevelPoints

// LevelPoints says what one level is worth.
type LevelPoints struct {
	ID     string `json:"id"`
	Points int    `json:"points"`
}

func (p Points) total() int {
	sum := 0
	for _, level := range p {
		sum += level.Points
	}
	return sum
}

// of returns what a level is worth. A level that the course does not have is worth 0.
func (p Points) of(id string) int {
	for _, level := range p {
		if level.ID == id {
			return level.Points
		}
	}
	return 0
}

// CheckPoints returns an error if the store has filled a gradebook, and a level has other points in p
// than in the store's last run. Late work for a milestone would otherwise be graded with the points of
// the next one. Results of Muster 5.5.5 and earlier do not record their points, and always pass.
func (s Store) CheckPoints(p Manifest) error {
	earlier, ok := s.earlierManifest()
	if !ok || earlier.Points == nil || !s.hasFilledGradebook() {
		return nil
	}

	var changes []string
	for _, level := range slices.Concat(p.Points, earlier.Points) {
		was, is := earlier.Points.of(level.ID), p.Points.of(level.ID)
		change := fmt.Sprintf("  level %s: was %d, is now %d", text.EscapeLine(level.ID), was, is)
		if was != is && !slices.Contains(changes, change) {
			changes = append(changes, change)
		}
	}
	if changes == nil {
		return nil
	}

	const advice = "To grade late work, set the points back. To regrade everybody with the new points, " +
		"take the whole export and add --fresh once. For a new milestone, choose another folder with --out."
	return fmt.Errorf("%s has filled a gradebook, and the points have changed since its last run:\n\n%s\n\n%s",
		s.Dir, strings.Join(changes, "\n"), advice)
}
