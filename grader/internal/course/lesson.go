package course

import (
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"strings"

	"muster/grader/internal/course/scenario"
)

// readLabel begins the line below Feature that links a rule to its section of the exercise. The
// link is written as students see it in a report.
const readLabel = "Read:"

// exerciseFolder is the folder of the texts that students receive.
const exerciseFolder = "starter/"

// An Exercise maps the file name of each Markdown page in the starter folder to the page's text.
type Exercise map[string]string

// readExercise reads the Markdown pages in the folder starter, which it looks for in the same places
// as the golden folder. The exercise is optional, so unreadable pages are skipped.
func (s Sources) readExercise(features tree) (exercise Exercise, root string) {
	folder, err := s.findBeside(features, path.Clean(exerciseFolder), "")
	if err != nil {
		return nil, ""
	}

	exercise = Exercise{}
	for _, page := range scenario.Glob(folder, "*.md") {
		if source, err := fs.ReadFile(folder, page); err == nil {
			exercise[page] = scenario.PlainText(source)
		}
	}
	root, _ = filepath.Split(folder.dir)
	return exercise, root
}

// IsWebLink reports whether the Lesson of a level or a rule is a web address, and not a file.
func IsWebLink(link string) bool { return strings.Contains(link, "://") }

// takeLesson removes the line with readLabel from the description of a feature, and returns its
// link. It returns "" if there is no such line.
func (l *loader) takeLesson(feature *scenario.Feature) string {
	var links []string
	var rest strings.Builder
	for line := range strings.Lines(feature.Description) {
		if link, ok := strings.CutPrefix(strings.TrimSpace(line), readLabel); ok {
			links = append(links, strings.TrimSpace(link))
		} else {
			rest.WriteString(line)
		}
	}
	feature.Description = rest.String()
	if links == nil {
		return ""
	}

	link := strings.Join(links, " ")
	isHandedOut := IsWebLink(link) || strings.HasPrefix(path.Clean(link), exerciseFolder)
	if !isHandedOut || strings.ContainsAny(link, " \t[") {
		l.reject(feature.File, feature.Line,
			fmt.Sprintf("%s needs one link that students can follow, not %q", readLabel, link),
			"write a web address, or a line such as: Read: starter/README.md#one-topic")
	}
	return link
}
