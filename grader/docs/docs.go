// Package docs embeds the guides, which the command init writes beside a course.
package docs

import "embed"

// Files has the guides. systemfile.Is explains the form of the pattern.
//
//go:embed [^.]*.md
var Files embed.FS
