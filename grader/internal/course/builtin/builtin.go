// Package builtin has the files that an installed Muster carries: the shipped course, the guides, the
// recipes, and the frame of a handout.
//
// All but the course are embedded where they are. The course is not, since an instructor keeps hidden
// rules in its folders. The folder shipped has a copy, which only go generate refreshes.
package builtin

import (
	"embed"
	"io/fs"
	"maps"
	"path"
	"strings"

	"muster/grader/deploy"
	"muster/grader/docs"
)

// shipped is the copy. systemfile.Is explains the form of the patterns.
//
//go:generate go test -tags slow -run TestCopyIsCurrent -refresh
//go:embed shipped/LICENSE shipped/dot.gitattributes shipped/dot.gitignore shipped/*/[^.]*.md
//go:embed shipped/features/*/level.md shipped/features/*/[^.]*.feature
//go:embed shipped/golden/[^.]*.bin shipped/golden/[^.]*.golden
var shipped embed.FS

// dotPrefix stands for the leading dot of a name in the copy. Otherwise Git would obey the file there.
const dotPrefix = "dot."

// These folders have the recipes and the frame of a handout, in Muster's source and beside a course.
const (
	RecipesFolder = "grader/deploy"
	FrameFolder   = RecipesFolder + "/handout"
)

// editableFrame names the files of the frame that an instructor may want to change. The others have to fit
// the programs, so Workspace leaves them out.
var editableFrame = []string{"README.md", ".github/workflows/grade.yml", ".gitlab-ci.yml", ".install-runtimes.sh"}

// Course returns a folder of the shipped course: features, golden or starter.
func Course(folder string) (fs.FS, error) { return fs.Sub(shipped, path.Join("shipped", folder)) }

// Exercise returns the pages of the exercise, keyed by paths such as "starter/README.md".
func Exercise() map[string][]byte { return read(shipped, "shipped/starter", "starter") }

// Frame returns the files that a handout has besides its course and its programs, keyed by their paths in it.
func Frame() map[string][]byte {
	files := read(deploy.Files, "handout", "")
	maps.Copy(files, read(shipped, "shipped/LICENSE", "LICENSE"))
	maps.Copy(files, read(docs.Files, "lab.md", "lab.md"))
	return files
}

// Workspace returns the files of a new course's folder, which have the same paths as in Muster's source.
func Workspace() map[string][]byte {
	files := map[string][]byte{}
	for name, content := range read(shipped, "shipped", "") {
		if rest, isDotFile := strings.CutPrefix(name, dotPrefix); isDotFile {
			name = "." + rest
		}
		files[name] = content
	}
	maps.Copy(files, read(docs.Files, ".", "grader/docs"))
	maps.Copy(files, read(deploy.Recipes, ".", RecipesFolder))
	maps.Copy(files, read(deploy.Files, "init/README.md", "README.md"))

	for _, name := range editableFrame {
		maps.Copy(files, read(deploy.Files, path.Join("handout", name), path.Join(FrameFolder, name)))
	}
	return files
}

// ModeOf returns the permissions of a file of the Workspace, before the umask. Embedding loses them, and Gradescope
// starts its two scripts directly.
func ModeOf(name string) fs.FileMode {
	if path.Dir(name) == path.Join(RecipesFolder, "gradescope") {
		return 0o777
	}
	return 0o666
}

// read returns an embedded file, or those in an embedded folder. Their paths begin with to in place of from.
func read(embedded embed.FS, from, to string) map[string][]byte {
	files := map[string][]byte{}

	// Reading what is embedded cannot fail.
	_ = fs.WalkDir(embedded, from, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			below := strings.TrimPrefix(strings.TrimPrefix(name, from), "/")
			files[path.Join(to, below)], err = embedded.ReadFile(name)
		}
		return err
	})
	return files
}
