// Package docs embeds the guides, which the command init writes beside a course.
package docs

import "embed"

// Files has the guides. They are named one by one, so that an instructor's own notes reach no program.
//
//go:embed ci.md install.md instructors.md lab.md platforms.md reference.md sandbox.md scenarios.md
//go:embed troubleshooting.md
var Files embed.FS
