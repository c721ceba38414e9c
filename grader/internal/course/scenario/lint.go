package scenario

import (
	"fmt"
	"slices"
	"strings"

	messages "github.com/cucumber/messages/go/v34"
)

// lint finds errors that the Gherkin parser accepts, but that would keep part of the file from
// running. It also records line numbers, and measures the scenarios before godog expands them.
func (p *parser) lint(feature *messages.Feature) {
	p.language = feature.Language
	p.feature.Name = feature.Name
	p.feature.Description = feature.Description
	p.feature.Line = int(feature.Location.Line)
	for _, tag := range feature.Tags {
		p.feature.Tags = append(p.feature.Tags, Tag{Name: tag.Name, Line: int(tag.Location.Line)})
	}
	p.checkDescription(p.recordProse(feature.Location, feature.Name, feature.Description))

	background := 0
	for _, child := range feature.Children {
		switch {
		case child.Background != nil:
			background += p.lintBackground(child.Background)
		case child.Rule != nil:
			p.lintRule(child.Rule, background)
		default:
			p.lintScenario(child.Scenario, background)
		}
	}
}

// A word processor turns straight quotes into these.
const (
	curlyQuotes       = "“”„‟‘’‚«»"
	hasCurlyQuotes    = "this line has curly quotes, as a word processor writes them"
	useStraightQuotes = `write straight ones: "`
)

// checkRowEnds finds the rows of a table that lack their last |. Gherkin drops their last cell.
func (p *parser) checkRowEnds(rows ...*messages.TableRow) {
	for _, row := range rows {
		line := p.source[row.Location.Line-1]
		rest := strings.TrimSpace(line[strings.LastIndex(line, "|")+1:])
		if rest != "" && !strings.HasPrefix(rest, "#") {
			p.reject(int(row.Location.Line), "this row of a table does not end with |", "add the missing |")
		}
	}
}

// lintRule checks a Gherkin Rule section. background is the estimated size in bytes of the
// Background steps that the section inherits.
func (p *parser) lintRule(rule *messages.Rule, background int) {
	p.recordTags(rule.Tags)
	p.checkDescription(p.recordProse(rule.Location, rule.Name, rule.Description))

	for _, child := range rule.Children {
		if child.Background != nil {
			background += p.lintBackground(child.Background)
		} else {
			p.lintScenario(child.Scenario, background)
		}
	}
}

// lintBackground checks a background, and returns its size.
func (p *parser) lintBackground(b *messages.Background) int {
	p.checkAboveSteps(p.recordProse(b.Location, b.Name, b.Description))
	p.recordLines(b.Steps)
	return expandedSize("", b.Steps, nil)
}

func (p *parser) lintScenario(s *messages.Scenario, background int) {
	line := int(s.Location.Line)
	p.lines[s.Id] = line
	p.titles[s.Id] = s.Name
	p.descriptions[s.Id] = s.Description
	p.recordLines(s.Steps)
	p.recordTags(s.Tags)

	p.checkAboveSteps(p.recordProse(s.Location, s.Name, s.Description))
	if len(s.Steps) == 0 {
		p.reject(line, fmt.Sprintf("scenario %q has no steps", s.Name), "add steps, or delete the scenario")
	}

	switch {
	case len(s.Examples) > 0:
		for _, examples := range s.Examples {
			p.lintExamples(s, examples, background)
		}
	case strings.HasSuffix(s.Keyword, "Outline"), strings.HasSuffix(s.Keyword, "Template"):
		problem := fmt.Sprintf("scenario outline %q has no Examples", s.Name)
		p.reject(line, problem, "add an Examples table, or write Scenario instead")
	default:
		p.countScenario(s, nil, background)
	}
}

// headingAdvice explains the errors that follow if an Examples table begins with its values.
const headingAdvice = "each table's first row is its heading, which names the columns"

func (p *parser) lintExamples(s *messages.Scenario, examples *messages.Examples, background int) {
	p.recordTags(examples.Tags)
	p.recordProse(examples.Location, examples.Name, examples.Description)
	p.rowCounts[int(s.Location.Line)] += len(examples.TableBody)
	p.checkRowEnds(examples.TableBody...)
	if len(examples.TableBody) == 0 {
		const problem = "these Examples have no rows, so nothing would run"
		p.reject(int(examples.Location.Line), problem, "add a row, or delete them;\n"+headingAdvice)
	}

	for _, row := range examples.TableBody {
		p.countScenario(s, row.Cells, background)

		// Gherkin also expands placeholders inside the values that it substitutes, so the text
		// could grow exponentially with the number of columns.
		for _, cell := range row.Cells {
			if strings.Contains(cell.Value, "<") {
				p.reject(int(row.Location.Line), `a value in Examples cannot contain "<"`, "write it in words")
			}
		}
	}
}

// countScenario counts a scenario, or one row of an outline, against the limits.
func (p *parser) countScenario(s *messages.Scenario, row []*messages.TableCell, background int) {
	if p.isTooLong() {
		return
	}

	p.used.scenarios++
	p.used.expanded += background + expandedSize(s.Name, s.Steps, row)
	if p.isTooLong() {
		p.reject(int(s.Location.Line), "with this scenario, the file is too large", shortenAdvice)
	}
}

func (p *parser) isTooLong() bool {
	return p.used.scenarios > p.limits.scenarios || p.used.expanded > p.limits.expanded
}

func (p *parser) recordTags(tags []*messages.Tag) {
	for _, tag := range tags {
		p.lines[tag.Id] = int(tag.Location.Line)
	}
}

func (p *parser) recordLines(steps []*messages.Step) {
	for _, s := range steps {
		p.lines[s.Id] = int(s.Location.Line)
		if s.DataTable != nil {
			p.checkRowEnds(s.DataTable.Rows...)
		}
		if s.DocString != nil {
			p.stringLines[s.Id] = int(s.DocString.Location.Line)
		}
	}
}

// recordProse adds a title and the description below it to Feature.Prose. It returns the lines of the
// description.
func (p *parser) recordProse(at *messages.Location, title, description string) []ProseLine {
	line := int(at.Line)
	p.feature.Prose = append(p.feature.Prose, ProseLine{Text: title, Line: line})

	var lines []ProseLine
	for text := range strings.Lines(description) {
		text = strings.TrimSpace(text)
		if text == "" {
			continue
		}

		// Gherkin strips comments from a description, so search the source for the line's number.
		line++
		for line < len(p.source) && strings.TrimSpace(p.source[line-1]) != text {
			line++
		}
		lines = append(lines, ProseLine{Text: text, Line: line})
	}
	p.feature.Prose = append(p.feature.Prose, lines...)
	return lines
}

// checkDescription finds misspelled and missing keywords. Gherkin reads a line such as
// "Scenaro: One topic" as part of the description above it.
func (p *parser) checkDescription(description []ProseLine) {
	for _, prose := range description {
		word, _, hasColon := strings.Cut(prose.Text, ":")
		if keyword := similarKeyword(word); hasColon && keyword != "" {
			const format = "%q looks like a misspelled %s, and would be read as a description"
			problem := fmt.Sprintf(format, prose.Text, keyword)
			p.reject(prose.Line, problem, "write "+keyword+", or start the line with another word")
		}

		if p.looksLikeStep(prose.Text) {
			p.rejectLostStep(prose.Line)
		}
	}
}

// checkAboveSteps is checkDescription for a scenario or a background. There, any line that begins with a
// keyword is meant as a step, even if looksLikeStep does not know its sentence. But Gherkin sees no step
// if a tab or a no-break space follows the keyword.
func (p *parser) checkAboveSteps(description []ProseLine) {
	p.checkDescription(description)
	for _, prose := range description {
		if startsWithKeyword(p.language, withPlainSpaces(prose.Text)) {
			p.rejectLostStep(prose.Line)
		}
	}
}

// looksLikeStep reports whether a line has the sentence of a step after its first word. A line with a
// keyword or a quoted name is unlikely to be prose, so it also counts if it has other white space,
// placeholders, or no word before the sentence.
func (p *parser) looksLikeStep(line string) bool {
	sentences := []string{afterFirstWord(line)}

	plain := withPlainSpaces(line)
	if startsWithKeyword(p.language, plain) || strings.Contains(plain, `"`) {
		for _, value := range []string{`1`, `"a"`} { // A placeholder may also stand for quoted names.
			filled := placeholder.ReplaceAllString(plain, value)
			sentences = append(sentences, filled, afterFirstWord(filled))
		}
	}

	return slices.ContainsFunc(sentences, func(sentence string) bool {
		_, found := findStep(p.steps, sentence)
		return found
	})
}

func afterFirstWord(line string) string {
	_, rest, _ := strings.Cut(line, " ")
	return rest
}

// withPlainSpaces replaces the white space between words, of whatever kind, by one ordinary space.
func withPlainSpaces(line string) string { return strings.Join(strings.Fields(line), " ") }

func (p *parser) rejectLostStep(line int) {
	p.reject(line, "this step would be read as a description",
		"start it with one of "+listKeywords(p.language)+", below a Scenario or Background line;\n"+
			"write ordinary spaces in it, and no tab or no-break space. If it is not a step, reword it")
}
