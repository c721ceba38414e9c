package handout

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
)

const linux, windows = "linux-amd64", "windows-amd64"

// archiveWith returns an archive of make dist whose programs are stand-ins.
func archiveWith(t *testing.T, system, label string) string {
	t.Helper()
	files := map[string][]byte{"a/VERSION.txt": []byte(label), "a/LICENSES.txt": []byte("licences")}
	for _, name := range cli.InstalledNames {
		files["a/"+fileName(name, system)] = []byte(name + " for " + system)
	}
	archive, err := pack(files, nil)
	if err != nil {
		t.Fatal(err)
	}
	return string(archive)
}

// distOf returns the files of make dist for some archives, which are keyed by their systems.
func distOf(archives map[string]string) tree {
	files := tree{}
	for system, archive := range archives {
		files[distArchive(system)] = archive
		files[distSums] += checksumLine([]byte(archive), distArchive(system))
	}
	return files
}

func twoSystems(t *testing.T) tree {
	return distOf(map[string]string{
		linux:   archiveWith(t, linux, ownLabel()),
		windows: archiveWith(t, windows, ownLabel()),
	})
}

// gather returns the programs of h from a folder with the given files.
func gather(t *testing.T, h Handout, files tree) (Programs, error) {
	d, err := OpenDist(files.Write(t, t.TempDir()))
	if err != nil {
		return nil, err
	}
	return h.GatherPrograms(t.Context(), d, func(string) {})
}

func TestProgramsOfADist(t *testing.T) {
	programs, err := gather(t, Handout{Systems: []string{windows}}, twoSystems(t))
	if err != nil || len(programs) != 1 {
		t.Fatal(len(programs), err)
	}

	dir := tree{"archive": string(programs[windows])}.Write(t, t.TempDir())
	want := tree{
		".bin/grader.exe":   "muster for windows-amd64",
		".bin/lab.exe":      "muster-lab for windows-amd64",
		".bin/LICENSES.txt": "licences",
		".bin/VERSION.txt":  ownLabel(),
	}
	if diff := cmp.Diff(want, unpack(t, filepath.Join(dir, "archive"))); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

func TestBadDist(t *testing.T) {
	name, whole := distArchive(linux), archiveWith(t, linux, ownLabel())
	sums := checksumLine([]byte(whole), name)
	only := func(archive string) tree { return distOf(map[string]string{linux: archive}) }

	for want, files := range map[string]tree{
		"has no archive such as":                 {},
		"muster-5-linux.tar.gz is no package of": {"muster-5-linux.tar.gz": whole},
		distSums + " is missing":                 {name: whole},
		name + " is not listed":                  {name: whole, distSums: ""},
		name + " is not listed in":               {name: whole, distSums: checksumLine([]byte("other"), name)},
		"amd64.tar is unpacked":                  {strings.TrimSuffix(name, ".gz"): "", distSums: sums},
		name + " is cut or damaged":              {name: whole[:len(whole)-1], distSums: sums},
		name + " cannot be unpacked":             only("<html>"),
		name + " is no package of Muster":        only(archiveWith(t, linux, "Muster 5.0.0\n")),
		name + " has other starters":             only(archiveWith(t, linux, versionLine()+"starters 1\n")),
		name + " has no muster":                  only(archiveWith(t, windows, ownLabel())),
		"which are in " + name:                   distOf(map[string]string{windows: whole}),
	} {
		if _, err := gather(t, Handout{Systems: []string{linux}}, files); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestUpdateKeepsOnlyItsOwnPrograms(t *testing.T) {
	onlyLinux := distOf(map[string]string{linux: archiveWith(t, linux, ownLabel())})

	for _, url := range []string{"", "https://example.edu"} {
		h := newHandout(t)
		h.URL, h.Systems = url, []string{windows, linux}
		publish := func(programs Programs) {
			if _, err := h.WriteRepository(&course.Course{}, programs); err != nil {
				t.Fatal(err)
			}
		}

		first, _ := gather(t, h, twoSystems(t))
		publish(first)
		if kept, err := gather(t, h, onlyLinux); err != nil || !cmp.Equal(kept, first) || len(kept) != 2 {
			t.Errorf("URL %q: the programs have changed: %v", url, err)
		}

		// The archives of Muster 6.0.0 have no label.
		old, _ := pack(map[string][]byte{".bin/grader.exe": {1}, ".bin/lab.exe": {1}}, nil)
		publish(Programs{windows: old, linux: first[linux]})
		if _, err := gather(t, h, onlyLinux); !strings.Contains(fmt.Sprint(err), "needs programs for "+windows) {
			t.Errorf("URL %q: with an old archive, got %v", url, err)
		}

		publish(Programs{linux: []byte(archiveWith(t, linux, versionLine()+"starters 1\n"))})
		if _, err := gather(t, h, twoSystems(t)); !strings.Contains(fmt.Sprint(err), "To keep them, use make") {
			t.Errorf("URL %q: with edited starters, got %v", url, err)
		}
	}
}

func TestUnusedArchivesAreNamed(t *testing.T) {
	dir := twoSystems(t).Write(t, t.TempDir())
	gone := filepath.Join(dir, distArchive(windows))
	foreign := filepath.Join(dir, "muster-5.0.0-windows-amd64.tar.gz")
	os.Rename(gone, foreign)

	d, err := OpenDist(dir)
	if err != nil || !cmp.Equal(d.Systems(), []string{linux}) || !cmp.Equal(d.Missing(), []string{gone}) {
		t.Errorf("it has %q, and misses %q: %v", d.Systems(), d.Missing(), err)
	}
	if got := d.Foreign(); !cmp.Equal(got, []string{foreign}) {
		t.Errorf("these are foreign: %q", got)
	}
}
