package command

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/handout"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

const (
	programsFlag = "programs"

	// programsMemory has the folder of the last --programs. It lies beside the course, since a path of the
	// instructor's is not for students.
	programsMemory = ".handout-programs"

	howToGetPrograms = "Add --" + programsFlag + " DIR, where DIR has the packages of Muster " + cli.Version +
		" and their checksums, as make dist writes them"
)

// programsOption says where the programs of a handout come from.
type programsOption struct {
	given  string
	supply handout.Supply

	// forgotten says why the remembered folder is not used, or is nil.
	forgotten error
}

// open sets the supply to the first of these: the given folder, the source around this program, the
// remembered folder, and the running programs.
func (o *programsOption) open() (err error) {
	if o.given != "" {
		o.supply, err = handout.OpenDist(o.given)
		return err
	}
	if root := filepath.Dir(course.ProgramFolder()); course.IsInBin() && handout.HasSource(root) {
		o.supply = handout.Builder{Source: root}
		return nil
	}

	if remembered, err := os.ReadFile(programsMemory); err == nil {
		if o.supply, err = handout.OpenDist(strings.TrimSpace(string(remembered))); err == nil {
			return nil
		}
		o.forgotten = fmt.Errorf("the remembered --%s is not used: %w", programsFlag, err)
	}
	o.supply = handout.FindRunning()
	return nil
}

func (o *programsOption) remember() error {
	if o.given == "" {
		return nil
	}
	return report.SaveBytes(programsMemory, []byte(o.given+"\n"))
}

// systems returns the systems that a handout is to serve. Only chosen, the value of --systems, can drop one
// of the last handout's.
func (o *programsOption) systems(chosen, last []string) []string {
	wantsAll := slices.Equal(chosen, []string{"all"})
	switch {
	case len(chosen) > 0 && !wantsAll:
		return chosen
	case last != nil && !wantsAll && o.given == "":
		return last
	}

	isAbsent := func(system string) bool {
		return !slices.Contains(last, system) && !slices.Contains(o.supply.Systems(), system)
	}
	return slices.DeleteFunc(slices.Clone(handout.AllSystems), isAbsent)
}

// explain returns the error for a handout that lacks programs. err is that of gathering them, or nil if there
// was no system to serve.
func (o *programsOption) explain(err error) error {
	_, isMissing := errors.AsType[*handout.MissingPrograms](err)
	_, isRunning := o.supply.(handout.Running)
	switch {
	case err != nil && !isMissing:
		return err
	case isRunning && o.supply.Systems() == nil:
		err = errors.New("students need the lab too, and none of this version lies beside this program")
	case isMissing:
		err = fmt.Errorf("%w. To leave students without them, name the other systems with --systems", err)
	default:
		err = errors.New("a handout cannot serve this machine's system")
	}

	advice := howToGetPrograms
	if dist, isDist := o.supply.(handout.Dist); isDist {
		advice = "Put the missing packages into " + dist.Dir
	}
	return errors.Join(o.forgotten, fmt.Errorf("%w.\n\nNothing was changed. %s", err, advice))
}

// describe says whom the programs serve, unless that is everybody, and which packages were not to be had.
func (o *programsOption) describe(s *text.Screen, systems []string) {
	var sentences []string
	if o.forgotten != nil {
		sentences = append(sentences, text.Capitalize(o.forgotten.Error())+".")
	}

	if len(systems) < len(handout.AllSystems) {
		sentences = append(sentences, "The programs serve only "+text.Enumerate(systems)+".")
		switch supply := o.supply.(type) {
		case handout.Running:
			sentences = append(sentences, "Students may have other systems.", howToGetPrograms+".")
		case handout.Dist:
			sentences = append(sentences, aboutUnused(supply)...)
		}
	}

	if sentences != nil {
		s.Wrap("", text.EscapeLine(strings.Join(sentences, " ")))
		s.Gap()
	}
}

// aboutUnused returns a sentence for each archive that an instructor may have expected a folder to supply.
func aboutUnused(d handout.Dist) []string {
	var sentences []string
	for _, archive := range d.Missing() {
		sentences = append(sentences, archive+" is missing, so no new programs come from it.")
	}
	for _, archive := range d.Foreign() {
		sentences = append(sentences, archive+" is no package of this version.")
	}
	return sentences
}
