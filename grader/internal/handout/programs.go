package handout

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
)

// AllSystems are those that the programs can be built for, as GOOS-GOARCH.
var AllSystems = []string{"linux-amd64", "linux-arm64", "darwin-arm64", "darwin-amd64", "windows-amd64"}

// checksumFile is in the format of sha256sum. It lies beside the archives, and in the
// repository, where make programs reads it.
const checksumFile = "programs.sha256"

// packedAt is the time of all files in an archive, so that the same programs have the same
// checksum. Some versions of tar warn of the year 1970.
var packedAt = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// ProgramsDir returns the folder of the archives.
func (h Handout) ProgramsDir() string { return filepath.Clean(h.Dir) + "-programs" }

// WritePrograms builds and packs the programs, and reports whether they differ from those
// of the last time. It calls begin before each system.
func (h Handout) WritePrograms(ctx context.Context, begin func(system string)) (changed bool, err error) {
	var sums []byte
	for _, system := range h.Systems {
		begin(system)
		archive, err := h.build(ctx, system)
		if err != nil {
			return false, fmt.Errorf("building the programs for %s: %w", system, err)
		}

		name := "muster-" + system + ".tar.gz"
		if err := writeFile(h.ProgramsDir(), name, archive); err != nil {
			return false, err
		}
		sums = fmt.Appendf(sums, "%x  %s\n", sha256.Sum256(archive), name)
	}

	before, _ := os.ReadFile(filepath.Join(h.Dir, checksumFile)) // a new handout has none
	err = errors.Join(writeFile(h.ProgramsDir(), checksumFile, sums), writeFile(h.Dir, checksumFile, sums))
	return !bytes.Equal(before, sums), err
}

// build returns the archive for a system.
func (h Handout) build(ctx context.Context, system string) ([]byte, error) {
	dir, err := os.MkdirTemp("", "muster-handout-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)

	goos, goarch, _ := strings.Cut(system, "-")
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-buildvcs=false", "-ldflags=-s",
		"-o", dir, "./grader", "./grader/lab")
	cmd.Dir = h.Source
	cmd.Env = append(cmd.Environ(), "CGO_ENABLED=0", "GOOS="+goos, "GOARCH="+goarch)
	if output, err := cmd.CombinedOutput(); err != nil {
		return nil, fmt.Errorf("%w\n%s", err, output)
	}
	return pack(dir)
}

// pack returns a tar.gz file that unpacks the programs in dir into .bin.
func pack(dir string) ([]byte, error) {
	programs, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}

	var packed bytes.Buffer
	compressor := gzip.NewWriter(&packed)
	archive := tar.NewWriter(compressor)
	for _, program := range programs {
		content, err := os.ReadFile(filepath.Join(dir, program.Name()))
		if err != nil {
			return nil, err
		}

		header := tar.Header{Name: ".bin/" + program.Name(), Mode: 0o755, Size: int64(len(content)), ModTime: packedAt}
		if err := archive.WriteHeader(&header); err != nil {
			return nil, err
		}
		if _, err := archive.Write(content); err != nil {
			return nil, err
		}
	}

	err = errors.Join(archive.Close(), compressor.Close())
	return packed.Bytes(), err
}
