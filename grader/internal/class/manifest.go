package class

import (
	"fmt"

	"muster/grader/internal/class/export"
	"muster/grader/internal/course"
	"muster/grader/internal/report"
)

// Shard is number Index, from 1, of the Count parts of a class.
type Shard struct {
	Index int `json:"index"`
	Count int `json:"count"`
}

// Whole is the only part of a class that is not divided.
var Whole = Shard{Index: 1, Count: 1}

func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Count) }

// Set parses a shard that is written as "2/5".
func (s *Shard) Set(value string) error {
	var parsed Shard
	_, err := fmt.Sscanf(value, "%d/%d", &parsed.Index, &parsed.Count)
	if err != nil || !parsed.isValid() || parsed.String() != value {
		return fmt.Errorf("%q is not a part of a class; 2/5 is the second of five parts", value)
	}

	*s = parsed
	return nil
}

func (s Shard) isValid() bool { return 1 <= s.Index && s.Index <= s.Count }

// Manifest says who is graded in one run, and on which terms.
type Manifest struct {
	Shard Shard `json:"shard"`
	Terms
	export.Roster      // with the uploads of this shard
	Finished      bool `json:"finished"`

	// Keys has a checksum for each upload, by name, of all that its result depends on. A record
	// belongs to this part only if it has that key.
	Keys map[string]string `json:"keys"`

	// Merging reads no course, so a part has what the pages need of it; see SetCourse. Exercise is what
	// the students' pages quote. RuleNames has the names of all rules, by the id of their level.
	Exercise  course.Exercise     `json:"exercise"`
	RuleNames map[string][]string `json:"ruleNames"`

	unknown map[string]bool // the uploads that may have changed although their key has not
}

// SetCourse copies into the part what its pages need of the course.
func (p *Manifest) SetCourse(c *course.Course) {
	p.Exercise = c.Exercise
	p.RuleNames = map[string][]string{}
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			p.RuleNames[level.ID] = append(p.RuleNames[level.ID], rule.Name)
		}
	}
}

// nameHiddenRules gives the hidden rules of a report their real names, for the instructor's page.
func (p Manifest) nameHiddenRules(r *report.Report) {
	for _, level := range r.Levels {
		names := p.RuleNames[level.ID]
		for i, rule := range level.Rules {
			if rule.Hidden && i < len(names) {
				level.Rules[i].Name = names[i] + " (hidden)"
			}
		}
	}
}

// Terms are what all parts of a class have in common.
type Terms struct {
	Grader   string            `json:"grader"`  // a checksum of its executable
	Class    string            `json:"class"`   // a checksum of the names and bytes of all uploads
	Course   string            `json:"course"`  // the course and the flags that can change a score
	Seed     string            `json:"seedSum"` // see SeedSum
	Disclose report.Disclosure `json:"disclose"`
}

// SeedSum returns what stands for a seed in files that need not be kept secret.
func SeedSum(seed uint64) string { return checksum(fmt.Sprint(seed)) }

// NewManifest returns a shard of a class, and fills in terms.Class. The sizes of the shards differ by
// one at most. settings is what else a result depends on, which may differ between the shards.
func NewManifest(all export.Roster, shard Shard, terms Terms, settings string) Manifest {
	p := Manifest{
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
			p.Uploads = append(p.Uploads, u)
			p.Keys[u.Name] = checksum(u.Name, c.sum, terms.Grader, terms.Course, terms.Seed, settings)
			p.unknown[u.Name] = !c.isComplete
		}
	}
	p.Class = checksum(class...)
	return p
}
