package class

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"muster/grader/internal/report"
)

// format is the number of the results folder's format, which each manifest states. Raise it when an
// earlier Muster would misread the folder, convert the old format in upgrade.go, and add real results of
// it to e2e/platforms/testdata/formats.
const format = 5

// readManifest reads a manifest of any format that this Muster knows.
func (s Store) readManifest(name string) (Manifest, error) {
	var stated struct {
		Format int `json:"format"`
	}
	content, err := os.ReadFile(s.path(name))
	if err == nil {
		err = json.Unmarshal(content, &stated)
	}

	var m Manifest
	switch {
	case err != nil:
	case stated.Format > format:
		return m, fmt.Errorf("%s has results of format %d, and this Muster knows only the formats up to %d: "+
			"use the newer Muster that wrote them", s.Dir, stated.Format, format)
	case stated.Format == format:
		err = json.Unmarshal(content, &m)
	case stated.Format == 0:
		m, err = s.convertUnnumbered(content)
	default:
		m, err = convertFormat4(content)
	}

	if err == nil && (!m.Shard.isValid() || m.Seed == "") {
		err = errors.New("it lacks the terms of its run")
	}
	if err != nil {
		return m, fmt.Errorf("%s cannot be read: %w. It says how the students of that folder were graded. "+
			"Restore it from a backup, or grade everybody into another folder with --out", s.path(name), err)
	}

	if m.Clones != "" {
		m.Clones = s.wayBack(m.Clones)
	}
	m.Flags = m.Flags.withPaths(s.wayBack)
	return m, nil
}

func (r *Run) writeManifest() error {
	m := r.Manifest
	if m.Clones != "" {
		m.Clones = r.wayTo(m.Clones)
	}
	m.Flags = m.Flags.withPaths(r.wayTo)
	return saveJSON(r.path(manifestFile(m.Shard.Index, m.Shard.Count)), m)
}

// wayBack returns the file to which a result of wayTo leads.
func (s Store) wayBack(way string) string {
	if filepath.IsAbs(way) {
		return way
	}
	return filepath.Join(s.Dir, filepath.FromSlash(way))
}

// wayTo returns the path from the store to a file. It is absolute if there is no such path, as between
// two drives.
func (s Store) wayTo(file string) string {
	from, _ := filepath.Abs(s.Dir)
	to, _ := filepath.Abs(file)
	if way, err := filepath.Rel(from, to); err == nil {
		return filepath.ToSlash(way)
	}
	return to
}

// recordHead has the fields that a record has in every format.
type recordHead struct {
	Submission string `json:"submission"`
	Key        string `json:"key"`
	Course     string `json:"course"`
	Runtime    string `json:"runtime"`
	Verdict    string `json:"verdict"`
	report.Score
}

// anyRecord is like read, but accepts the record of any run. ok is false if there is none.
func (s Store) anyRecord(name string) (r recordHead, ok bool) {
	err := readJSON(s.studentFile(name, ".json"), &r)
	return r, err == nil && r.Key != ""
}
