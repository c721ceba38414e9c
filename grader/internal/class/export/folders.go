package export

import (
	"regexp"
	"slices"

	"muster/grader/internal/student/archive"
	"muster/grader/internal/text"
)

var (
	archiveExtension = regexp.MustCompile(`(?i)(\.tar)?\.(zip|tar|tgz|gz)$`)
	partOfProgram    = regexp.MustCompile(`^(starter|run|go\.mod)$|\.(go|py|js|java)$`)
)

func withoutExtension(name string) string { return archiveExtension.ReplaceAllString(name, "") }

func (it item) canBeUpload() bool { return it.isDir || archive.HasExtension(it.name) }

// isClass reports whether the items look like the uploads of several students, rather than the files
// of one program.
func isClass(items []item) bool {
	return len(items) > 1 && !slices.ContainsFunc(items, func(it item) bool {
		return partOfProgram.MatchString(it.name)
	})
}

// addFolders adds an upload for each folder and archive. The item's name, without an archive's
// extension, serves as the student's id.
func (e *Export) addFolders(items []item) {
	for _, it := range items {
		if !it.canBeUpload() {
			e.Skipped = append(e.Skipped, text.EscapeLine(it.name))
			continue
		}

		name := withoutExtension(it.name)
		e.Uploads = append(e.Uploads, Upload{
			Name:     name,
			Students: []Student{{ID: name}},
			Exported: it.name,
			Path:     it.path,
			Problem:  it.problem(),
		})
	}
}
