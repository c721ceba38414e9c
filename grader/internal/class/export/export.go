// Package export splits what a learning platform exports into the uploads of its students.
// Finding the program in an upload is the job of package submission.
//
// Students choose the names and the contents of their files. So a bad name or content is reported in
// the Problem field of that Upload, and never makes the whole export fail.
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

// These are the platforms whose exports Open recognises.
const (
	Canvas     Platform = "Canvas"
	Moodle     Platform = "Moodle"
	Gradescope Platform = "Gradescope"

	// Folders is not a real platform. It means a plain folder that contains a Git clone or an
	// archive for each student.
	Folders Platform = "folders"
)

// Roster lists the uploads in an export.
type Roster struct {
	Platform Platform `json:"platform"`

	// Assignment identifies the assignment, if the export names it. Only that of Gradescope does.
	Assignment string `json:"assignment,omitempty"`

	// Uploads is sorted by name.
	Uploads []Upload `json:"uploads"`

	// Skipped describes the files that belong to no upload. The texts are safe to print.
	Skipped []string `json:"skipped"`
}

// IsSameClass reports whether two lists of ids or names could be from the same class at different
// times. Students join and leave, so it is enough if half of the shorter list also appears in the
// longer one.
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
	// Name is unique in the export, and is safe to print and to use as a file name.
	Name string `json:"name"`

	Students []Student `json:"students"`
	Late     bool      `json:"late"`

	// Exported is the name of the upload's first file or folder in the export.
	Exported string `json:"exported"`

	// Submitted is the submission time, in the platform's own format. It may be empty.
	Submitted string `json:"submitted"`

	// Status marks late work or a draft in the platform's words, such as "2 days late". It is empty
	// otherwise.
	Status string `json:"status"`

	// MayBeLate is true if Status may mark late work in a language that Muster does not know.
	MayBeLate bool `json:"-"`

	// Checksum covers the names and bytes in the upload. Package class sets it.
	Checksum string `json:"checksum"`

	// Feedback is the name that the platform expects for the student's page in a zip file of
	// feedback. It is "" if the platform accepts no page for this upload.
	Feedback string `json:"feedback"`

	// Path is the path of the upload's folder or archive. The student would recognise only its last
	// element.
	Path string `json:"-"`
	// Problem says why there is nothing to grade, or is empty. It is safe to print.
	Problem string `json:"-"`
}

// NeedsZippedPage reports whether the file that Feedback names must be a zip file with the
// FeedbackPage in it. Otherwise that file is the page itself.
func (u Upload) NeedsZippedPage() bool { return isZip(u.Feedback) }

// Student is an owner of an upload, as named in the export. Canvas and Moodle export a team as if
// it were one student, so only the gradebook can distinguish the two.
type Student struct {
	// Name is the student's name as the export gives it, and may be empty.
	Name string `json:"name"`

	// ID is the platform's id of the student, or else the name of the folder. It may be empty.
	ID string `json:"id"`

	// Email is set only by Gradescope.
	Email string `json:"email"`

	// Anonymous is true if grading is anonymous. ID is then a pseudonym, which does not appear in
	// the platform's gradebook.
	Anonymous bool `json:"anonymous,omitempty"`
}

// Export is an open export. The paths of its uploads are valid until Close.
type Export struct {
	Roster

	// temp holds the temporary files. It is removed even if the grader is killed.
	temp *sandbox.Scratch

	// root is the folder that was given, or the folder into which the archive was unpacked.
	root     string
	isPacked bool

	// damaged maps each item that could not be unpacked, by its path relative to root, to the
	// error.
	damaged map[string]error
}

// item is a file or folder at the top of an export.
type item struct {
	name  string
	path  string
	isDir bool

	// err says why the item is incomplete or unreadable, or is nil.
	err error
}

// Open reads the export at name, which is a folder or an archive. results is the folder for the
// grader's output. That folder need not exist; if it is inside the export, it is not treated as an
// upload. The caller must close the Export.
func Open(name, results string) (*Export, error) {
	info, err := os.Stat(name)
	if err != nil {
		return nil, fmt.Errorf("the submissions cannot be read: %w. Name the export, or the folder that has them", err)
	}
	if isInUpload(name, results) {
		return nil, fmt.Errorf("%s is among the submissions: choose another folder with --out", results)
	}

	e := &Export{root: name, isPacked: !info.IsDir(), damaged: map[string]error{}}
	if e.temp, err = sandbox.NewScratch(); err != nil {
		return nil, err
	}
	if err := e.read(results); err != nil {
		e.Close()
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return e, nil
}

// HasClones reports whether the export is a folder with a folder for each student. Unlike a download, such
// a folder is updated where it is.
func (e *Export) HasClones() bool {
	isNoClone := func(u Upload) bool {
		info, err := os.Stat(u.Path)
		return err != nil || !info.IsDir()
	}
	return e.Platform == Folders && !e.isPacked && !slices.ContainsFunc(e.Uploads, isNoClone)
}

// Close removes the temporary files.
func (e *Export) Close() { e.temp.Close() }

// isInUpload reports whether results is dir itself, or lies inside a subfolder of dir, which would
// be a student's upload. A direct child of dir is allowed.
func isInUpload(dir, results string) bool {
	from, _ := filepath.Abs(dir)
	to, _ := filepath.Abs(results)
	relative, err := filepath.Rel(from, to)
	return err == nil && filepath.IsLocal(relative) && (relative == "." || filepath.Dir(relative) != ".")
}

func (e *Export) read(results string) error {
	if e.isPacked {
		if err := e.unpack(); err != nil {
			return err
		}
	}

	items, err := e.list(".", results)
	if err != nil {
		return err
	}
	if len(items) == 1 && platformOf(items) == Folders {
		// A single item may be a folder that wraps the real export. If the item is a file, inner is
		// empty.
		inner, _ := e.list(items[0].name, results)
		if platformOf(inner) != Folders || e.isPacked && isClass(inner) {
			e.Assignment = gradescopeFolder.FindString(items[0].name)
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
	resultsInfo, _ := os.Stat(results) // resultsInfo is nil if there are no results yet.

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

// isNobodys reports whether an item comes from a tool, like .git and .gitignore, and so belongs to
// no student. A leading dot is not enough to decide: if a student has only one name, Moodle writes
// it as ". Suharto".
func (it item) isNobodys() bool {
	_, isPiece := parsePiece(it)
	return submission.IsJunk(it.name) || strings.HasPrefix(it.name, ".") && !isPiece && !it.canBeUpload()
}

// platformOf returns the platform whose naming scheme fits the most items.
func platformOf(items []item) Platform {
	count := map[Platform]int{}
	for _, it := range items {
		if it.name == gradescopeMetadata {
			return Gradescope
		}

		switch p, isPiece := parsePiece(it); {
		case p.platform == Canvas && it.isDir: // Canvas exports no folders, so this may be a Git clone.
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

// problem returns the text for Upload.Problem if the item cannot be read, and otherwise "".
func (it item) problem() string {
	if it.err == nil {
		return ""
	}
	return text.EscapeLine(fmt.Sprintf("%s cannot be read: %v. Hand in only the program.", it.name, it.err))
}

// nameUploads makes the uploads' names safe and unique, even on a file system that ignores case.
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

// Find returns the index of the upload that takes the place of one from another export, or -1. It has
// the same name, or one of the same students. A student's name may change, and a team's members.
func (r *Roster) Find(other Upload) int {
	if i := slices.IndexFunc(r.Uploads, func(u Upload) bool { return u.Name == other.Name }); i >= 0 {
		return i
	}
	ids := other.ids()
	isShared := func(id string) bool { return slices.Contains(ids, id) }
	return slices.IndexFunc(r.Uploads, func(u Upload) bool { return slices.ContainsFunc(u.ids(), isShared) })
}

// Lacks returns those of the given uploads that have a student without an upload in r.
func (r *Roster) Lacks(others []Upload) []Upload {
	var lacking []Upload
	for _, other := range others {
		isMissing := func(s Student) bool { return r.Find(Upload{Name: other.Name, Students: []Student{s}}) < 0 }
		if slices.ContainsFunc(other.Students, isMissing) {
			lacking = append(lacking, other)
		}
	}
	return lacking
}

// ids returns the ids and addresses of the upload's students, in the form in which they are compared.
func (u Upload) ids() []string {
	var ids []string
	for _, s := range u.Students {
		for _, id := range []string{s.ID, s.Email} {
			if id != "" {
				ids = append(ids, text.Fold(id))
			}
		}
	}
	return ids
}

// Sort sorts the uploads by name.
func (r *Roster) Sort() {
	slices.SortFunc(r.Uploads, func(a, b Upload) int { return strings.Compare(a.Name, b.Name) })
}

var notInFileName = regexp.MustCompile(`[\\/:*?"<>|]|^\.`)

func safeName(name string) string {
	// File systems allow 255 bytes. This limit leaves room for a suffix such as "~2", and an
	// extension.
	const maxBytes = 150

	name = notInFileName.ReplaceAllString(text.EscapeLine(name), "_")
	return text.TruncateBytes(cmp.Or(name, "_"), maxBytes)
}
