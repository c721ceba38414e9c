package class

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/cli"
	"muster/grader/internal/text"
)

// These are the answers that --confirm takes. Each but ConfirmSkipped is the name of a question.
const (
	ConfirmCourse   = "course"
	ConfirmDownload = "download"
	ConfirmExport   = "export"
	ConfirmScale    = "scale"
	ConfirmSkipped  = "skipped"
)

// Answers lists all that --confirm takes.
var Answers = []string{ConfirmCourse, ConfirmDownload, ConfirmExport, ConfirmScale, ConfirmSkipped}

// Questions returns what the instructor must confirm, as far as that is known before anybody is graded.
func (r *Run) Questions() []cli.Question { return slices.Concat(r.aboutExport(), r.aboutScale()) }

// Questions returns all that the instructor must confirm before the plan is published.
func (p *Plan) Questions() []cli.Question {
	return slices.Concat(p.run.Questions(), p.aboutCourse(), p.aboutDownload())
}

// isMost reports whether part of a class is too large to be chance: more than half, and at least three.
func isMost(part, whole int) bool { return part >= 3 && 2*part > whole }

// aboutExport returns a question if the export may be an old one, or that of another assignment.
func (r *Run) aboutExport() []cli.Question {
	earlier, exported := versionsOf(r.earlierUploads()), versionsOf(r.Manifest.Uploads)
	var outdated []string
	inBoth, changed := 0, 0
	for _, u := range r.Manifest.Uploads {
		for _, s := range u.Students {
			now := versionOf(u, s)
			before, isInBoth := earlier[now.Student]
			if !isInBoth || now != exported[now.Student] {
				continue
			}

			inBoth++
			_, isReplaced := slices.BinarySearchFunc(r.history.Replaced, now, compareVersions)
			if now.Checksum != before.Checksum {
				changed++
			}
			if now.Checksum != before.Checksum && isReplaced {
				outdated = append(outdated, u.Name)
			}
		}
	}

	q := cli.Question{Name: ConfirmExport, Ask: "Should these uploads replace the ones that were graded?"}
	switch {
	case outdated != nil:
		q.Facts = fmt.Sprintf("This export may be an old one. It has uploads that %s has seen replaced by others: %s.",
			r.Dir, strings.Join(slices.Compact(outdated), ", "))
		q.IfNot = "download the export again"
	case isMost(changed, inBoth) && !r.isSameAssignment():
		q.Facts = fmt.Sprintf("This export may be of another assignment. Of its %d students who have results in %s, "+
			"%d have another upload.", inBoth, r.Dir, changed)
		q.IfNot = "choose another folder with --out"
	default:
		return nil
	}
	return []cli.Question{q}
}

// isSameAssignment reports whether the export shows that it is of the assignment of the earlier runs.
func (r *Run) isSameAssignment() bool {
	if r.Manifest.Platform != export.Moodle {
		return slices.Contains(r.history.Origins, r.originOf(r.Manifest))
	}

	// Moodle numbers the participants anew for each assignment, but not the teams. For those, checkGradebook
	// has compared the numbers in the worksheet, if an earlier run has had that.
	return !r.register.HasTeams() || r.history.Gradebook.HasScores()
}

// aboutScale returns a question if the maximum has changed, and there are numbers that Muster does not convert.
func (r *Run) aboutScale() []cli.Question {
	var facts, remedies []string
	if lines, was := r.register.UnconvertedAmounts(); lines != nil {
		var places []string
		for _, line := range lines {
			places = append(places, fmt.Sprint("line ", line))
		}
		facts = append(facts, fmt.Sprintf(
			"%s: %s: the amount was written for a scale of %v points, and would now count in one of %v.",
			r.path(adjustmentsFile), text.Enumerate(places), was, r.register.Maximum()))
		remedies = append(remedies, "convert the amounts, or write them as percentages")
	}

	if scores, was := r.register.UnconvertedScores(); scores != nil {
		var named []string
		for _, score := range scores {
			named = append(named, score.Detail+" for "+score.Name)
		}
		facts = append(facts, fmt.Sprintf(
			"The maximum has changed from %v to %v points, and Muster does not convert these scores of others: %s.",
			was, r.register.Maximum(), strings.Join(named, "; ")))
		remedies = append(remedies, "convert the scores in your platform, and download the gradebook again")
	}

	if facts == nil {
		return nil
	}
	return []cli.Question{{
		Name:  ConfirmScale,
		Facts: strings.Join(facts, " "),
		Ask:   "Is each number correct on the new scale too?",
		IfNot: strings.Join(remedies, ". Then "),
	}}
}

// knownCourses returns the courses whose records raise no doubt: this run's, those that the store knows, and, if this
// run's is the latest handout, the earlier handouts with the same points.
func (r *Run) knownCourses() []string {
	m := r.Manifest
	return union(r.history.Courses, append(m.Handouts.Equivalents(m.PublicCourse), m.PublicCourse)...)
}

// doubtfulCourses returns the course of each foreign record, if most records are foreign. A record is foreign
// unless it names a known course. So neither a correction after the first run nor a few old handouts raise a doubt.
func (p *Plan) doubtfulCourses() []string {
	r, known := p.run, p.run.knownCourses()
	isKnown := func(course string) bool { return slices.Contains(known, course) }

	foreign := slices.DeleteFunc(slices.Clone(p.homeCourses), isKnown)
	if r.Manifest.Shard != Whole || !isMost(len(foreign), len(p.homeCourses)) {
		return nil
	}
	return foreign
}

// aboutCourse returns a question if most students have run submit with another course than this run's.
func (p *Plan) aboutCourse() []cli.Question {
	const maxCourses = 5 // A student can write anything into a record.

	foreign := p.doubtfulCourses()
	if foreign == nil {
		return nil
	}

	count := map[string]int{}
	for _, course := range foreign {
		count[course]++
	}
	courses := union(foreign)
	slices.SortStableFunc(courses, func(a, b string) int { return count[b] - count[a] })
	m := p.run.Manifest
	var named, handedOut []string
	for _, course := range courses[:min(len(courses), maxCourses)] {
		named = append(named, fmt.Sprintf("%s (%s)", course, text.Count(count[course], "upload")))
		if m.Handouts.Has(course) {
			handedOut = append(handedOut, course)
		}
	}

	q := cli.Question{
		Name: ConfirmCourse,
		Facts: fmt.Sprintf("Of %d uploads from submit, %d were made with another course: %s. "+
			"Without its hidden rules, this run's course is %s. ",
			len(p.homeCourses), len(foreign), text.Enumerate(named), m.PublicCourse),
		Ask:   "Is this the course to grade with?",
		IfNot: "go to the folder from which you made the handout, or name its course with --features",
	}
	if handedOut != nil {
		verb := " was"
		if len(handedOut) > 1 {
			verb = " were"
		}
		q.Facts += text.Enumerate(handedOut) + verb + " handed out from here, the folder of this run's course. "
		q.IfNot = "restore the course that the students had, or name a copy of it with --features"
	}

	switch isLatest := m.Handouts.IsLatest(m.PublicCourse); {
	case handedOut != nil && isLatest:
		q.Facts += "This run's course was handed out later, but its rules or their points differ."
	case handedOut != nil:
		q.Facts += "This run's course is not the one that was handed out last."
	case isLatest:
		q.Facts += "It is the last handout from its folder, where Muster remembers none of the others."
		q.IfNot = "restore the course that the students had, or name its folder with --features"
	default:
		q.Facts += "Usually, this is the wrong folder, or you have edited the course after the last handout."
	}
	return []cli.Question{q}
}

// aboutDownload returns a question if the gradebook may not show what the platform has now.
func (p *Plan) aboutDownload() []cli.Question {
	const layout = "2 January 2006 at 15:04 MST" // A container has another zone than its user.

	q := cli.Question{Name: ConfirmDownload, IfNot: "download the gradebook again"}
	switch {
	case p.scores.IsNoDownload:
		q.Facts = "The gradebook is no download, but a file that Muster has written for you to import. " +
			"Its scores would count as imported, and would not be written again."
		q.Ask = "Is it true that you have imported this file, and entered nothing since?"
	case p.scores.MayUndo:
		q.Facts = fmt.Sprintf("The gradebook was saved on %s, before the last run. "+
			"This run would change scores, and could undo whatever has happened in your platform since.",
			p.run.book.Saved().Format(layout))
		q.Ask = "Is it true that nothing was imported or entered since that time?"
	default:
		return nil
	}
	return []cli.Question{q}
}
