package class

import (
	"fmt"
	"slices"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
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

// A Manifest describes the last run into a results folder: who is graded, and on which terms.
type Manifest struct {
	// Format is the format of the folder; see the constant format.
	Format int `json:"format"`

	Shard Shard `json:"shard"`
	Terms `json:"terms"`

	// Grader is a checksum of the grader's executable.
	Grader string `json:"grader"`

	// Export is the path of the export, as the instructor has typed it.
	Export string `json:"export"`

	// Clones is the path of the export if that is a folder of clones, and otherwise "". Its file has it as it
	// has the PathFlags.
	Clones string `json:"clones,omitempty"`

	// Class is a checksum of the names and bytes of all uploads, in all shards.
	Class string `json:"class"`

	// Roster lists only the uploads of this shard.
	export.Roster

	// Absent lists the uploads of earlier runs that this export lacks, and whose results stay.
	Absent []export.Upload `json:"absent"`

	// Keys maps the name of each upload, even an absent one, to a checksum of everything that its result
	// depends on. A stored record is valid for this manifest only if it has the same key.
	Keys map[string]string `json:"keys"`

	// Exercise is the text that the students' pages quote. It is copied from the course, because merging
	// writes pages without reading the course.
	Exercise course.Exercise `json:"exercise"`

	// Handouts has the courses that were handed out from the course's folder. It is copied for the same reason.
	Handouts course.Handouts `json:"handouts,omitempty"`

	// unknown marks the uploads whose checksum is incomplete. Such an upload can change without its
	// key changing, so it is always graded again.
	unknown map[string]bool

	// oldScale is the gradebook's scale in an earlier format, whose history lacks it.
	oldScale gradebook.Scale
}

// all returns the uploads that have results in the folder.
func (m Manifest) all() []export.Upload { return slices.Concat(m.Uploads, m.Absent) }

// nameHiddenRules gives the hidden rules of a report their real names, for the instructor's page.
func (m Manifest) nameHiddenRules(r *report.Report) {
	for _, level := range r.Levels {
		var names []string
		for _, rule := range m.Points {
			if rule.Level == level.ID {
				names = append(names, rule.Rule)
			}
		}

		for i, rule := range level.Rules {
			if rule.Hidden && i < len(names) {
				level.Rules[i].Name = names[i] + " (hidden)"
			}
		}
	}
}

// NewManifest returns the manifest of one shard of a class. Uploads are dealt to the shards round-robin,
// so the shards differ in size by at most one. grader is the checksum of the executable. The settings
// argument describes anything else that a result depends on; unlike terms, it may differ between shards.
func NewManifest(all export.Roster, shard Shard, terms Terms, grader, settings string) Manifest {
	m := Manifest{
		Format:  format,
		Shard:   shard,
		Terms:   terms,
		Grader:  grader,
		Roster:  export.Roster{Platform: all.Platform, Assignment: all.Assignment, Skipped: all.Skipped},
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
			m.Keys[u.Name] = checksum(u.Name, c.sum, grader, terms.scoreKey(), settings)
			m.unknown[u.Name] = !c.isComplete
		}
	}
	m.Class = checksum(class...)
	return m
}
