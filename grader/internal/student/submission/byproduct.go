package submission

import (
	"path"
	"regexp"
	"strings"
)

var systemFile = regexp.MustCompile(`^(\._|\.nfs)|^(\.DS_Store|desktop\.ini|Thumbs\.db)$`)

// IsSystemFile reports whether a base name is that of a file which an operating system adds by itself.
// Such a file means nothing, whether it is in an upload, a course, a handout or a folder of results.
//
// macOS keeps the extended attributes of NAME in an AppleDouble file ._NAME, when it writes a tar file or
// to a USB stick. Its Finder adds .DS_Store, and Windows adds desktop.ini and Thumbs.db. NFS renames a
// file to .nfsNUMBER if it is deleted while it is open.
//
// The patterns of go:embed cannot call this function. They have the form [^.]*.py instead, since a plain
// * matches a leading dot, and a whole folder includes desktop.ini.
func IsSystemFile(name string) bool { return systemFile.MatchString(name) }

// scratchFile is the name, without its extension, under which VS Code's Code Runner saves the selected
// lines in order to run them. It leaves that file behind, and such a fragment does not compile.
const scratchFile = "tempCodeRunnerFile"

// IsByproduct reports whether a base name is that of a system file or of Code Runner's scratch file.
// Neither is ever a part of a program or of a starter. IsJunk is for the search through an upload or an
// export instead, and also covers the folders of tools, such as .git.
func IsByproduct(name string) bool {
	return IsSystemFile(name) || strings.TrimSuffix(name, path.Ext(name)) == scratchFile
}
