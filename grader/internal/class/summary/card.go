package summary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
)

// GuideFile is the guide that says how to name a mistake. Its path is relative to Muster's root.
const GuideFile = "grader/docs/scenarios.md"

// A Card is one thing to discuss in class, with the submissions that it is about.
//
// A named mistake has a card of its own. Problems without a name are grouped by their rule and their
// smallest failing case, since one bug tends to shrink to one case, even in different languages. The
// wrong answer is not a part of that key: of two programs that give every member a partition, one
// invents partition 1, and the other hands out partition 0 twice. Different bugs can share a case
// too, so a group claims no common cause. Problems that stand alone share one card for each rule.
type Card struct {
	// ID is the id of the mistake, or "" if the problems have no name.
	ID string `json:"id"`

	Title string `json:"title"`
	What  string `json:"what"`

	// By has the names of the submissions.
	By []string `json:"by"`

	// Case is the smallest failing case of a named mistake in the class, or nil.
	Case *explain.Drawing `json:"case"`

	// CasesDiffer is true if some submissions have another failing case, and so may pass Case.
	CasesDiffer bool `json:"casesDiffer,omitempty"`

	// Answers has a group's different answers to its case, the most frequent first.
	Answers []Answer `json:"answers,omitempty"`

	// These fields are set only for problems without a name.
	rule, request string
}

// An Answer is a failing case with one wrong answer, and the submissions that give that answer.
type Answer struct {
	Case *explain.Drawing `json:"case"`
	By   []string         `json:"by"`

	// Symptom is a clause that says what is wrong with the answer, as the students read it. It may be "".
	Symptom string `json:"symptom,omitempty"`
}

// key identifies a card. It includes the title, since one id can have several titles, such as one
// for each function that is not written.
func (c Card) key() string { return c.ID + " " + c.Title + " " + c.request }

// key identifies an answer. Assignments are compared as they are drawn, since the order of the
// partitions and empty lists do not matter.
func (a Answer) key() string {
	if a.Case.GotDrawn {
		return fmt.Sprint(a.Case.Strips, a.Case.Facts)
	}
	return a.Case.Got
}

// hasID reports whether a problem is a known mistake or symptom, and not just a wrong answer.
func hasID(p explain.Problem) bool { return p.ID != "" && p.ID != mistake.Unknown }

// cardFor returns an empty card of the kind that a problem belongs on.
func cardFor(p explain.Problem) Card {
	switch {
	case p.ID == mistake.Crash: // The card groups crashes with different causes, so it has no advice.
		return Card{ID: p.ID, Title: p.Title}
	case hasID(p) && p.What == "" && p.Task == "":
		return Card{ID: p.ID, Title: p.Title, What: p.Hint} // An instructor's advice is all in the hint.
	case hasID(p):
		return Card{ID: p.ID, Title: p.Title, What: p.What}
	}

	card := Card{Title: fmt.Sprintf(`Other mistakes in "%s" (%s)`, p.Rule, p.Level)}
	if p.Case != nil {
		card.rule, card.request = p.Rule, p.Case.Request
	}
	return card
}

func (c *Class) addProblem(name string, p explain.Problem) {
	card := findOrAdd(&c.Mistakes, cardFor(p))
	if slices.Contains(card.By, name) {
		return
	}
	card.By = append(card.By, name)

	switch {
	case p.Case == nil:
	case card.ID == "":
		answer := findOrAdd(&card.Answers, Answer{Case: p.Case.Anonymous(), Symptom: p.Observed})
		answer.By = append(answer.By, name)
	case card.Case == nil:
		card.Case = p.Case.Anonymous()
	case p.Case.Request != card.Case.Request:
		card.CasesDiffer = true
		if len(p.Case.Request) < len(card.Case.Request) {
			card.Case = p.Case.Anonymous()
		}
	case p.Case.Bytes != nil && card.Case.Bytes != nil && p.Case.Bytes.Taken != card.Case.Bytes.Taken:
		card.Case.Bytes.Unmark() // The programs take different bytes of the same case.
	}
}

// groupTitle returns the title of a group's card: its case, its rule and, if all share one, its symptom.
func (c Card) groupTitle() string {
	first := c.Answers[0]
	title := caseTitle(first.Case, c.rule)

	differs := func(a Answer) bool { return a.Symptom != first.Symptom }
	if first.Symptom != "" && !slices.ContainsFunc(c.Answers, differs) {
		title += ": " + first.Symptom
	}
	return title
}

func caseTitle(failing *explain.Drawing, rule string) string {
	return fmt.Sprintf(`Wrong on %s, in "%s"`, failing.Summary, rule)
}

// rankCards gives each group its title, joins the problems that stand alone, and sorts the cards.
func (c *Class) rankCards() {
	var others []Card
	ranked := []Card{}
	for _, card := range c.Mistakes {
		switch {
		case card.ID != "":
			ranked = append(ranked, card)
		case card.Answers != nil && len(card.By) > 1:
			card.Title = card.groupTitle()
			slices.SortStableFunc(card.Answers, func(a, b Answer) int { return len(b.By) - len(a.By) })
			ranked = append(ranked, card)
		default:
			other := findOrAdd(&others, Card{Title: card.Title})
			other.By = slices.Compact(append(other.By, card.By...))
		}
	}

	// Of two groups of one size, that with fewer answers is more likely to share a mistake.
	bySize := func(a, b Card) int {
		return cmp.Or(len(b.By)-len(a.By), len(a.Answers)-len(b.Answers), strings.Compare(a.key(), b.key()))
	}
	slices.SortFunc(ranked, bySize)
	slices.SortFunc(others, bySize)

	// Two cases may differ only in what a title does not say, such as the ids.
	seen := map[string]int{}
	for i, card := range ranked {
		seen[card.Title]++
		if n := seen[card.Title]; n > 1 && card.ID == "" {
			ranked[i].Title += fmt.Sprintf(" (case %d)", n)
		}
	}
	c.Mistakes = append(ranked, others...)
}
