package course

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// levelFile is the file that describes a level. Its first heading is the level's title, and its first
// link is the level's lesson.
const levelFile = "level.md"

var (
	heading  = regexp.MustCompile(`(?m)^# +(\S.*)`)
	numbered = regexp.MustCompile(`^\d+[a-z]?-(.)`)
	link     = regexp.MustCompile(`\]\(([^)\s]+)\)`)
)

// addLevel adds a new, empty level for a folder.
func (l *loader) addLevel(folder string) *Level {
	id := numbered.ReplaceAllString(folder, "$1")
	if slices.ContainsFunc(l.course.Levels, func(other *Level) bool { return other.ID == id }) {
		l.reject(path.Join(l.features.name, folder), 0, "there is already a level called "+id,
			"rename one of the folders")
	}

	level := &Level{ID: id, Title: id}
	l.course.Levels = append(l.course.Levels, level)
	return level
}

// describeLevel sets a level's title and lesson from the text of its levelFile.
func (l *loader) describeLevel(level *Level, file string, text []byte) {
	title := heading.FindSubmatch(text)
	if title == nil {
		l.reject(file, 1, "this file gives its level no title", "begin it with a line such as: # Assign by range")
		return
	}
	level.File = file
	level.Title = strings.TrimSpace(string(title[1]))

	target := link.FindSubmatch(text)
	if target == nil {
		return
	}
	level.Lesson = string(target[1])
	if IsWebLink(level.Lesson) {
		return
	}

	// Make the link relative to the parent of the features folder, where students work.
	level.Lesson = path.Join(featuresFolder, path.Base(path.Dir(file)), level.Lesson)
	if !strings.HasPrefix(level.Lesson, exerciseFolder) {
		l.reject(file, 0, "the link leads to "+level.Lesson+", which students do not get",
			"link to a file in ../../starter, or to a web address")
	}
}
