// Package deploy embeds the files that only a handout, or a folder from the command init, has. The recipes
// for CI lie beside them.
package deploy

import "embed"

// Files has the folder handout, with its dot files, and the README of init.
//
//go:embed all:handout init/README.md
var Files embed.FS
