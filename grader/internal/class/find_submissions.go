// Package class grades many submissions, several at a time. Each is graded by
// the grade command in a process of its own, so that a crash costs one result.
//
// The results are files in a Store. A class that was stopped can be continued,
// and the parts of a class that several machines have graded can be merged.
package class

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"muster/grader/internal/text"
)

// Submission is a folder to grade.
type Submission struct {
	Name string // in the results; unique, and safe to print on one line
	Dir  string
}

// Find returns the folders in dir as submissions, sorted by name. Links to
// folders count. Hidden folders do not, nor does the one that the results are
// written to. If the program lies in a folder within a submission, that is its Dir.
func Find(dir, results string) ([]Submission, error) {
	if isInside(dir, results) {
		return nil, fmt.Errorf("%s is among the submissions: choose another folder for the results with --out", results)
	}
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("the submissions cannot be read (name their folder with SUBMISSIONS=path): %w", err)
	}
	resultsInfo, _ := os.Stat(results) // nil if there are no results yet
	var all []Submission
	names := map[string]bool{}
	for _, entry := range entries {
		path := filepath.Join(dir, entry.Name())
		info, err := os.Stat(path)
		if err != nil || !info.IsDir() || isHidden(entry.Name()) || os.SameFile(info, resultsInfo) {
			continue
		}
		name := uniqueName(entry.Name(), names)
		names[name] = true
		all = append(all, Submission{name, programFolder(path)})
	}
	if len(all) == 0 {
		return nil, fmt.Errorf("there is no folder in %s", dir)
	}
	return all, nil
}

// isInside reports whether results is dir or lies in one of its folders, where
// it would be graded as a part of a submission.
func isInside(dir, results string) bool {
	from, _ := filepath.Abs(dir)
	to, _ := filepath.Abs(results)
	relative, err := filepath.Rel(from, to)
	return err == nil && filepath.IsLocal(relative) && (relative == "." || filepath.Dir(relative) != ".")
}

// uniqueName returns the name of a folder in the results. It becomes the name
// of a file, so it must not be too long.
func uniqueName(folder string, taken map[string]bool) string {
	const maxBytes = 150
	name := text.TruncateBytes(text.EscapeLine(folder), maxBytes)
	unique := name
	for n := 2; taken[unique]; n++ {
		unique = fmt.Sprintf("%s~%d", name, n)
	}
	return unique
}

// programFolder returns the folder below dir that holds the program, as students
// often hand in a folder within a folder. It returns dir if that holds it, or if
// it cannot tell which one does.
func programFolder(dir string) string {
	const maxDepth = 4
	if found := programsBelow(dir, maxDepth); len(found) == 1 {
		return found[0]
	}
	return dir
}

// programsBelow returns the highest folders with a file that belongs to a program.
func programsBelow(dir string, depth int) []string {
	entries, err := os.ReadDir(dir)
	if err != nil || depth == 0 {
		return nil
	}
	var found []string
	for _, entry := range entries {
		name := entry.Name()
		switch {
		case isHidden(name):
		case entry.IsDir():
			found = append(found, programsBelow(filepath.Join(dir, name), depth-1)...)
		case name == "run" || name == "go.mod" || filepath.Ext(name) == ".go":
			return []string{dir}
		}
	}
	return found
}

// isHidden reports whether a file or folder is not a student's work: its name
// begins with a dot, as .git and .DS_Store, or macOS added it to a zip file.
func isHidden(name string) bool { return strings.HasPrefix(name, ".") || name == "__MACOSX" }

// Shard is a part of a class: number Index, from 1, of Count parts.
type Shard struct{ Index, Count int }

// Set parses a shard that is written as "2/5".
func (s *Shard) Set(value string) error {
	var parsed Shard
	_, err := fmt.Sscanf(value, "%d/%d", &parsed.Index, &parsed.Count)
	if err != nil || parsed.Index < 1 || parsed.Index > parsed.Count || fmt.Sprintf("%d/%d", parsed.Index, parsed.Count) != value {
		return fmt.Errorf("%q is not a part of a class; 2/5 is the second of five parts", value)
	}
	*s = parsed
	return nil
}

// Of returns the submissions of this part. Each submission is in one part, and
// the sizes of the parts differ by one at most.
func (s Shard) Of(all []Submission) []Submission {
	var part []Submission
	for i := s.Index - 1; i < len(all); i += s.Count {
		part = append(part, all[i])
	}
	return part
}
