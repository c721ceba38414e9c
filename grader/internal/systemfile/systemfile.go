// Package systemfile recognises the files that an operating system adds to a folder by itself.
package systemfile

import "regexp"

var names = regexp.MustCompile(`^(\._|\.nfs)|^(\.DS_Store|desktop\.ini|Thumbs\.db)$`)

// Is reports whether a base name is that of a file which an operating system adds by itself.
// Such a file means nothing, whether it is in an upload, a course, a handout or a folder of results.
//
// macOS keeps the extended attributes of NAME in an AppleDouble file ._NAME, when it writes a tar file or
// to a USB stick. Its Finder adds .DS_Store, and Windows adds desktop.ini and Thumbs.db. NFS renames a
// file to .nfsNUMBER if it is deleted while it is open.
//
// The patterns of go:embed cannot call this function. They have the form [^.]*.py instead, since a plain
// * matches a leading dot, and a whole folder includes desktop.ini.
func Is(name string) bool { return names.MatchString(name) }
