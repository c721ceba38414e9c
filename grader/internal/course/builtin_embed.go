//go:build !handout

package course

import _ "embed" // For go:embed.

// IsHandoutBuild is true in the programs of a handout, which have no built-in course.
const IsHandoutBuild = false

//go:embed builtin.zip
var builtInZip string
