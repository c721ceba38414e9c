// Package export splits what a learning platform exports into the uploads of its students.
// Finding the program in an upload is the job of package submission.
//
// Students choose the names and the contents of their files. What is wrong with those is
// the Problem of one Upload, and never an error of the export.
package export

import (
	"cmp"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// Platform is where an export comes from.
type Platform string

// The platforms.
const (
	Canvas     Platform = "Canvas"
	Moodle     Platform = "Moodle"
	Gradescope Platform = "Gradescope"
	Folders    Platform = "folders" // a clone or an archive for each student
)

// Roster says who has handed in something.
type Roster struct {
	Platform Platform `json:"platform"`
	Uploads  []Upload `json:"uploads"` // sorted by name
	Skipped  []string `json:"skipped"` // what belongs to no upload; safe to print
}

// IsSameClass reports whether two lists of ids or names can be those of one class at two times.
// Students join and leave, so it is enough that half of the shorter list is in the other.
func IsSameClass(a, b []string) bool {
	shared := 0
	for _, id := range a {
		if slices.Contains(b, id) {
			shared++
		}
	}
	return 2*shared >= min(len(a), len(b))
}

// Upload is what one student or team has handed in.
type Upload struct {
	Name     string    `json:"name"` // unique, and safe to print and to use as a file name
	Students []Student `json:"students"`
	Late     bool      `json:"late"`

	// What identifies this version of the work. The texts are the platform's, and may be empty.
	Exported  string `json:"exported"`  // its first file or folder in the export
	Submitted string `json:"submitted"` // when it was handed in
	Status    string `json:"status"`    // if it is late or a draft: "2 days late"
	Checksum  string `json:"checksum"`  // of its names and bytes; set by package class

	// Feedback is the name that the platform expects for the student's page in a zip file, or ""
	// if it takes none for this upload.
	Feedback string `json:"feedback"`

	// Path is a folder or an archive. Only its last element means something to the student.
	Path string `json:"-"`
	// Problem says why there is nothing to grade, or is empty. It is safe to print.
	Problem string `json:"-"`
}

// Student is who an export says that an upload belongs to. Canvas and Moodle name a team as if it
// were a student, and only the gradebook shows the difference.
type Student struct {
	Name  string `json:"name"`  // as far as the platform gives it
	ID    string `json:"id"`    // the platform's, or the name of the folder; may be empty
	Email string `json:"email"` // only from Gradescope

	Anonymous bool `json:"anonymous,omitempty"` // the platform's gradebook does not have the ID
}

// Export is an open export. The paths of its uploads are valid until Close.
type Export struct {
	Roster

	temp    *sandbox.Scratch // is removed even if the grader is killed
	scratch string           // a folder in it that only the grader's user can enter
	root    string           // the folder that was given, or where the archive was unpacked
	damaged map[string]error // what could not be unpacked, by its path in root
}

// item is a file or folder at the top of an export.
type item struct {
	name  string
	path  string
	isDir bool
	err   error // why it is incomplete
}

// Open reads the folder or archive at name. The folder results, which need not exist, is
// not taken for an upload.
func Open(name, results string) (*Export, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, fmt.Errorf("the submissions cannot be read (name them with SUBMISSIONS=path): %w", err)
	}
	if isInUpload(name, results) {
		return nil, fmt.Errorf("%s is among the submissions: choose another folder with --out", results)
	}

	e := &Export{root: name, damaged: map[string]error{}}
	if e.temp, err = sandbox.NewScratch(); err != nil {
		return nil, err
	}
	if e.scratch, err = os.MkdirTemp(e.temp.Dir, "class-"); err != nil {
		e.Close()
		return nil, err
	}
	if err := e.read(!info.IsDir(), results); err != nil {
		e.Close()
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return e, nil
}

// Close removes the temporary files.
func (e *Export) Close() { e.temp.Close() }

// isInUpload reports whether results is dir, or lies in one of its folders.
func isInUpload(dir, results string) bool {
	from, _ := filepath.Abs(dir)
	to, _ := filepath.Abs(results)
	relative, err := filepath.Rel(from, to)
	return err == nil && filepath.IsLocal(relative) && (relative == "." || filepath.Dir(relative) != ".")
}

func (e *Export) read(isPacked bool, results string) error {
	if isPacked {
		if err := e.unpack(); err != nil {
			return err
		}
	}

	items, err := e.list(".", results)
	if err != nil {
		return err
	}
	if len(items) == 1 && platformOf(items) == Folders {
		inner, _ := e.list(items[0].name, results) // a file has none
		if platformOf(inner) != Folders || isPacked && isClass(inner) {
			items = inner
		}
	}

	e.Platform = platformOf(items)
	if e.Platform == Gradescope {
		if items, err = e.addGradescope(items); err != nil {
			return err
		}
	}
	if items, err = e.addPieces(items); err != nil {
		return err
	}
	e.addFolders(items)
	if len(e.Uploads) == 0 {
		return fmt.Errorf("there is no submission in it. Name an export of %s, %s or %s, "+
			"or a folder with a folder or zip file for each student", Canvas, Moodle, Gradescope)
	}

	e.nameUploads()
	return nil
}

// list returns the items in a folder of the root. Links to folders count as folders.
func (e *Export) list(dir, results string) ([]item, error) {
	entries, err := os.ReadDir(filepath.Join(e.root, dir))
	if err != nil {
		return nil, err
	}
	resultsInfo, _ := os.Stat(results) // nil if there are no results yet

	var items []item
	for _, entry := range entries {
		inRoot := path.Join(dir, entry.Name())
		it := item{name: entry.Name(), path: filepath.Join(e.root, inRoot), err: e.damaged[inRoot]}
		info, err := os.Stat(it.path)
		it.isDir = err == nil && info.IsDir()
		if it.isNobodys() || os.SameFile(info, resultsInfo) {
			continue
		}

		if !it.isDir && !entry.Type().IsRegular() {
			it.err = errNotRegular
		}
		items = append(items, it)
	}
	return items, nil
}

// isNobodys reports whether an item comes from a tool, like .git and .gitignore. A dot alone does
// not show that: Moodle calls a student with only one name ". Suharto".
func (it item) isNobodys() bool {
	_, isPiece := parsePiece(it)
	return submission.IsJunk(it.name) || strings.HasPrefix(it.name, ".") && !isPiece && !it.canBeUpload()
}

// platformOf returns the platform that has named most of the items.
func platformOf(items []item) Platform {
	count := map[Platform]int{}
	for _, it := range items {
		if it.name == gradescopeMetadata {
			return Gradescope
		}

		switch p, isPiece := parsePiece(it); {
		case p.platform == Canvas && it.isDir: // Canvas exports no folders, so this can be a clone
		case isPiece:
			count[p.platform]++
		case it.canBeUpload():
			count[Folders]++
		}
	}

	most := Folders
	for _, platform := range []Platform{Canvas, Moodle} {
		if count[platform] > count[most] {
			most = platform
		}
	}
	return most
}

// problem returns the Problem of an upload with this item.
func (it item) problem() string {
	if it.err == nil {
		return ""
	}
	return text.EscapeLine(fmt.Sprintf("%s cannot be read: %v. Hand in only the program.", it.name, it.err))
}

// nameUploads makes the names safe and unique, also where file names ignore case.
func (e *Export) nameUploads() {
	taken := map[string]bool{}
	for i, u := range e.Uploads {
		name := safeName(u.Name)
		for n := 2; taken[strings.ToLower(name)]; n++ {
			name = fmt.Sprintf("%s~%d", safeName(u.Name), n)
		}
		taken[strings.ToLower(name)] = true
		e.Uploads[i].Name = name
	}
	e.Sort()
}

// Names returns the names of the uploads.
func (r *Roster) Names() []string {
	var names []string
	for _, u := range r.Uploads {
		names = append(names, u.Name)
	}
	return names
}

// Sort sorts the uploads by name.
func (r *Roster) Sort() {
	slices.SortFunc(r.Uploads, func(a, b Upload) int { return strings.Compare(a.Name, b.Name) })
}

var notInFileName = regexp.MustCompile(`[\\/:*?"<>|]|^\.`)

func safeName(name string) string {
	const maxBytes = 150 // file systems allow 255, and a number and an extension are added

	name = notInFileName.ReplaceAllString(text.EscapeLine(name), "_")
	return text.TruncateBytes(cmp.Or(name, "_"), maxBytes)
}
