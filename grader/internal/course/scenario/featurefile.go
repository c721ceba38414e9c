package scenario

import (
	"bytes"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	gherkin "github.com/cucumber/gherkin/go/v42"
	messages "github.com/cucumber/messages/go/v34"
)

// featureFile reads one feature file. It parses the text, looks for mistakes
// that Gherkin accepts, and then lets godog run the steps.
type featureFile struct {
	name        string         // slash path
	source      []string       // its lines
	feature     string         // name of its feature
	lines       map[string]int // line of each scenario and step, by its id in the syntax tree
	stringLines map[string]int // line of the """ below a step, by the step's id
	draft       *draft         // the scenario that godog is running
	steps       []Step         // their functions write to draft
	scenarios   []Scenario
	faults      []Fault
}

// fault adds a fault. An Examples table can cause the same one for each of its
// rows, and a Background for each scenario, so repeated ones are left out.
func (f *featureFile) fault(line int, problem, advice string) {
	if fault := (Fault{f.name, line, problem, advice}); !slices.Contains(f.faults, fault) {
		f.faults = append(f.faults, fault)
	}
}

func (f *featureFile) read(text []byte) {
	switch {
	case bytes.HasPrefix(text, []byte("\xef\xbb\xbf")):
		f.fault(1, "the file starts with a byte order mark (BOM)", "save it as UTF-8 without BOM")
		return
	case bytes.Contains(text, []byte("\r")) && !bytes.Contains(text, []byte("\n")):
		f.fault(1, "the lines end with CR alone", "save the file with LF line endings")
		return
	}
	newID := (&messages.Incrementing{}).NewId // godog numbers the syntax tree in the same way
	document, err := gherkin.ParseGherkinDocument(bytes.NewReader(text), newID)
	if err != nil {
		f.addSyntaxError(err)
		return
	}
	f.source = strings.Split(string(text), "\n")
	if document.Feature != nil {
		f.lint(document.Feature)
	}
	if len(f.faults) > 0 {
		return
	}
	scenarios := gherkin.Pickles(*document, f.name, newID)
	if len(scenarios) == 0 {
		f.fault(0, "the file has no scenario", "add one, or delete the file")
		return
	}
	f.run(text)
	if len(f.faults) > 0 {
		return
	}
	f.checkNames(scenarios)
	if len(f.scenarios) != len(scenarios) {
		f.fault(0, fmt.Sprintf("only %d of %d scenarios were read", len(f.scenarios), len(scenarios)), "this is a bug in the grader: please report it")
	}
}

var syntaxError = regexp.MustCompile(`\((\d+):\d+\): (.*)`)

// addSyntaxError adds the first error of the Gherkin parser, because others
// often follow from it. An example of its text:
//
//	(3:5): expected: #StepLine, #TagLine, got 'Scenaro: One topic'
func (f *featureFile) addSyntaxError(err error) {
	line, problem := 0, err.Error()
	if m := syntaxError.FindStringSubmatch(problem); m != nil {
		line, _ = strconv.Atoi(m[1])
		problem, _, _ = strings.Cut(m[2], ", expected: ")
		if _, got, ok := strings.Cut(m[2], ", got "); ok {
			problem = fmt.Sprintf("unexpected %q", strings.Trim(got, "' "))
		}
	}
	f.fault(line, "this is not valid Gherkin: "+problem, "compare this line and those above it with another feature file")
}
