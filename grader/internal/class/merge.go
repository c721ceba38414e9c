package class

import (
	"errors"
	"fmt"
	"io/fs"
	"strings"

	"muster/grader/internal/class/export"
)

// storedPart is a part and where its records are.
type storedPart struct {
	Part
	store Store
}

func (p storedPart) String() string { return fmt.Sprintf("part %v in %s", p.Shard, p.store.Dir) }

// Merge copies the records in one or more folders into s, as if one run had graded them
// all. Unless the folders have each part of one class exactly once and complete, it returns
// an error and copies nothing.
func (s Store) Merge(dirs []string) (export.Roster, error) {
	parts, err := readParts(dirs)
	if err != nil {
		return export.Roster{}, err
	}
	if err := checkParts(parts); err != nil {
		return export.Roster{}, err
	}

	whole := parts[0].Part
	whole.Shard = Whole
	whole.Uploads = nil
	for _, p := range parts {
		whole.Uploads = append(whole.Uploads, p.Uploads...)
	}
	whole.Sort()
	return whole.Roster, s.copyParts(whole, parts)
}

func readParts(dirs []string) ([]storedPart, error) {
	var parts []storedPart
	for _, dir := range dirs {
		store := Store{Dir: dir}
		names := store.partFiles()
		if len(names) == 0 {
			return nil, fmt.Errorf("%s has no results of grader class: name the --out folder of each part", dir)
		}

		for _, name := range names {
			p := storedPart{store: store}
			if err := readJSON(store.path(name), &p.Part); err != nil || !p.Shard.isValid() {
				return nil, fmt.Errorf("%s cannot be read: grade that part again", store.path(name))
			}
			parts = append(parts, p)
		}
	}
	return parts, nil
}

func checkParts(parts []storedPart) error {
	first := parts[0]
	found := map[Shard]storedPart{}
	for _, p := range parts {
		if difference := p.differenceFrom(first.Part); difference != "" {
			return fmt.Errorf("%v and %v %s", first, p, difference)
		}
		if other, isDoubled := found[p.Shard]; isDoubled {
			return fmt.Errorf("%v is in %s, too: name each part once", other, p.store.Dir)
		}
		if err := p.checkComplete(); err != nil {
			return err
		}
		found[p.Shard] = p
	}

	var missing []string
	for i := range first.Shard.Count {
		shard := Shard{Index: i + 1, Count: first.Shard.Count}
		if _, ok := found[shard]; !ok {
			missing = append(missing, shard.String())
		}
	}
	if missing != nil {
		return fmt.Errorf("missing parts: %s. Grade them with --shard, and name all folders",
			strings.Join(missing, ", "))
	}
	return nil
}

// differenceFrom returns the rest of a sentence on why two parts do not fit, or "".
func (p Part) differenceFrom(other Part) string {
	switch {
	case p.Grader != other.Grader:
		return "were graded by different versions of Muster: grade both with the same one"
	case p.Shard.Count != other.Shard.Count:
		return "divide the class differently: use the same N in --shard I/N"
	case p.Class != other.Class:
		return "have different students or files: grade both from the same export"
	case p.Course != other.Course:
		return "were graded with different courses or limits: grade both with the same files and flags"
	case p.Seed != other.Seed:
		return "were graded with different seeds: grade both with the same " + SeedVariable
	case p.Disclose != other.Disclose:
		return "show students different things: grade both with the same --disclose"
	}
	return ""
}

// checkComplete reads each record and drops it. Copying reads it again, so that the records
// of a large class need not fit into memory.
func (p storedPart) checkComplete() error {
	if !p.Finished {
		return fmt.Errorf("%v is not finished: run its command again to continue it", p)
	}
	for _, u := range p.Uploads {
		if _, err := p.store.read(u.Name); err != nil {
			return err
		}
	}
	return nil
}

func (s Store) copyParts(whole Part, parts []storedPart) error {
	// The seed may have been kept back when the parts were collected. Merging does not need it.
	seed, err := parts[0].store.readSeed()
	switch {
	case err == nil:
		if err := s.KeepSeed(seed); err != nil {
			return err
		}
	case !errors.Is(err, fs.ErrNotExist) && !errors.Is(err, fs.ErrPermission):
		return err
	}

	if err := s.begin(whole); err != nil {
		return err
	}
	for _, p := range parts {
		for _, u := range p.Uploads {
			r, err := p.store.read(u.Name)
			if err != nil {
				return err
			}
			if err := s.write(u.Name, r, whole.Disclose); err != nil {
				return err
			}
		}
	}
	return s.finish(whole)
}
