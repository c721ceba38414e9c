// Package filelist tells the files that Muster has written from a person's. Neither a file's name nor its content
// shows whether somebody has edited it. So a handout and a results folder each keep a list of their files, and a
// command replaces or removes only the files that still have their checksum.
//
// Each line of a list has a checksum, a space and a path with slashes. A path may have several lines.
package filelist

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
)

// A List has the checksums that each file may have, keyed by the file's path.
type List map[string][]string

// Read returns the list in a file. With an error, the list is empty.
func Read(file string) (List, error) {
	content, err := os.ReadFile(file)
	l := List{}
	for line := range strings.Lines(string(content)) {
		if sum, name, _ := strings.Cut(strings.TrimRight(line, "\r\n"), " "); fs.ValidPath(name) {
			l[name] = append(l[name], sum)
		}
	}
	return l, err
}

// Sum returns the checksum of a content. It ignores line ends, which Git may change.
func Sum(content []byte) string {
	return fmt.Sprintf("%.16x", sha256.Sum256(bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))))
}

// formatFourSum returns the checksum that a content has in a results folder of format 4.
func formatFourSum(content []byte) string {
	return fmt.Sprintf("%x", sha256.Sum256(append(fmt.Appendln(nil, len(content)), content...)))
}

// Set makes content the only one of a file.
func (l List) Set(name string, content []byte) { l[name] = []string{Sum(content)} }

// Has reports whether a file is listed with this content, by either checksum.
func (l List) Has(name string, content []byte) bool {
	return slices.Contains(l[name], Sum(content)) || slices.Contains(l[name], formatFourSum(content))
}

// Bytes returns the lines of the list, sorted by path.
func (l List) Bytes() []byte {
	var lines []byte
	for _, name := range slices.Sorted(maps.Keys(l)) {
		for _, sum := range l[name] {
			lines = fmt.Appendln(lines, sum, name)
		}
	}
	return lines
}
