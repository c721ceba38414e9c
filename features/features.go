// Package features holds the scenarios of the exercise, so that the grader
// can run from any folder.
package features

import "embed"

// Files holds this whole folder, so that a file in the wrong place is noticed.
//
//go:embed all:*
var Files embed.FS
