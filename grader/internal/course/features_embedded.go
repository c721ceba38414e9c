//go:build !handout

package course

import (
	"io/fs"

	"muster/features"
)

// ownFeatures returns the feature files that were built into the program.
func ownFeatures() (fs.FS, error) { return features.Files, nil }
