package scenario

import (
	"context"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
)

// mistakePrefix turns the sentence of a Then step into a statement about the wrong answer.
const mistakePrefix = "with the mistake "

// A WrongAnswer is the answer that a scenario expects from a program with one particular mistake,
// like a distractor in a multiple-choice quiz. It is written with the sentences of the Then steps:
//
//	Then the topics are "a", "b"
//	But with the mistake the topics are "b", "a"
//
// A wrong answer only helps to name a mistake. It has no effect on whether a program passes.
type WrongAnswer struct {
	Steps  string // Steps has the steps that state the answer, one on each line.
	checks []check
}

// Matches reports whether an answer satisfies every step of the wrong answer. A crash or a timeout
// never does.
func (w *WrongAnswer) Matches(a group.Answer) bool {
	return Scenario{checks: w.checks}.Judge(a) == nil
}

// wrongAnswerExample shows how a wrong answer is written.
const wrongAnswerExample = "But " + mistakePrefix + `the topics are "b", "a"`

// WrongAnswerHelp follows the list of all steps, and explains how to state a wrong answer.
const WrongAnswerHelp = "# Any Then step about one answer can also state the wrong answer of a mistake:\n" +
	wrongAnswerExample

// statesWrongAnswer reports whether the sentence of a step is about the wrong answer.
func statesWrongAnswer(sentence string) bool { return strings.HasPrefix(sentence, mistakePrefix) }

// The diagnostic for a wrong answer that is not wrong.
const (
	notWrong       = "a correct program can give this answer, so it does not show a mistake"
	notWrongAdvice = "state what the mistake changes, or choose a case in which it changes something"
)

// checkWrongAnswer adds a diagnostic if the reference's answer satisfies the wrong answer.
func (p *parser) checkWrongAnswer(s Scenario, correct group.Answer) {
	if w := s.WrongAnswer; w != nil && w.Matches(correct) {
		p.rejectIn(s, w.checks[0].line, notWrong, notWrongAdvice)
	}
}

// MissingWrongAnswer returns the diagnostic for a scenario that describes a new mistake, but does not
// state its wrong answer. InvalidFiles.WithAnswersOf can turn its advice into steps to paste.
func (s Scenario) MissingWrongAnswer() Diagnostic {
	return Diagnostic{
		File:    s.File,
		Line:    s.Line,
		Problem: "this scenario names a new mistake, but does not state its wrong answer",
		Advice: `to get the step "with the mistake ..." that belongs below the Then step, grade a program ` +
			"that makes the mistake (on macOS or Windows, add --unsafe)",
		Command:    Command{Name: "grade", Flag: "--untrusted", Folder: "DIR"},
		incomplete: &s,
	}
}

// WithAnswersOf returns a copy of e in which each MissingWrongAnswer diagnostic suggests the answer
// that the program gives in that scenario.
func (e *InvalidFiles) WithAnswersOf(ctx context.Context, program group.Leader) *InvalidFiles {
	diagnostics := slices.Clone(e.Diagnostics)
	for i, d := range diagnostics {
		if d.incomplete == nil {
			continue
		}
		if got, err := (reference.InRounds{Leader: program}).Send(ctx, d.incomplete.Request); err == nil {
			diagnostics[i].Advice, diagnostics[i].Command = d.incomplete.adviceFrom(got), Command{}
		}
	}
	return &InvalidFiles{Diagnostics: diagnostics, Invocation: e.Invocation}
}

// adviceFrom returns the advice to state got as the scenario's wrong answer, or the reason why that
// is not possible.
func (s Scenario) adviceFrom(got group.Answer) string {
	const another = "; grade another program, or choose another case"

	switch {
	case got.Fault != nil:
		return "the program that you are grading has no usable answer here, so there is none to state" + another
	case s.Judge(got) == nil:
		return "the program that you are grading passes this scenario" + another
	}

	sentences := wrongSentences(s.Request, got)
	if sentences == nil {
		return "the program that you are grading answers with a name or a number that no step can state" + another
	}
	steps := "But " + mistakePrefix + strings.Join(sentences, "\nAnd "+mistakePrefix)
	advice := "to expect the answer of the program that you are grading, add:\n"
	if s.isRow() { // Pasted as it is, the step would apply to every row.
		advice = "add a step with placeholders. For this row, the program that you are grading answers:\n"
	}
	return advice + translate(steps, s.language)
}

// wrongSentences returns the sentences of the steps that state got, a wrong answer to req. It returns
// nil if the steps cannot express what is wrong.
func wrongSentences(req group.Request, got group.Answer) []string {
	switch {
	case got.Refusal != "":
		return []string{refusalSentence(req.Op)}
	case got.Subscription != nil:
		return wrongFields(reference.Leader{}.Answer(req).Subscription, *got.Subscription)
	case req.Op == group.Decode:
		return nil
	}

	// The table also needs a column for each topic that the program has invented.
	topics := slices.Clone(req.Topics)
	for _, id := range slices.Sorted(maps.Keys(got.Assignment)) {
		if !slices.ContainsFunc(req.Members, func(m group.Member) bool { return m.ID == id }) {
			return nil
		}

		owned := got.Assignment[id]
		for _, name := range slices.Sorted(maps.Keys(owned)) {
			if isUnwritable(name) || len(owned[name]) > 0 && slices.Min(owned[name]) < 0 {
				return nil
			}
			if !slices.ContainsFunc(topics, func(t group.Topic) bool { return t.Name == name }) {
				topics = append(topics, group.Topic{Name: name})
			}
		}
	}
	return []string{assignmentSentence(topics, got.Assignment)}
}

// wrongFields returns a sentence for each field in which got differs from the correct subscription,
// which is nil if the bytes are invalid. Leaving out the correct fields lets the wrong answer also
// match a program that does not read them yet.
func wrongFields(correct *group.Subscription, got group.Subscription) []string {
	var expected []string
	if correct != nil {
		expected = subscriptionSentences(*correct)
	}
	if slices.ContainsFunc(got.Topics, isUnwritable) {
		expected = append(expected, topicsSentence(got.Topics))
	}

	var sentences []string
	for _, sentence := range subscriptionSentences(got) {
		if !slices.Contains(expected, sentence) {
			sentences = append(sentences, sentence)
		}
	}
	return sentences
}

// isUnwritable reports whether a name would be read differently once it is written in a step.
func isUnwritable(name string) bool {
	return text.EscapeLine(name) != name || strings.ContainsAny(name, `"<`)
}
