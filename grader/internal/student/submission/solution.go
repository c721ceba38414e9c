package submission

import (
	_ "embed"
	"fmt"
	"path"
	"strings"

	"muster/grader/internal/kafka/group"
)

// solutionSums has a solutionLine for the decoder and for the range assignor of the course's solution in
// each language. Students receive the grader, so it must not contain the solutions themselves.
//
//go:generate go test -tags slow -run TestSolutionSums -update
//go:embed checksums/solution.sum
var solutionSums string

// solutionLine returns the name of the starter's file for op, and the codeChecksum of content.
func (l Language) solutionLine(op group.Op, content []byte) string {
	_, file := l.Function(op)
	return sumLine(file, codeChecksum(file, content))
}

func sumLine(file, sum string) string { return fmt.Sprintf("%s %x", file, sum) }

// isSolutionFile reports whether content is any file of the language's solution, apart from names and layout.
func (l Language) isSolutionFile(content []byte) bool {
	sum := codeChecksum(l.MainFile(), content)
	for _, f := range languages[l].functions {
		if strings.Contains(solutionSums, sumLine(f.file, sum)) {
			return true
		}
	}
	return false
}

// IsSolution reports whether the program's decoder and range assignor are those of the course's own
// solution, apart from names, strings, comments and layout.
func (s *Submission) IsSolution() bool {
	return s.Language != Other && s.usesSolution(group.Decode) && s.usesSolution(group.Assign)
}

// usesSolution reports whether the program answers op with the solution's file. A copy of that file which
// only lies beside the student's own function does not count.
func (s *Submission) usesSolution(op group.Op) bool {
	isSolution := func(content []byte) bool {
		return strings.Contains(solutionSums, s.Language.solutionLine(op, content))
	}

	if graded := s.withoutPackageLine(s.gradedFile(op)); s.Language.hasBegun(graded, op) {
		return isSolution(graded)
	}

	own := s.OwnFiles()
	isImported := s.Language.importedNames(own)
	for name, content := range own {
		if isImported.hasPath(path.Dir(name)) && isSolution(content) {
			return true
		}
	}
	return false
}
