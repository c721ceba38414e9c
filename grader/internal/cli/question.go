package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/text"
)

// A Question is something that a command cannot know, and must know before it goes on. Its texts are escaped
// when they are printed.
type Question struct {
	// Name is what --confirm takes as a yes.
	Name string

	// Facts has sentences that say why the command asks, and Ask the question itself.
	Facts, Ask string

	// IfNot says what to do if the answer is no, as in "download it again".
	IfNot string
}

// A Questioner asks the user, and holds the answers of one run. The default answer is no.
type Questioner struct {
	confirmed []string
}

// AddFlag adds the flag --confirm, which takes the given names.
func (q *Questioner) AddFlag(f *pflag.FlagSet, names []string) {
	all := strings.Join(names, ", ")
	f.Func("confirm", "say yes to a `list` of questions, for this run: "+all, func(list string) error {
		for name := range strings.SplitSeq(list, ",") {
			name = strings.ToLower(strings.TrimSpace(name))
			switch {
			case slices.Contains(names, name):
				q.confirmed = append(q.confirmed, name)
			case name != "": // A script may pass an empty list.
				return fmt.Errorf("write one or more of these, with commas between them: %s", all)
			}
		}
		return nil
	})
}

// IsConfirmed reports whether the user has said yes to the named question.
func (q *Questioner) IsConfirmed(name string) bool { return slices.Contains(q.confirmed, name) }

// CanAsk reports whether somebody is there to answer a question.
func CanAsk(std Streams) bool { return isTerminal(os.Stdin) && isTerminal(std.Err) }

// Ask returns nil if the answer to all questions is yes. It puts those that --confirm has not answered to
// the user, if CanAsk. Otherwise its error has each of them, with the ways on.
func (q *Questioner) Ask(ctx context.Context, std Streams, questions []Question) error {
	var open []Question
	for _, question := range questions {
		if !q.IsConfirmed(question.Name) {
			open = append(open, question)
		}
	}
	if open != nil && !CanAsk(std) {
		return q.unanswered(open)
	}

	for _, question := range open {
		text.WriteParagraphs(std.Err, "", text.EscapeLine(question.Facts), question.Ask)
		fmt.Fprint(std.Err, "Type yes to go on, or press Enter to stop: ")
		if !readYes(ctx, os.Stdin) {
			return fmt.Errorf("no result has changed. To go on, %s", question.IfNot)
		}
		q.confirmed = append(q.confirmed, question.Name)
	}
	return nil
}

// unanswered returns the error for questions that nobody is there to answer.
func (q *Questioner) unanswered(open []Question) error {
	paragraphs := []string{"no result has changed, since this needs your answer:"}
	names := slices.Clone(q.confirmed)
	for _, question := range open {
		names = append(names, question.Name)
		paragraphs = append(paragraphs, fmt.Sprintf("%s\n%s If so, add --confirm %s. If not, %s.",
			text.EscapeLine(question.Facts), question.Ask, question.Name, question.IfNot))
	}
	if len(names) > 1 {
		paragraphs = append(paragraphs, "To say yes to all, give --confirm "+strings.Join(names, ","))
	}
	return errors.New(text.EscapeLog(strings.Join(paragraphs, "\n\n")))
}

// readYes reports whether the next line says yes. It does not if ctx ends first.
func readYes(ctx context.Context, r io.Reader) bool {
	answers := make(chan string, 1)
	go func() {
		var answer string
		if _, err := fmt.Fscanln(r, &answer); err != nil {
			answer = ""
		}
		answers <- strings.ToLower(answer)
	}()

	select {
	case <-ctx.Done():
		return false
	case answer := <-answers:
		return answer == "y" || answer == "yes"
	}
}
