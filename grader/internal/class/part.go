package class

import (
	"fmt"

	"muster/grader/internal/class/export"
	"muster/grader/internal/cli"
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

// Part says who is graded in one run, and on which terms.
type Part struct {
	Shard Shard `json:"shard"`
	Terms
	export.Roster      // with the uploads of this shard
	Finished      bool `json:"finished"`
}

// Terms are what all parts of a class have in common.
type Terms struct {
	Grader   string            `json:"grader"`  // its version; builds differ from machine to machine
	Class    string            `json:"class"`   // a checksum of the names and programs of all uploads
	Course   string            `json:"course"`  // the course and the flags that can change a mark
	Seed     string            `json:"seedSum"` // a checksum of it
	Disclose report.Disclosure `json:"disclose"`
}

// NewPart returns a shard of a class. The sizes of the shards differ by one at most.
func NewPart(all export.Roster, shard Shard, course string, seed uint64, d report.Disclosure) Part {
	p := Part{Shard: shard, Roster: export.Roster{Platform: all.Platform, Skipped: all.Skipped}}

	var class []string
	for i, u := range all.Uploads {
		class = append(class, u.Name, checksumsOf(u).source)
		if i%shard.Count == shard.Index-1 {
			p.Uploads = append(p.Uploads, u)
		}
	}

	p.Terms = Terms{
		Grader:   cli.Version,
		Class:    checksum(class...),
		Course:   course,
		Seed:     checksum(fmt.Sprint(seed)),
		Disclose: d,
	}
	return p
}
