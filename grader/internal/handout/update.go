package handout

import (
	"compress/gzip"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/disk"
	"muster/grader/internal/filelist"
	"muster/grader/internal/text"
)

// A handout has a filelist.List in course.CurrentList, so that an update cannot destroy what a person has written.

// Written says what WriteRepository has done besides writing the files.
type Written struct {
	// Others has the sorted names of the files and folders at the top of Dir that Muster has not written.
	Others []string

	// Backup is the path of an archive with the files that a handout without a list has lost, or "".
	Backup string
}

// Archive returns the path of the file that has the whole handout, for students without Git.
func (h Handout) Archive() string { return h.beside(".tar.gz") }

// beside returns the path of a file beside Dir, whose name is that of Dir with a suffix.
func (h Handout) beside(suffix string) string {
	dir := filepath.Clean(h.Dir)
	if name := filepath.Base(dir); name == "." || name == ".." {
		dir, _ = filepath.Abs(dir)
	}
	return dir + suffix
}

// WriteRepository writes the students' files and the Archive, and deletes the files that only the last
// handout had. With a URL, the programs are added to ProgramsDir. The file paths in c must be relative to
// Source. If a person's file is in the way, WriteRepository changes nothing, and returns an error.
func (h Handout) WriteRepository(c *course.Course, programs Programs) (Written, error) {
	var w Written
	files, err := h.readFiles(c)
	if err != nil {
		return w, err
	}
	published, err := h.addPrograms(files, programs)
	if err != nil {
		return w, err
	}
	addLists(files)

	u, err := h.planUpdate(files)
	if err != nil {
		return w, err
	}
	h.removeLitter()
	if len(u.doubtful) > 0 {
		if w.Backup, err = h.backUp(u.doubtful); err != nil {
			return w, err
		}
	}

	for name, content := range published {
		if err := writeFile(h.ProgramsDir(), name, content); err != nil {
			return w, err
		}
	}
	if err := h.update(files, u); err != nil {
		return w, fmt.Errorf("%w.\n\nThe handout is unfinished. "+
			"Remove the cause, and repeat the command before you publish anything", err)
	}
	w.Others, err = h.otherEntries(files)
	return w, err
}

// addLists adds the two lists of the files; see course.ListsFolder.
func addLists(files map[string][]byte) {
	sums := filelist.List{}
	for name, content := range files {
		sums.Set(name, content)
	}
	list := sums.Bytes()
	files[course.CurrentList] = list
	files[ownName(list)] = list
}

// ownName returns the name of the copy of a list that stays when a student unpacks the next handout.
func ownName(list []byte) string {
	return fmt.Sprintf("%s/%.12s.txt", course.ListsFolder, filelist.Sum(list))
}

// IsComplete reports whether Dir has a handout with a list, and no update of it is under way. An update removes the
// copy of the list before any rule, and its own list has no copy.
func (h Handout) IsComplete() bool {
	list, _ := os.ReadFile(filepath.Join(h.Dir, course.CurrentList)) // No copy has the name of an empty list.
	_, err := os.Stat(filepath.Join(h.Dir, ownName(list)))
	return err == nil
}

// A plan says what an update does to the files that are in Dir.
type plan struct {
	// oldPrograms names the archives to delete, and outdated the other files. Some of those may not exist.
	oldPrograms, outdated []string

	// during is the list for the time of the update. It has the files as they are, and as they will be.
	during filelist.List

	// doubtful has the files that are replaced or deleted, although no list says that Muster wrote them.
	doubtful map[string][]byte
}

// planUpdate compares Dir with the files of the new handout. It returns an error if a person's file would be
// lost, would be a part of the students' course, or is a hidden rule.
func (h Handout) planUpdate(files map[string][]byte) (plan, error) {
	p := plan{during: filelist.List{}, doubtful: map[string][]byte{}}
	if _, err := os.Lstat(h.Archive()); err == nil && !isOwnArchive(h.Archive()) {
		return p, fmt.Errorf("%s is not from Muster, and would be replaced. Nothing was changed: "+
			"move that file, and repeat the command", h.Archive())
	}

	listed, listErr := filelist.Read(filepath.Join(h.Dir, course.CurrentList))
	present, err := h.presentFiles()
	if err != nil {
		return p, err
	}

	// A run that was stopped may have left the folder of a file that it did not get to write, or has deleted.
	for name := range listed {
		if _, err := os.Lstat(filepath.Join(h.Dir, name)); errors.Is(err, fs.ErrNotExist) {
			p.outdated = append(p.outdated, name)
		}
	}

	for _, name := range present {
		if disk.IsTemporary(name) {
			p.outdated = append(p.outdated, name)
			continue
		}

		next, isWritten := files[name]
		isEarlierPage := listErr != nil && strings.HasPrefix(name, "starter/") && isHandedOut(name)
		if !isWritten && listed[name] == nil && !isInOwnFolder(name) && !isEarlierPage {
			if err := checkNotHidden(h.Dir, name); err != nil { // The file stays, and Git would publish it.
				return p, err
			}
			continue
		}
		if !isWritten && isGraderArchive(name) {
			p.oldPrograms = append(p.oldPrograms, name)
		} else if !isWritten {
			p.outdated = append(p.outdated, name)
		}

		content, err := os.ReadFile(filepath.Join(h.Dir, name))
		if err != nil {
			return p, err
		}
		isKnown := listed.Has(name, content) || isWritten && filelist.Sum(content) == filelist.Sum(next)
		if !isKnown && !isGenerated(name, content) {
			p.doubtful[name] = content
		}
		p.during.Set(name, content)
	}
	for name, content := range files {
		p.during[name] = append(p.during[name], filelist.Sum(content))
	}

	// Without a list, every file that changes is in doubt, so the update goes on and keeps a copy.
	if listErr == nil && len(p.doubtful) > 0 {
		return p, fmt.Errorf("these files in %s are not as Muster wrote them, so an update would lose them:\n\n%s\n"+
			"Nothing was changed. Make your changes in your course's folder instead. Its %s has the README, and "+
			"takes your own version of any file beside that, such as .gitignore. "+
			"Then move these files out of the handout, and repeat the command",
			h.Dir, listNames(slices.Sorted(maps.Keys(p.doubtful))), builtin.FrameFolder)
	}
	return p, nil
}

// isInOwnFolder reports whether a file lies where only Muster's files may. One of a person's in the course's
// folders would change the students' course.
func isInOwnFolder(name string) bool {
	top, _, _ := strings.Cut(name, "/")
	return top == "features" || top == "golden" || top == course.ListsFolder ||
		top == programsFolder && isGraderArchive(name)
}

var (
	listName = regexp.MustCompile(`^` + regexp.QuoteMeta(course.ListsFolder) + `/(files|[0-9a-f]+)\.txt$`)

	// plainSettings matches a settingsFile, even if the instructor has deleted its line with the URL.
	plainSettings = regexp.MustCompile(`\A((# Where the Makefile|FROM =|BUILD =).*\s*)*\z`)
)

// isGenerated reports whether a file has nothing that a person could have written, whatever its checksum is.
func isGenerated(name string, content []byte) bool {
	return listName.MatchString(name) || isGraderArchive(name) || name == settingsFile && plainSettings.Match(content)
}

// presentFiles returns the files in Dir, except for byproducts and those of the toolEntries. It returns an
// error for a link to a folder, through which an update would change files elsewhere.
func (h Handout) presentFiles() ([]string, error) {
	entries, _ := readDir(h.Dir) // A new handout has no folder yet.

	var names []string
	for _, entry := range entries {
		if slices.Contains(toolEntries, entry.Name()) {
			continue
		}

		found := []string{entry.Name()}
		if entry.IsDir() {
			var err error
			if found, err = listFiles(os.DirFS(h.Dir), entry.Name()); err != nil {
				return nil, err
			}
		}
		names = append(names, found...)
	}

	for _, name := range names {
		if info, err := os.Stat(filepath.Join(h.Dir, name)); err == nil && info.IsDir() {
			return nil, fmt.Errorf("%s is a link to a folder: remove it from the handout", filepath.Join(h.Dir, name))
		}
	}
	return names, nil
}

// listNames returns a line for each of the first names.
func listNames(names []string) string {
	const maxNames = 12

	s := &text.Screen{}
	s.List(maxNames, len(names), "  ", func(i int) { s.Paste("  " + text.EscapeLine(names[i])) })
	return s.String()
}

// update carries out a plan, in an order that lets the next run go on from any point at which a kill or a full
// disk stops this one, whatever the course is by then.
//
// The list serves as a write-ahead log: while the files are written, it has both the old and the new checksum of
// each, so that neither content seems to be a person's. The outdated files go before that, since one may be a rule
// that is now hidden. The old programs go only once checksumFile names the new ones, since GatherPrograms may have
// no other copy of them. The settings are written last, so that new programs count as new until the job is done.
func (h Handout) update(files map[string][]byte, p plan) error {
	if _, err := os.Stat(filepath.Join(h.Dir, settingsFile)); err != nil {
		if err := writeFile(h.Dir, settingsFile, nil); err != nil { // Check recognises a handout by this file.
			return err
		}
	}
	if err := h.remove(p.outdated); err != nil {
		return err
	}
	if err := writeFile(h.Dir, course.CurrentList, p.during.Bytes()); err != nil {
		return err
	}

	for _, name := range slices.Sorted(maps.Keys(files)) {
		if name == checksumFile || name == course.CurrentList || name == settingsFile {
			continue
		}
		if err := writeFile(h.Dir, name, files[name]); err != nil {
			return err
		}
	}
	if err := writeFile(h.Dir, checksumFile, files[checksumFile]); err != nil {
		return err
	}
	if err := h.remove(p.oldPrograms); err != nil {
		return err
	}

	if err := writeArchive(h.Archive(), files); err != nil {
		return err
	}
	if err := writeFile(h.Dir, course.CurrentList, files[course.CurrentList]); err != nil {
		return err
	}
	return writeFile(h.Dir, settingsFile, files[settingsFile])
}

// remove deletes those of the files in Dir that exist, and the folders above them that are then empty.
func (h Handout) remove(names []string) error {
	for _, name := range names {
		if err := os.Remove(filepath.Join(h.Dir, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
		for dir := path.Dir(name); dir != "."; dir = path.Dir(dir) {
			_ = os.Remove(filepath.Join(h.Dir, dir)) // This removes only an empty folder.
		}
	}
	return nil
}

// removeLitter removes the temporary files that a killed run has left outside Dir. Those in Dir are outdated files.
func (h Handout) removeLitter() {
	disk.RemoveTemporary(h.Source)
	disk.RemoveTemporary(h.ProgramsDir())
	disk.RemoveTemporary(filepath.Dir(h.Archive()))
	if target, err := filepath.EvalSymlinks(h.Archive()); err == nil {
		disk.RemoveTemporary(filepath.Dir(target))
	}
}

// otherEntries returns the names at the top of Dir that belong neither to files nor to toolEntries.
func (h Handout) otherEntries(files map[string][]byte) ([]string, error) {
	isOwn := map[string]bool{}
	for name := range files {
		top, _, _ := strings.Cut(name, "/")
		isOwn[top] = true
	}

	var others []string
	entries, err := readDir(h.Dir)
	for _, entry := range entries {
		if name := entry.Name(); !isOwn[name] && !slices.Contains(toolEntries, name) {
			others = append(others, name)
		}
	}
	return others, err
}

// backUp writes files into an archive beside Dir, and returns its path.
func (h Handout) backUp(files map[string][]byte) (string, error) {
	archive, err := pack(files, nil)
	if err != nil {
		return "", err
	}
	name := h.beside(fmt.Sprintf("-earlier-%.8s.tar.gz", filelist.Sum(archive)))
	return name, writeFile("", name, archive)
}

func writeArchive(name string, files map[string][]byte) error {
	archive, err := pack(files, nil)
	if err != nil {
		return err
	}
	return writeFile("", name, archive)
}

// isOwnArchive reports whether pack has made a file.
func isOwnArchive(name string) bool {
	file, err := os.Open(name)
	if err != nil {
		return false
	}
	defer file.Close()

	r, err := gzip.NewReader(file)
	return err == nil && r.Comment == packedBy
}
