package handout

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"runtime"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
)

// Whoever passes the programs on must pass their licences on, but only Go can collect those, and people
// install a program by copying its file. So each build of the lab embeds them, followed by a zero byte. The
// grader finds them in the lab's file. It does not carry them itself, since its build would then have to
// download the lab's modules.
const (
	labLicences = "grader/lab/licences.txt"

	// overlayFile is for go build -overlay. It puts the licences in the place of labLicences, which is empty.
	overlayFile = "overlay.json"
)

const thisSystem = runtime.GOOS + "-" + runtime.GOARCH

// PrepareLab writes an overlayFile for this system into dir.
func (b Builder) PrepareLab(ctx context.Context, dir string) error {
	licences, err := b.licences(ctx, thisSystem)
	if err != nil {
		return err
	}
	return writeOverlay(dir, licences)
}

func writeOverlay(dir string, licences []byte) error {
	const embedded = "licences.embed"
	if err := writeFile(dir, embedded, append(bytes.Clone(licences), 0)); err != nil {
		return err
	}

	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {labLicences: filepath.Join(dir, embedded)}})
	if err != nil {
		return err
	}
	return writeFile(dir, overlayFile, overlay)
}

// licencesIn returns the licences in the file of a lab, or nil if it is no lab of this version.
func licencesIn(lab []byte) []byte {
	start := bytes.Index(lab, []byte(licencesTitle()))
	if start < 0 {
		return nil
	}
	licences, _, _ := bytes.Cut(lab[start:], []byte{0})
	return licences
}

// Running supplies this program, with the lab that lies beside it.
type Running struct {
	lab []byte // lab is nil if there is none of this version.
}

// FindRunning looks for the lab.
func FindRunning() Running {
	for _, name := range []string{cli.InstalledNames["lab"], handoutNames["lab"]} {
		lab, err := os.ReadFile(filepath.Join(course.ProgramFolder(), fileName(name, thisSystem)))
		if err == nil && licencesIn(lab) != nil {
			return Running{lab: lab}
		}
	}
	return Running{}
}

// Systems returns this system, or none without the lab.
func (r Running) Systems() []string {
	if r.lab == nil {
		return nil
	}
	return []string{thisSystem}
}

// Package returns the package for this system.
func (r Running) Package(context.Context, string) (Package, error) {
	if r.lab == nil {
		return Package{}, errors.New("the lab of this version is not beside the grader: run make build-lab")
	}

	self, err := os.Executable()
	if err != nil {
		return Package{}, err
	}
	grader, err := os.ReadFile(self)
	programs := map[string][]byte{"grader": grader, "lab": r.lab}
	return Package{system: thisSystem, programs: programs, licences: licencesIn(r.lab)}, err
}
