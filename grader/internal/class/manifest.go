package class

import (
	"fmt"

	"muster/grader/internal/class/export"
	"muster/grader/internal/course"
	"muster/grader/internal/report"
)

// A Shard is the share of a class that one run grades. The class is divided into Count shards, and
// Index counts from 1.
type Shard struct {
	Index int `json:"index"`
	Count int `json:"count"`
}

// Whole is the shard 1/1, which represents an undivided class.
var Whole = Shard{Index: 1, Count: 1}

func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Count) }

// Set parses a shard that is written as "2/5".
func (s *Shard) Set(value string) error {
	var parsed Shard
	_, err := fmt.Sscanf(value, "%d/%d", &parsed.Index, &parsed.Count)
	if err != nil || !parsed.isValid() || parsed.String() != value {
		return fmt.Errorf("%q is not a shard; 2/5 is the second of five shards", value)
	}

	*s = parsed
	return nil
}

func (s Shard) isValid() bool { return 1 <= s.Index && s.Index <= s.Count }

// A Manifest describes one run over a shard or a whole class: who is graded, and on which terms.
type Manifest struct {
	Shard Shard `json:"shard"`
	Terms

	// Roster lists only the uploads of this shard.
	export.Roster

	Finished bool `json:"finished"`

	// Keys maps the name of each upload to a checksum of everything that its result depends on. A
	// stored record is valid for this manifest only if it has the same key.
	Keys map[string]string `json:"keys"`

	// Exercise is the text that the students' pages quote. RuleNames maps the id of each level to
	// the names of its rules. SetCourse copies both from the course, because merging writes pages
	// without reading the course.
	Exercise  course.Exercise     `json:"exercise"`
	RuleNames map[string][]string `json:"ruleNames"`

	// CourseSum and Points are the checksum and the points of the course. SetCourse copies them too.
	CourseSum string `json:"courseSum"`
	Points    Points `json:"points"`

	// Stored names every upload for which Muster has written files into the store, or is about to.
	// That includes uploads of earlier runs. Any other file among the students' pages is a person's.
	// Store.writeManifest sets this field.
	Stored []string `json:"stored"`

	// unknown marks the uploads whose checksum is incomplete. Such an upload can change without its
	// key changing, so it is always graded again.
	unknown map[string]bool
}

// SetCourse copies into the manifest what the pages and later runs need from the course.
func (m *Manifest) SetCourse(c *course.Course) {
	m.CourseSum = c.Sum
	m.Exercise = c.Exercise
	m.Points = nil
	m.RuleNames = map[string][]string{}
	for _, level := range c.Levels {
		m.Points = append(m.Points, LevelPoints{ID: level.ID, Points: level.Points()})
		for _, rule := range level.Rules {
			m.RuleNames[level.ID] = append(m.RuleNames[level.ID], rule.Name)
		}
	}
}

// nameHiddenRules gives the hidden rules of a report their real names, for the instructor's page.
func (m Manifest) nameHiddenRules(r *report.Report) {
	for _, level := range r.Levels {
		names := m.RuleNames[level.ID]
		for i, rule := range level.Rules {
			if rule.Hidden && i < len(names) {
				level.Rules[i].Name = names[i] + " (hidden)"
			}
		}
	}
}

// Terms are the conditions of grading that must be the same for all shards of a class.
type Terms struct {
	// Grader is a checksum of the grader's executable.
	Grader string `json:"grader"`

	// Class is a checksum of the names and bytes of all uploads, in all shards.
	Class string `json:"class"`

	// Course combines the course's checksum with the values of the flags that can change a score.
	Course string `json:"course"`

	// Seed is the checksum of the seed, as SeedSum returns it.
	Seed string `json:"seedSum"`

	Disclose report.Disclosure `json:"disclose"`
}

// SeedSum returns a checksum of a seed. It identifies the seed in files that need not be kept secret.
func SeedSum(seed uint64) string { return checksum(fmt.Sprint(seed)) }

// NewManifest returns the manifest of one shard of a class, and computes Terms.Class. Uploads are
// dealt to the shards round-robin, so the shards differ in size by at most one. The settings
// argument describes anything else that a result depends on; unlike terms, it may differ between
// shards.
func NewManifest(all export.Roster, shard Shard, terms Terms, settings string) Manifest {
	m := Manifest{
		Shard:   shard,
		Terms:   terms,
		Roster:  export.Roster{Platform: all.Platform, Skipped: all.Skipped},
		Keys:    map[string]string{},
		unknown: map[string]bool{},
	}

	var class []string
	for i, u := range all.Uploads {
		c := contentOf(u)
		class = append(class, u.Name, c.sum)
		if i%shard.Count == shard.Index-1 {
			u.Checksum = c.sum
			m.Uploads = append(m.Uploads, u)
			m.Keys[u.Name] = checksum(u.Name, c.sum, terms.Grader, terms.Course, terms.Seed, settings)
			m.unknown[u.Name] = !c.isComplete
		}
	}
	m.Class = checksum(class...)
	return m
}
