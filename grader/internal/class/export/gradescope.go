package export

import (
	"bufio"
	"cmp"
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v4"

	"muster/grader/internal/student/archive"
)

// gradescopeMetadata is the file of a Gradescope export that says who has submitted each folder:
//
//	submission_9001:
//	  :submitters:
//	  - :name: Ann Lee
//	    :sid: '1001'
//	    :email: ann@example.edu
//	  :created_at: 2026-04-26 17:34:00.861687000 Z
//	  :results: ...
const gradescopeMetadata = "submission_metadata.yml"

// gradescopeFolder matches the folder that wraps a Gradescope export. Its number is that of the assignment.
var gradescopeFolder = regexp.MustCompile(`^assignment_\d+_export$`)

type gradescopeEntry struct {
	Submitters []struct {
		Name  string `yaml:":name"`
		SID   string `yaml:":sid"`
		Email string `yaml:":email"`
	} `yaml:":submitters"`
	Created string `yaml:":created_at"`
}

// addGradescope adds the uploads that the metadata lists, and returns the other items.
func (e *Export) addGradescope(items []item) (others []item, err error) {
	byName := map[string]item{}
	for _, it := range items {
		byName[it.name] = it
	}

	metadata := byName[gradescopeMetadata]
	entries, err := readSubmitters(metadata.path)
	if err := cmp.Or(metadata.err, err); err != nil {
		return nil, fmt.Errorf("%s cannot be read, so export the submissions again: %w", metadata.name, err)
	}

	for _, folder := range slices.Sorted(maps.Keys(entries)) {
		u := entries[folder].upload(folder)
		u.Exported = folder
		u.Submitted = entries[folder].Created
		u.Path = byName[folder].path
		u.Problem = byName[folder].problem()
		if u.Path == "" {
			u.Problem = "The export lists this submission, but has no files of it."
		}
		e.Uploads = append(e.Uploads, u)
	}

	for _, it := range items {
		if _, isListed := entries[it.name]; !isListed && it.name != gradescopeMetadata {
			others = append(others, it)
		}
	}
	return others, nil
}

// upload returns the Upload of an entry. The upload is named after its students, since Gradescope's
// folder name changes with each resubmission.
func (g gradescopeEntry) upload(folder string) Upload {
	var students []Student
	var names []string
	for _, s := range g.Submitters {
		students = append(students, Student{Name: s.Name, ID: s.SID, Email: s.Email})
		names = append(names, s.Name+"_"+cmp.Or(s.SID, s.Email))
	}

	if students == nil {
		return Upload{Name: folder, Students: []Student{{ID: folder}}}
	}
	return Upload{Name: strings.Join(names, " + "), Students: students}
}

// readSubmitters reads Gradescope's metadata file, but parses only the lines that say who submitted
// and when. The other lines contain the results of every attempt, including the programs' output,
// which can be too much to hold in memory.
func readSubmitters(name string) (map[string]gradescopeEntry, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()

	var kept []byte
	isWanted := false
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, archive.MaxBytes)
	for lines.Scan() {
		switch line := lines.Text(); {
		case strings.HasPrefix(line, "submission_"), strings.HasPrefix(line, "  :submitters:"),
			strings.HasPrefix(line, "  :created_at:"):
			isWanted = true
		case strings.HasPrefix(line, "  :"):
			isWanted = false
		}
		if isWanted {
			kept = fmt.Appendln(kept, lines.Text())
		}
	}

	var entries map[string]gradescopeEntry
	err = cmp.Or(lines.Err(), yaml.Unmarshal(kept, &entries))
	return entries, err
}
