package class

import (
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"
)

// SeedVariable is the environment variable in which an instructor can set the seed. It is safer
// than a flag: other users can read a process's command line, but not its environment.
const SeedVariable = "MUSTER_SEED"

const seedFile = "seed.txt"

// ChooseSeed returns a seed that no student knows: the seed of an earlier run into this store, or
// else a random seed. All shards must use the same seed, so ChooseSeed returns an error rather than
// pick a random seed for a shard.
func (s Store) ChooseSeed(shard Shard) (uint64, error) {
	if seed, err := s.ReadSeed(); !errors.Is(err, fs.ErrNotExist) {
		return seed, err
	}
	if shard != Whole {
		return 0, fmt.Errorf("all shards need the same secret seed. Set %s to one number for all of them, "+
			"such as this random one:\n  %[1]s=%d", SeedVariable, rand.Uint64())
	}
	return rand.Uint64(), nil
}

// ReadSeed returns the seed that KeepSeed has written.
func (s Store) ReadSeed() (uint64, error) {
	content, err := os.ReadFile(s.path(seedFile))
	if err != nil {
		return 0, err
	}

	seed, err := strconv.ParseUint(strings.TrimSpace(string(content)), 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%s does not hold a number: delete it, and grade with a new seed and --fresh",
			s.path(seedFile))
	}
	return seed, nil
}

// KeepSeed makes the run publish its seed. If the store has none yet, it is written at once, so that a run
// that has stopped goes on with the same.
func (r *Run) KeepSeed(seed uint64) error {
	r.seed = &seed
	if _, err := r.ReadSeed(); !errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return r.writeSeed()
}

func (r *Run) writeSeed() error {
	if r.seed == nil {
		return nil
	}
	return saveBytes(r.path(seedFile), fmt.Appendln(nil, *r.seed))
}
