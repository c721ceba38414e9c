package course

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/disk"
)

// handoutsFile lies beside the folder features. It has the course's Handouts, and is not for students.
const handoutsFile = ".handout-courses"

// Handouts lists the courses that were handed out from a folder since its newest handout was created, each once, with
// the latest last. A record of submit names its course only by a checksum. The list tells an earlier handout, which a
// student has not updated, from the handout of another course.
type Handouts []HandedOut

// HandedOut identifies a course that students have received.
type HandedOut struct {
	// Course is the course's PublicSum.
	Course string `json:"course"`

	// Points is a checksum of what each public rule is worth.
	Points string `json:"points"`
}

// ReadHandouts returns the Handouts of the folder from which c was loaded. It returns nil if their file is missing
// or damaged, which costs the instructor a question at most.
func (c *Course) ReadHandouts() Handouts {
	var h Handouts
	content, err := os.ReadFile(c.handoutsPath())
	if err != nil || json.Unmarshal(content, &h) != nil {
		return nil
	}
	if slices.ContainsFunc(h, func(e HandedOut) bool { return e.Course == "" || e.Points == "" }) {
		return nil
	}
	return h
}

// WriteHandouts replaces the Handouts of the folder from which c was loaded.
func (c *Course) WriteHandouts(h Handouts) error {
	content, err := json.Marshal(h)
	if err != nil {
		return err
	}
	return disk.Replace(c.handoutsPath(), append(content, '\n'), 0o600)
}

func (c *Course) handoutsPath() string { return filepath.Join(filepath.Dir(c.Features), handoutsFile) }

// With returns the list after c has been handed out.
func (h Handouts) With(c *Course) Handouts {
	var rules []string
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			if rule.Asks() {
				rules = append(rules, fmt.Sprintln(level.ID, rule.Name, rule.Points))
			}
		}
	}
	slices.Sort(rules)
	points := sha256.Sum256([]byte(strings.Join(rules, "")))
	latest := HandedOut{Course: c.PublicSum(), Points: fmt.Sprintf("%.6x", points)}

	earlier := slices.DeleteFunc(slices.Clone(h), func(e HandedOut) bool { return e.Course == latest.Course })
	return append(earlier, latest)
}

// Has reports whether the course with this PublicSum was handed out.
func (h Handouts) Has(sum string) bool {
	return slices.ContainsFunc(h, func(e HandedOut) bool { return e.Course == sum })
}

// IsLatest reports whether the course with this PublicSum was handed out last.
func (h Handouts) IsLatest(sum string) bool { return len(h) > 0 && h[len(h)-1].Course == sum }

// Equivalents returns the PublicSum of each course that gives every public rule the same points as the course with
// this PublicSum. It returns nil unless that course was handed out last.
func (h Handouts) Equivalents(sum string) []string {
	if !h.IsLatest(sum) {
		return nil
	}

	var sums []string
	for _, e := range h {
		if e.Points == h[len(h)-1].Points {
			sums = append(sums, e.Course)
		}
	}
	return sums
}
