package class

import (
	"fmt"
	"os"
	"path/filepath"

	"muster/grader/internal/disk"
)

// gradedFolder has the records that a run has graded and not yet published. The next run finds them there,
// so none is graded twice. The folder exists from the beginning of a run until its results are complete.
const gradedFolder = disk.TemporaryPrefix + "graded"

// chosenFlagsFile has the chosen flags of a run, in case it stops before the store has a manifest.
const chosenFlagsFile = gradedFolder + "/flags"

func (s Store) gradedFile(upload string) string {
	return filepath.Join(s.Dir, gradedFolder, upload+".json")
}

// isUnfinished reports whether a run has begun in the store, and has not published its results.
func (s Store) isUnfinished() bool {
	_, err := os.Stat(s.path(gradedFolder))
	return err == nil
}

func (s Store) markUnfinished() error {
	if err := os.MkdirAll(s.path(gradedFolder), privateFolder); err != nil {
		return fmt.Errorf("creating the folder for the results: %w", err)
	}
	return nil
}

func (r *Run) keepFlags() error {
	chosen := Flags{}
	for _, name := range r.Manifest.Flags.Chosen() {
		chosen[name] = r.Manifest.Flags[name]
	}
	return saveJSON(r.path(chosenFlagsFile), chosen.withPaths(r.wayTo))
}

// keep stores the new record of an upload, without replacing a result.
func (r *Run) keep(upload string, graded record) error { return saveJSON(r.gradedFile(upload), graded) }

// recordOf returns the newest record of an upload that is valid for this run.
func (r *Run) recordOf(upload string) (record, error) {
	if shard, isMerged := r.shards[upload]; isMerged {
		return shard.read(r.Manifest, upload)
	}
	if graded, err := r.kept(upload); err == nil {
		return graded, nil
	}
	return r.read(r.Manifest, upload)
}

// kept returns the record that keep has stored, if it is valid for this run.
func (r *Run) kept(upload string) (record, error) {
	return readRecord(r.gradedFile(upload), r.Manifest.Keys[upload])
}
