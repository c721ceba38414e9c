package report

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// Sentences that more than one writer needs.

const (
	wholeProgram = "The whole program" // the name of the verdict among the checks
	smallestCase = "Smallest case on which it shows"
	alsoPrinted  = "Your program also printed"
	workItOut    = "Work out the answer to this case by hand, one rule after the other. At which step does your program do something else?"
	fitsEach     = "Your answers fit each of these mistakes: "
)

// withBonus returns the name of a rule or a check, and says whether it is a bonus.
func withBonus(name string, bonus bool) string {
	if bonus {
		return name + " (bonus, not counted)"
	}
	return name
}

// verdictWords are the verdicts as people read them. The words for Fail do not say
// that there are mistakes, because a program also fails if time runs out before it
// was asked everything.
var verdictWords = map[string]string{Pass: "Right", Fail: "Not right yet", Broken: "Broken", NotGraded: "Not graded"}

// verdictInSentence returns a verdict as it reads in the middle of a sentence.
func verdictInSentence(verdict string) string { return strings.ToLower(verdictWords[verdict]) }

// VerdictInWords returns the verdict for people. A program of which only some
// checks were run is not called right.
func (r *Report) VerdictInWords() string {
	if r.Verdict == Pass && r.NotRun > 0 {
		return r.checksRun()
	}
	return verdictWords[r.Verdict]
}

// checksRun says how many of the course's checks were run.
func (r *Report) checksRun() string {
	return fmt.Sprintf("%d of %d checks run", len(r.Checks), len(r.Checks)+r.NotRun)
}

// Advice returns what to do next. It uses the verdict, the titles of the mistakes
// and the number of failed checks, and nothing that the program printed.
func (r *Report) Advice() string {
	if r.NotRun > 0 && r.Verdict != Broken {
		return r.checksRun() + ". " + r.advice()
	}
	return r.advice()
}

func (r *Report) advice() string {
	failed, next := len(r.Failures()), r.next()
	switch {
	case r.Verdict == Broken && r.Build.OK:
		return "Your program builds, but it does not start."
	case r.Verdict == Broken:
		return "Your program does not build."
	case r.Verdict == Pass && len(r.problems()) > 0 && r.level(r.problems()[0].Level).Of == 0:
		return "Your program is right. The rest is beyond the lesson. " + r.toFix()
	case r.Verdict == Pass && r.Withheld+len(r.problems()) > 0:
		return "Every answer is right. " + r.toFix()
	case r.Verdict == Pass && r.NotRun > 0:
		return "Nothing failed."
	case r.Verdict == Pass && r.Searched.Drawn > 0:
		return "Your program is right: it passes every check that counts." + r.whatFollows()
	case r.Verdict == Pass:
		return "Every check passed."
	case r.Withheld+len(r.problems()) > 0:
		return r.toFix()
	case next != nil && !slices.ContainsFunc(r.Levels, func(l Level) bool { return l.State != Untouched }):
		return "Welcome. First, " + next.Task + "."
	case next != nil && next.State == Untouched:
		return "Good start. Next, " + next.Task + "."
	case failed == 0:
		return "Every check passed, but not every extra question could be asked."
	case failed == 1:
		return "One check failed."
	}
	return fmt.Sprintf("%d checks failed.", failed)
}

// toFix says how many mistakes there are, and the first one unless it is
// withheld.
func (r *Report) toFix() string {
	problems := r.problems()
	n := r.Withheld + len(problems)
	for _, m := range problems[min(1, len(problems)):] {
		if r.HasOneCause() && m.Level == r.Places[0].Level {
			n-- // the same change fixes it
		}
	}
	count := "One thing to fix"
	if n > 1 {
		count = fmt.Sprintf("%d things to fix", n)
	}
	switch {
	case r.Withheld > 0:
		return count + "."
	case len(r.Conditions) > 0 && !r.HasOneCause(): // several of them can have the same cause
		count = "Start here"
	case n > 1:
		count += ". Start with this one"
	}
	return count + ": " + lowerFirst(strings.TrimSuffix(problems[0].Title, ".")) + "."
}

// lowerFirst returns a title as it reads after a colon. Names such as
// AssignRange stay as they are.
func lowerFirst(title string) string {
	if first, _, _ := strings.Cut(title, " "); first == "" || strings.ToLower(first[1:]) != first[1:] {
		return title
	}
	return strings.ToLower(title[:1]) + title[1:]
}

// ChecksPassed returns how many checks passed, with the bonus checks apart.
func (r *Report) ChecksPassed() string {
	checks := fmt.Sprintf("%d of %d checks passed", r.Passed, r.Total)
	passed, bonus := countPassed(r.Checks, true)
	switch {
	case bonus == 0:
		return checks
	case r.Total == 0:
		return fmt.Sprintf("%d of %d bonus checks passed", passed, bonus)
	}
	return checks + fmt.Sprintf(", and %d of %d bonus checks", passed, bonus)
}

// ExtraQuestions returns what the program was asked beyond the checks, a
// sentence or two in each string.
func (r *Report) ExtraQuestions() []string {
	s := r.Searched
	if s.Drawn == 0 || r.Verdict != Pass {
		return nil
	}
	var out []string
	if s.Complete {
		out = append(out, fmt.Sprintf("Your program is also right for %s groups of %s.", thousands(s.Groups), s.Bounds))
	} else {
		out = append(out, "There was no time to ask about more small groups.")
	}
	if s.Seed == 0 { // withheld, and so is the number, which a program could choose
		return append(out, "Extra questions were asked.")
	}
	return append(out, fmt.Sprintf("%d extra questions were asked. Use --seed %d to ask them again.", s.Drawn, s.Seed))
}

// thousands writes 42337 as 42,337.
func thousands(n int) string {
	digits := strconv.Itoa(n)
	for i := len(digits) - 3; i > 0; i -= 3 {
		digits = digits[:i] + "," + digits[i:]
	}
	return digits
}

// LookAt says where to look.
func (p Place) LookAt() string {
	if p.Before {
		return fmt.Sprintf("Look at %s, before line %d", p.File, p.Line)
	}
	return fmt.Sprintf("Look at %s:%d", p.File, p.Line)
}

// Promise says what is known about the place.
func (p Place) Promise() string {
	switch {
	case p.Fixes == 0:
		return "This loop does not end in time."
	case p.Before:
		return "With one small addition there, your program answers everything right."
	}
	return "With one small change on this line, your program answers everything right."
}
