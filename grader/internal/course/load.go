package course

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"math"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/golden"
	"muster/grader/internal/course/scenario"
)

// Sources say what a course is made from. The zero Sources is the program's own course:
// the one that was built into it, or that of its handout.
type Sources struct {
	Features string // the folder of the feature files
	Golden   string // the folder of the messages of real clients
	Seed     uint64 // see Course.Seed

	// AsHandedOut calls the folders features and golden, as students know them.
	AsHandedOut bool
}

// Load reads a course and validates it. mutants are the known mistakes. The error is a
// *scenario.FaultyFiles, with every fault, if an instructor can fix it.
func Load(from Sources, mutants []Mutant) (*Course, error) {
	l := &loader{course: &Course{Seed: from.Seed}, mutants: mutants}

	featureFiles, err := openTree(from.Features, "features", ownFeatures)
	if err != nil {
		return nil, err
	}
	goldenFiles, err := openTree(from.Golden, "golden", ownGolden)
	if err != nil {
		return nil, err
	}

	if from.AsHandedOut {
		featureFiles.name = "features"
		goldenFiles.name = "golden"
	}

	folders, err := l.readFolders(featureFiles)
	if err != nil {
		return nil, fmt.Errorf("reading the feature files: %w", err)
	}
	l.fixtures = l.readFixtures(goldenFiles)

	identify(folders)
	for _, f := range folders {
		l.course.Levels = append(l.course.Levels, l.newLevel(f))
	}
	if len(l.faults) == 0 && l.course.Points() == 0 {
		l.fault(featureFiles.name, 0, "no scenario here is worth any points",
			"add a .feature file to the folder of a level, or write @points:10 above a Feature")
	}
	if len(l.faults) > 0 {
		return nil, &scenario.FaultyFiles{Faults: l.faults}
	}

	l.course.tolerate(mutants)
	c := l.course.filter(func(check *Check) bool {
		return check.Kind != Fixture || l.course.Demands(check.Probe.Question)
	})
	c.Sum = c.checksum()
	return c, nil
}

// loader builds a course, and collects what is wrong with its files.
type loader struct {
	course   *Course
	mutants  []Mutant
	fixtures *Rule
	names    []string // of the rules so far
	faults   []scenario.Fault
}

func (l *loader) fault(file string, line int, problem, advice string) {
	fault := scenario.Fault{File: file, Line: line, Problem: problem, Advice: advice}
	if !slices.Contains(l.faults, fault) { // the rows of an outline share their tags
		l.faults = append(l.faults, fault)
	}
}

// tree is a folder of the course's files, with the name that messages use for it.
type tree struct {
	fs.FS
	name string
}

func ownGolden() (fs.FS, error) { return golden.Files, nil }

// openTree opens the folder dir, or the program's own if dir is empty.
func openTree(dir, ownName string, own func() (fs.FS, error)) (tree, error) {
	if dir == "" {
		files, err := own()
		return tree{FS: files, name: ownName}, err
	}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return tree{}, fmt.Errorf("--%s %s: not a folder that can be read", ownName, dir)
	}
	return tree{FS: os.DirFS(dir), name: filepath.ToSlash(dir)}, nil
}

// readFolders reads every feature file, and returns them by level.
func (l *loader) readFolders(files tree) ([]*folder, error) {
	names, err := listFiles(files, ".")
	if err != nil {
		return nil, err
	}

	var folders []*folder
	for _, name := range names {
		text, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}

		shown := path.Join(files.name, name)
		dir, _, isInFolder := strings.Cut(name, "/")
		switch {
		case path.Ext(name) != ".feature":
			if path.Ext(name) != ".md" && featureLine.Match(text) {
				l.fault(shown, 1, "this file has a Feature, but its name does not end in .feature",
					"rename it, or move it out of this folder")
			}
		case !isInFolder:
			l.fault(shown, 1, "this file is in no level", "move it into the folder of a level, such as 2-range")
		default:
			if len(folders) == 0 || folders[len(folders)-1].name != dir {
				folders = append(folders, &folder{name: dir, path: path.Join(files.name, dir)})
			}
			l.readFeature(folders[len(folders)-1], shown, text)
		}
	}
	return folders, nil
}

var featureLine = regexp.MustCompile(`(?m)^\s*Feature:`)

func (l *loader) readFeature(into *folder, file string, text []byte) {
	feature, faults := scenario.ParseFeature(file, text)
	if len(faults) > 0 {
		l.faults = append(l.faults, faults...)
		return
	}

	if slices.Contains(l.names, feature.Name) || slices.Contains(reservedNames, feature.Name) {
		l.fault(file, feature.Line, fmt.Sprintf("the name %q does not tell this rule from the others", feature.Name),
			"write a name of its own after Feature:")
	}
	l.names = append(l.names, feature.Name)
	l.checkTags(feature)
	into.features = append(into.features, feature)
}

// listFiles returns the files in dir and below it, by the numbers in front of their
// names. It follows links, and leaves out the lock and backup files of editors.
func listFiles(files fs.FS, dir string) ([]string, error) {
	entries, err := fs.ReadDir(files, dir)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(entries, func(a, b fs.DirEntry) int {
		first, _ := splitNumber(a.Name())
		second, _ := splitNumber(b.Name())
		return cmp.Compare(first, second)
	})

	var names []string
	for _, entry := range entries {
		if editorFile.MatchString(entry.Name()) {
			continue
		}

		found := []string{path.Join(dir, entry.Name())}
		info, err := fs.Stat(files, found[0])
		if err == nil && info.IsDir() {
			found, err = listFiles(files, found[0])
		}
		if err != nil {
			return nil, err
		}
		names = append(names, found...)
	}
	return names, nil
}

var editorFile = regexp.MustCompile(`^[.#]|~$`)

// splitNumber splits a name such as 2-range. A name without a number comes last.
func splitNumber(name string) (number int, rest string) {
	digits, rest, _ := strings.Cut(name, "-")
	number, err := strconv.Atoi(digits)
	if err != nil || rest == "" {
		return math.MaxInt, name
	}
	return number, rest
}

// checksum does not depend on where the files lie, on comments or on line ends.
func (c *Course) checksum() string {
	sum := sha256.New()
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			fmt.Fprintln(sum, level.ID, rule.Name, rule.Points, rule.Hidden, len(rule.Checks))
		}
	}
	for check := range c.Checks() {
		fmt.Fprintln(sum, check.Name, check.Steps, check.Counts)
		if check.Kind == Fixture {
			sum.Write(check.Probe.Question.Metadata)
		}
	}
	return fmt.Sprintf("%.6x", sum.Sum(nil))
}
