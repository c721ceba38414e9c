//go:build handout

package course

// IsHandoutBuild is true in the programs of a handout, which have no built-in course.
const IsHandoutBuild = true

const builtInZip = ""
