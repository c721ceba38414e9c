package export

import (
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/student/archive"
	"muster/grader/internal/text"
)

var (
	archiveExtension = regexp.MustCompile(`(?i)(\.tar)?\.(zip|tar|tgz|gz)$`)
	partOfProgram    = regexp.MustCompile(`^(starter|run|go\.mod)$|\.(go|py|js|java)$`)
)

func withoutExtension(name string) string { return archiveExtension.ReplaceAllString(name, "") }

func (it item) canBeUpload() bool { return it.isDir || archive.HasExtension(it.name) }

// isClass reports whether the items are those of several students, and not the files of one.
func isClass(items []item) bool {
	return len(items) > 1 && !slices.ContainsFunc(items, func(it item) bool {
		return partOfProgram.MatchString(it.name)
	})
}

// addFolders adds an upload for each folder and archive. Its name is the student's id,
// perhaps after the name of the assignment: kafka-leader-annlee.
func (e *Export) addFolders(items []item) {
	var uploads []Upload
	uses := map[string]int{} // of each prefix
	for _, it := range items {
		if !it.canBeUpload() {
			e.Skipped = append(e.Skipped, text.EscapeLine(it.name))
			continue
		}

		name := withoutExtension(it.name)
		uploads = append(uploads, Upload{Name: name, Path: it.path, Problem: it.problem()})
		for _, prefix := range prefixes(name) {
			uses[prefix]++
		}
	}

	for _, u := range uploads {
		ids := []string{u.Name}
		for _, prefix := range prefixes(u.Name) {
			// Most of the class has the name of the assignment. In a class of one, a single
			// word is more likely a first name, as in ann-lee.
			isCommon := 2*uses[prefix] > len(uploads)
			if isCommon && (len(uploads) > 1 || len(prefixes(prefix)) > 1) {
				ids = append(ids, strings.TrimPrefix(u.Name, prefix))
			}
		}
		u.Students = []Student{{IDs: ids}}
		e.Uploads = append(e.Uploads, u)
	}
}

// prefixes returns the beginnings of a name that end in - or _, the shortest first.
func prefixes(name string) []string {
	var all []string
	for i, r := range name {
		if r == '-' || r == '_' {
			all = append(all, name[:i+1])
		}
	}
	return all
}
