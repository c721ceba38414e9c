package submission

import (
	"path"
	"strings"

	"muster/grader/internal/systemfile"
)

// scratchFile is the name, without its extension, under which VS Code's Code Runner saves the selected
// lines in order to run them. It leaves that file behind, and such a fragment does not compile.
const scratchFile = "tempCodeRunnerFile"

// IsByproduct reports whether a base name is that of a system file or of Code Runner's scratch file.
// Neither is ever a part of a program or of a starter. IsJunk is for the search through an upload or an
// export instead, and also covers the folders of tools, such as .git.
func IsByproduct(name string) bool {
	return systemfile.Is(name) || strings.TrimSuffix(name, path.Ext(name)) == scratchFile
}
