package sandbox

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// within returns the secrets at or below path, leaving out those inside another returned secret.
// The results begin with path as it was given, even if path leads through a symbolic link.
func (s secrets) within(path string) []string {
	real, err := realPath(path)
	if err != nil {
		return nil
	}

	var found []string
	for _, secret := range slices.Sorted(slices.Values(s)) { // Sorting puts a folder before its contents.
		reached := path + strings.TrimPrefix(secret, real)
		if isWithin(secret, []string{real}) && !isWithin(reached, found) {
			found = append(found, reached)
		}
	}
	return found
}

// around returns a list of files and folders that together cover everything under path except the
// secrets. It leaves out symbolic links, since Landlock checks access at a link's target.
func (s secrets) around(path string) []string {
	inside := s.within(path)
	if inside == nil {
		return []string{path}
	}
	if inside[0] == path {
		return nil
	}

	var open []string
	entries, _ := os.ReadDir(path) // A folder that cannot be listed stays unreadable.
	for _, entry := range entries {
		if entry.Type().IsRegular() || entry.IsDir() {
			open = append(open, s.around(filepath.Join(path, entry.Name()))...)
		}
	}
	return open
}

// isWithin reports whether path is one of the folders or lies in one.
func isWithin(path string, folders []string) bool {
	for _, dir := range folders {
		if path == dir || strings.HasPrefix(path, dir+"/") {
			return true
		}
	}
	return false
}
