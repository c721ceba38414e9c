package course

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/text"
)

// Sources say what a course is made from.
type Sources struct {
	// Features is the folder of the feature files. If it is "", Load looks for a folder features in
	// the working directory (unless Untrusted is set), and then beside the folder .bin that contains this executable.
	Features string

	// Golden is the folder of the messages recorded from real clients. If it is "", Load looks for
	// a folder golden beside Features, and then in the same places as for the features folder.
	Golden string

	// Untrusted keeps Load from looking in the working directory, which may be a student's.
	Untrusted bool

	// MayBeBuiltIn lets Load go on if it finds no features folder; see findFeatures.
	MayBeBuiltIn bool

	// Invocation is how the user has started Muster. Errors suggest commands in that form.
	Invocation text.Invocation

	// IsFinal makes Load refuse to choose between two different courses; see checkOnlyCourse.
	IsFinal bool

	// Seed becomes Course.Seed.
	Seed uint64

	// AsHandedOut makes messages refer to the two folders as "features" and "golden", their names
	// in the handout, instead of by their real paths.
	AsHandedOut bool
}

// Load reads a course and validates it. builtIn has the ids of the mistakes in Muster's catalogue. If
// the files are invalid, the error is a *scenario.InvalidFiles with all their diagnostics.
func Load(from Sources, builtIn []string) (*Course, error) {
	features, err := from.findFeatures()
	if err != nil {
		return nil, err
	}
	empty := &Course{Seed: from.Seed, Features: features.dir, Mistakes: map[string]Mistake{}}
	empty.IsBuiltIn = features.isBuiltIn
	l := &loader{course: empty, features: features, builtIn: builtIn}

	// A course without fixtures needs no golden folder, so its absence is not yet an error.
	l.golden, l.goldenErr = from.findGolden(features)
	if l.goldenErr != nil && from.Golden != "" {
		return nil, l.goldenErr
	}

	if err := l.readFiles(); err != nil {
		return nil, fmt.Errorf("reading the feature files: %w", err)
	}
	if len(l.diagnostics) == 0 { // A file with an error may be the one that defines a mistake.
		l.checkMistakeTags()
	}
	l.checkHiddenFixtures()
	if len(l.diagnostics) == 0 && l.course.Points() == 0 {
		l.reject(features.name, 0, "no rule here is worth any points",
			"add a .feature file to the folder of a level, with @points:10 above its Feature")
	}
	if len(l.diagnostics) > 0 {
		return nil, &scenario.InvalidFiles{Diagnostics: l.diagnostics, Invocation: from.naming(features)}
	}

	// Drop the levels that have no rules. filter does that even when it keeps every test.
	c := l.course.filter(func(*Rule, *Test) bool { return true })
	for i, level := range c.Levels {
		level.Number = i + 1
		for j, rule := range level.Rules {
			rule.Number = j + 1
			rule.Lesson = cmp.Or(rule.Lesson, level.Lesson)
		}
	}
	c.Sum = c.checksum()
	c.Exercise, c.ExerciseRoot = from.readExercise(features)
	if from.IsFinal && from.Features == "" && !from.Untrusted {
		if err := checkOnlyCourse(c, builtIn); err != nil {
			return nil, err
		}
	}
	return c, nil
}

// checkOnlyCourse returns an error if c is the course in the working directory, and another one lies beside
// the folder .bin. An instructor who runs their own grader in a student's clone would otherwise get a score
// on the student's copy of the course.
func checkOnlyCourse(c *Course, builtIn []string) error {
	besideBin := Sources{Untrusted: true}
	own, err := besideBin.find(featuresFolder, "")
	if err != nil || isSameFile(own.dir, c.Features) {
		return nil
	}
	if other, err := Load(besideBin, builtIn); err == nil && other.Sum == c.Sum {
		return nil
	}

	return fmt.Errorf("the working directory has another course than the folder of this grader, so it is not "+
		"certain which one gives the score. Add one of these flags:\n  --features %s\n  --features %s",
		text.ShellPath(own.dir), featuresFolder)
}

// loader builds a course, and collects what is wrong with its files.
type loader struct {
	course      *Course
	features    tree
	golden      tree
	goldenErr   error    // goldenErr says why the golden folder was not found.
	builtIn     []string // builtIn has the ids of the mistakes in Muster's catalogue.
	mistakeTags []placedTag
	diagnostics []scenario.Diagnostic
}

func (l *loader) reject(file string, line int, problem, advice string) {
	l.add(scenario.Diagnostic{File: file, Line: line, Problem: problem, Advice: advice})
}

func (l *loader) add(diagnostic scenario.Diagnostic) {
	// The rows of an outline share their tags, and so can repeat a diagnostic.
	if !slices.Contains(l.diagnostics, diagnostic) {
		l.diagnostics = append(l.diagnostics, diagnostic)
	}
}

// readFiles reads every file in the features folder.
func (l *loader) readFiles() error {
	files, err := l.features.parseFiles()
	if err != nil {
		return err
	}

	levels := map[string]*Level{} // levels is keyed by folder name.
	levelOf := func(folder string) *Level {
		if levels[folder] == nil {
			levels[folder] = l.addLevel(folder)
		}
		return levels[folder]
	}

	for _, f := range files {
		name, content := f.name, f.content
		shown := path.Join(l.features.name, name)
		folder, rest, isInFolder := strings.Cut(name, "/")
		switch {
		case (rest == levelFile || path.Ext(name) == ".feature") && !l.checkEncoding(shown, content):
		case rest == levelFile:
			l.checkHiddenLevel(shown, content)
			l.describeLevel(levelOf(folder), shown, text.Decode(content))
		case path.Ext(name) != ".feature":
			if isMisnamedRule(name, scenario.PlainText(content)) {
				l.reject(shown, 1, "this file has a Feature, but its name does not end in .feature",
					"save it as plain text under such a name, or move it out of this folder")
			}
		case !isInFolder:
			l.reject(shown, 1, "this file is in no level", "move it into the folder of a level, such as 2-range")
		default:
			l.addRule(levelOf(folder), f)
		}
	}
	return nil
}

// checkEncoding adds a diagnostic unless a file is in UTF-8, or in UTF-16 with a byte order mark, and reports
// whether it is. Nothing tells one code page from another, and students would read the wrong letters. They do
// not read the comments of a feature file in a report, so those may be in any.
func (l *loader) checkEncoding(file string, content []byte) bool {
	if text.IsUTF16(content) {
		return true
	}

	for i, line := range bytes.Split(content, []byte("\n")) {
		isComment := path.Base(file) != levelFile && bytes.HasPrefix(bytes.TrimSpace(line), []byte("#"))
		if !isComment && !utf8.Valid(line) || bytes.IndexByte(line, 0) >= 0 {
			l.reject(file, i+1, "this line is not in UTF-8", "save the file with the encoding UTF-8")
			return false
		}
	}
	return true
}

// isMisnamedRule reports whether a file without the extension .feature is meant as a rule. A page of
// Markdown may quote one, so it counts only if it begins like one.
func isMisnamedRule(name, source string) bool {
	if savedAsDocument.MatchString(name) {
		return true
	}
	if path.Ext(name) == ".md" {
		return beginsAsRule.MatchString(source)
	}
	return scenario.HasFeature(source) || beginsAsRule.MatchString(source)
}

var (
	// savedAsDocument matches the name that a word processor gives a feature file.
	savedAsDocument = regexp.MustCompile(`(?i)\.feature\.(rtf|docx?|odt|pages)$`)

	// beginsAsRule matches a text in which only comments and tags come before the Feature, or before a line
	// of tags with the points.
	beginsAsRule = regexp.MustCompile(`\A(\s*(#.*\n|@\S+))*\s*(Feature:|` + pointsTag + `:\d+( +@\S+)* *\n)`)
)

// PublicSum returns the Sum that the whole course has in a handout, which lacks the hidden rules.
func (c *Course) PublicSum() string {
	return c.Whole().filter(func(rule *Rule, _ *Test) bool { return !rule.Hidden }).checksum()
}

// HasHiddenRules reports whether the whole course has a rule that a handout lacks.
func (c *Course) HasHiddenRules() bool { return c.PublicSum() != c.Whole().Sum }

// checksum returns the value for Course.Sum. It does not depend on the location of the files, on
// comments or on line endings.
func (c *Course) checksum() string {
	sum := sha256.New()
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			fmt.Fprintln(sum, level.ID, rule.Name, rule.Points, rule.Counts, rule.Hidden, len(rule.Tests))
		}
	}
	for _, test := range c.Tests() {
		fmt.Fprintln(sum, test.Name, test.Steps)
		if test.Kind == Fixture {
			sum.Write(test.Published.Request.Metadata)
		}
	}
	return fmt.Sprintf("%.6x", sum.Sum(nil))
}
