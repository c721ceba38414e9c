package class

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"slices"
	"strings"
)

// storedManifest is a manifest together with the store that holds its records.
type storedManifest struct {
	Manifest
	store Store
}

func (m storedManifest) String() string { return fmt.Sprintf("shard %v in %s", m.Shard, m.store.Dir) }

// Manifests is the complete set of shard manifests for one class. Each shard occurs exactly once,
// and is completely graded.
type Manifests []storedManifest

// ReadManifests reads the manifests in the given result folders. build is the checksum of the
// running grader. ReadManifests returns an error if a shard is missing, repeated or unfinished, or
// was graded by another build or on other terms.
func ReadManifests(dirs []string, build string) (Manifests, error) {
	var manifests Manifests
	for _, dir := range dirs {
		store := Store{Dir: dir}
		if store.isUnfinished() {
			return nil, fmt.Errorf("the run in %s is not finished: run its command again to continue it", dir)
		}
		names := store.manifestFiles()
		if len(names) == 0 {
			return nil, fmt.Errorf("%s has no results of a class: name the --out folder of each shard", dir)
		}

		for _, name := range names {
			m, err := store.readManifest(name)
			if err != nil {
				return nil, err
			}
			manifests = append(manifests, storedManifest{Manifest: m, store: store})
		}
	}

	for _, m := range manifests {
		if m.Grader != build {
			return nil, fmt.Errorf("%v was graded by another build of Muster: grade and merge with the same one", m)
		}
	}
	return manifests, checkManifests(manifests)
}

// Whole combines the manifests of the shards into one manifest of the whole class.
func (manifests Manifests) Whole() Manifest {
	whole := manifests[0].Manifest
	whole.Shard = Whole
	whole.Uploads, whole.Absent = nil, nil
	whole.Flags = maps.Clone(whole.Flags)
	whole.Keys = map[string]string{}
	for _, m := range manifests {
		whole.Uploads = append(whole.Uploads, m.Uploads...)
		for _, u := range m.Uploads {
			whole.Keys[u.Name] = m.Keys[u.Name]
		}
		if whole.Handouts == nil { // A shard may have been graded with a copy of the course.
			whole.Handouts = m.Handouts
		}
	}
	whole.Sort()
	return whole
}

func checkManifests(manifests []storedManifest) error {
	first := manifests[0]
	found := map[Shard]storedManifest{}
	for _, m := range manifests {
		if difference := m.differenceFrom(first.Manifest); difference != "" {
			return fmt.Errorf("%v and %v %s", first, m, difference)
		}
		if other, isDoubled := found[m.Shard]; isDoubled {
			return fmt.Errorf("%v is in %s, too: name each shard once", other, m.store.Dir)
		}
		if err := m.checkComplete(); err != nil {
			return err
		}
		found[m.Shard] = m
	}

	var missing []string
	for i := range first.Shard.Count {
		shard := Shard{Index: i + 1, Count: first.Shard.Count}
		if _, ok := found[shard]; !ok {
			missing = append(missing, shard.String())
		}
	}
	if missing != nil {
		return fmt.Errorf("missing shards: %s. Grade them with --shard, and name all folders",
			strings.Join(missing, ", "))
	}
	return nil
}

// differenceFrom says why two shards cannot be merged, or returns "" if they can. The result
// completes a sentence whose subject is the two shards.
func (m Manifest) differenceFrom(other Manifest) string {
	switch {
	case m.Shard.Count != other.Shard.Count:
		return "divide the class differently: use the same N in --shard I/N"
	case m.Class != other.Class:
		return "have different students or files: grade both from the same export"
	case m.Seed != other.Seed:
		return "were graded with different seeds: grade both with the same " + SeedVariable
	}

	if changes := m.ChangesSince(other.Terms); changes != nil {
		return fmt.Sprintf("differ in %s, which is %s and %s: grade both with the same files and flags",
			changes[0].Term, changes[0].Was, changes[0].Is)
	}
	return ""
}

// checkComplete returns an error unless all records of the shard can be read.
func (m storedManifest) checkComplete() error {
	for _, u := range m.Uploads {
		if _, err := m.store.read(m.Manifest, u.Name); err != nil {
			return err
		}
	}
	return nil
}

// TakeOver gives the manifest of merged shards the flags that the store remembers, and that the shards
// were not given. It returns their names, or an error if the shards would have needed one for grading.
func (s Store) TakeOver(whole *Manifest) ([]string, error) {
	var taken []string
	for _, name := range s.Flags().Chosen() {
		used, remembered := whole.Flags[name], s.Flags()[name]
		switch {
		case used.IsChosen:
			continue
		case slices.Contains(scoreFlags, name) && used.Value != remembered.Value:
			return nil, fmt.Errorf("%s is graded with --%s=%s, but the shards have the default, %s: "+
				"grade them with that flag. To change it for the folder, give them the new value",
				s.Dir, name, remembered.Value, used.Value)
		case name == DiscloseFlag:
			taken = append(taken, name)
		}
		whole.Flags[name] = remembered
	}
	return taken, nil
}

// CheckAdjustments returns an error if a shard has adjustments, which a merge into s would ignore.
func (s Store) CheckAdjustments(manifests Manifests) error {
	own, _ := os.Stat(s.Dir)
	for _, m := range manifests {
		if dir, _ := os.Stat(m.store.Dir); os.SameFile(dir, own) {
			continue
		}

		if adjustments, _, err := m.store.readAdjustments(); err != nil {
			return err
		} else if adjustments != nil {
			return m.store.ignoredAdjustments()
		}
	}
	return nil
}

// Merge gives the run the records of the shards, as if it had graded them all. Its manifest must be that of
// their whole class.
func (r *Run) Merge(manifests Manifests) error {
	r.shards = map[string]Store{}
	for _, m := range manifests {
		for _, u := range m.Uploads {
			r.shards[u.Name] = m.store
		}
	}

	// Merging does not need the seed, and the instructor may have left it out when collecting the shards.
	seed, err := manifests[0].store.ReadSeed()
	switch {
	case errors.Is(err, fs.ErrNotExist), errors.Is(err, fs.ErrPermission):
		return nil
	case err != nil:
		return err
	}
	return r.KeepSeed(seed)
}
