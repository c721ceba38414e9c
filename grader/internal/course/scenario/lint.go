package scenario

import (
	"fmt"
	"regexp"
	"strings"

	messages "github.com/cucumber/messages/go/v34"
	"github.com/sergi/go-diff/diffmatchpatch"
)

// lint finds mistakes that Gherkin accepts, although a part of the file would
// never run. It also records the lines of scenarios and steps.
func (f *featureFile) lint(feature *messages.Feature) {
	f.feature, f.lines, f.stringLines = feature.Name, map[string]int{}, map[string]int{}
	f.checkDescription(feature.Location, feature.Description)
	for _, c := range feature.Children {
		if c.Rule == nil {
			f.lintPart(c.Background, c.Scenario)
			continue
		}
		f.checkDescription(c.Rule.Location, c.Rule.Description)
		for _, c := range c.Rule.Children {
			f.lintPart(c.Background, c.Scenario)
		}
	}
}

// lintPart does the same for a background or a scenario. The other one is nil.
func (f *featureFile) lintPart(b *messages.Background, s *messages.Scenario) {
	if b != nil {
		f.checkDescription(b.Location, b.Description)
		f.recordLines(b.Steps)
		return
	}
	line := int(s.Location.Line)
	f.lines[s.Id] = line
	f.recordLines(s.Steps)
	f.checkDescription(s.Location, s.Description)
	if len(s.Steps) == 0 {
		f.fault(line, fmt.Sprintf("scenario %q has no steps", s.Name), "add steps, or delete the scenario")
	}
	if len(s.Examples) == 0 && (strings.HasSuffix(s.Keyword, "Outline") || strings.HasSuffix(s.Keyword, "Template")) {
		f.fault(line, fmt.Sprintf("scenario outline %q has no Examples", s.Name), "add an Examples table, or write Scenario instead")
	}
	for _, e := range s.Examples {
		if len(e.TableBody) == 0 {
			f.fault(int(e.Location.Line), "these Examples have no rows, so nothing would run", "add a row, or delete them")
		}
	}
}

// checkNames finds scenarios with the same name, also among the rows of an
// outline. Some readers of test results show only the first of them.
func (f *featureFile) checkNames(scenarios []*messages.Pickle) {
	lineOfName := map[string]int{}
	for _, s := range scenarios {
		line, advice := int(s.Location.Line), "give each scenario its own name"
		if len(s.AstNodeIds) > 1 { // it is a row
			advice = "use a <column> in the name of the outline, so that each row has its own name"
		}
		if first, ok := lineOfName[s.Name]; ok {
			f.fault(line, fmt.Sprintf("the scenario in line %d is also called %q", first, s.Name), advice)
		} else {
			lineOfName[s.Name] = line
		}
	}
}

func (f *featureFile) recordLines(steps []*messages.Step) {
	for _, s := range steps {
		f.lines[s.Id] = int(s.Location.Line)
		if s.DocString != nil {
			f.stringLines[s.Id] = int(s.DocString.Location.Line)
		}
	}
}

// checkDescription finds misspelled keywords. Gherkin reads a line such as
// "Scenaro: One topic" as part of the description above it.
func (f *featureFile) checkDescription(above *messages.Location, description string) {
	line := int(above.Line)
	for text := range strings.Lines(description) {
		text = strings.TrimSpace(text)
		if text == "" {
			continue
		}
		// The description has no comments, so find the line in the source.
		for line++; line < len(f.source) && strings.TrimSpace(f.source[line-1]) != text; line++ {
		}
		word, _, hasColon := strings.Cut(text, ":")
		if keyword := similarKeyword(word); hasColon && keyword != "" {
			f.fault(line, fmt.Sprintf("%q looks like a misspelled %s, and would be read as a description", text, keyword),
				"write "+keyword+", or start the line with another word")
		}
		_, sentence, _ := strings.Cut(text, " ")
		if _, ok := findStep(f.steps, sentence); ok {
			f.fault(line, "this step would be read as a description", "start it with Given, When, Then, And or But, below a Scenario line")
		}
	}
}

const stepsCommand = "make steps"

// values matches what differs between two uses of a step.
var values = regexp.MustCompile(`"[^"]*"|\d+`)

// similarStep returns the example of the step that a sentence is most like, or
// "" if it is like none.
func similarStep(steps []Step, sentence string) string {
	sentence = values.ReplaceAllString(sentence, "_")
	best, least := "", len(sentence)/2+1
	for _, s := range steps {
		example, _, _ := strings.Cut(s.Example, "\n")
		_, words, _ := strings.Cut(example, " ")
		if d := distance(sentence, values.ReplaceAllString(words, "_")); d < least {
			best, least = example, d
		}
	}
	return best
}

// similarKeyword returns the keyword that a word is, apart from case and one
// or two wrong letters, or "".
func similarKeyword(word string) string {
	for _, k := range []string{"Scenario", "Scenario Outline", "Examples", "Background", "Rule", "Feature", "Example"} {
		d := distance(strings.ToLower(word), strings.ToLower(k))
		if d <= 1 || d == 2 && len(k) > 5 {
			return k
		}
	}
	return ""
}

// distance returns the Levenshtein distance of two texts.
func distance(a, b string) int {
	differ := diffmatchpatch.New()
	return differ.DiffLevenshtein(differ.DiffMain(a, b, false))
}
