// Package deploy embeds the files that only a handout, or a folder from the command init, has, and the recipes
// that give scores.
package deploy

import "embed"

// Files has the frame of a handout, and the README of init. They are named one by one, so that an instructor's
// own files reach no program.
//
//go:embed handout/.gitattributes handout/.gitignore handout/Makefile handout/student.mk handout/README.md
//go:embed handout/.github/workflows/grade.yml handout/.gitlab-ci.yml handout/.install-runtimes.sh
//go:embed init/README.md
var Files embed.FS

// Recipes has the files with which a course's folder is graded in a container, in CI and on Gradescope.
//
//go:embed Containerfile github-class.yml kubernetes-class.yml kubernetes-volume.yml
//go:embed gradescope/run_autograder gradescope/setup.sh package.sh packages/README.md
var Recipes embed.FS
