package submission

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// pollInterval is short enough that a student does not notice the wait after a save.
const pollInterval = 100 * time.Millisecond

// A Watcher notices when a student saves a file. It polls, because many network drives and
// containers do not report changes. It ignores hidden files and folders, which editors use for
// their own data, byproducts (see IsByproduct), and Python environments, which have thousands of files.
type Watcher struct {
	// Named is the folder or archive that the user has named. If it is "", all starter folders are
	// watched, including those that the student creates later.
	Named string

	// Others are further folders to watch, such as those of the course.
	Others []string

	// Ignored is the path of a file that the caller writes itself, or "". Changes to any file with
	// the same base name are ignored.
	Ignored string
}

// Snapshot returns the names, sizes and modification times of the watched files. Two snapshots are
// equal if nothing was saved between them.
func (w Watcher) Snapshot() string {
	paths := []string{w.Named}
	if w.Named == "" {
		paths = StarterFolders()
	}

	var snapshot strings.Builder
	for _, path := range append(paths, w.Others...) {
		w.list(&snapshot, path)
	}
	return snapshot.String()
}

// Wait blocks until the snapshot differs from last, and returns the new snapshot. It returns an
// error only if ctx ends first.
func (w Watcher) Wait(ctx context.Context, last string) (string, error) {
	for {
		select {
		case <-ctx.Done():
			return last, ctx.Err()
		case <-time.After(pollInterval):
		}

		if snapshot := w.Snapshot(); snapshot != last {
			return snapshot, nil
		}
	}
}

// list writes a line for each file in and below a folder, or one line for an archive.
func (w Watcher) list(out io.Writer, root string) {
	if info, err := os.Stat(root); err == nil && !info.IsDir() {
		fmt.Fprintln(out, root, info.Size(), info.ModTime())
		return
	}

	entries, _ := os.ReadDir(root) // The folder may just have been deleted.
	if isPythonEnvironment(namesOf(entries)) {
		return
	}

	for _, entry := range entries {
		if isHidden(entry.Name()) || IsByproduct(entry.Name()) || entry.Name() == filepath.Base(w.Ignored) {
			continue
		}

		path := filepath.Join(root, entry.Name())
		if entry.IsDir() {
			w.list(out, path)
		} else if info, err := entry.Info(); err == nil {
			fmt.Fprintln(out, path, info.Size(), info.ModTime())
		}
	}
}
