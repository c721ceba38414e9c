package text

import (
	"fmt"
	"path"
)

// A Place is a line of a file. The zero Place means that the place is not known.
type Place struct {
	File string `json:"file"` // File is a path with slashes.
	Line int    `json:"line"` // Line counts from 1, and is 0 for the whole file.
}

// IsKnown reports whether p is not the zero Place.
func (p Place) IsKnown() bool { return p.File != "" }

// In returns the place with folder prepended to its path. The zero Place stays as it is.
func (p Place) In(folder string) Place {
	if p.IsKnown() {
		p.File = path.Join(folder, p.File)
	}
	return p
}

// String returns the place in the form that editors turn into a link, such as "starter/assign.go:12".
func (p Place) String() string {
	if p.Line == 0 {
		return p.File
	}
	return fmt.Sprintf("%s:%d", p.File, p.Line)
}
