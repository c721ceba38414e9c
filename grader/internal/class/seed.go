package class

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"os"
	"strconv"
	"strings"

	"muster/grader/internal/class/export"
)

// SeedVariable is the environment variable in which an instructor can give the seed. Other
// users can read a command line, but not an environment.
const SeedVariable = "MUSTER_SEED"

const seedFile = "seed.txt"

// ChooseSeed returns a seed that no student knows: that of an earlier run into this store,
// or else a random one.
//
// Shards cannot talk to each other. They derive their seed from the programs of the whole
// class, which each of them has, and no student.
func (s Store) ChooseSeed(shard Shard, all []export.Upload) (uint64, error) {
	if seed, err := s.readSeed(); !errors.Is(err, fs.ErrNotExist) {
		return seed, err
	}
	if shard == Whole {
		return rand.Uint64(), nil
	}

	sum := sha256.New()
	for _, u := range all {
		fmt.Fprintln(sum, u.Name, checksumsOf(u).program)
	}
	return binary.BigEndian.Uint64(sum.Sum(nil)), nil
}

func (s Store) readSeed() (uint64, error) {
	content, err := os.ReadFile(s.path(seedFile))
	if err != nil {
		return 0, err
	}

	seed, err := strconv.ParseUint(strings.TrimSpace(string(content)), 10, 64)
	if err != nil {
		return 0, fmt.Errorf("%s does not hold a number: delete it to grade with a new seed", s.path(seedFile))
	}
	return seed, nil
}

// KeepSeed writes the seed to a file that only its owner can read.
func (s Store) KeepSeed(seed uint64) error {
	if err := os.MkdirAll(s.Dir, 0o777); err != nil {
		return fmt.Errorf("creating the folder for the results: %w", err)
	}
	file, err := os.CreateTemp(s.Dir, ".muster-")
	if err != nil {
		return fmt.Errorf("keeping the seed: %w", err)
	}
	defer os.Remove(file.Name()) // fails after the rename

	_, err = fmt.Fprintln(file, seed)
	if err := errors.Join(err, file.Close()); err != nil {
		return fmt.Errorf("keeping the seed: %w", err)
	}
	return os.Rename(file.Name(), s.path(seedFile))
}
