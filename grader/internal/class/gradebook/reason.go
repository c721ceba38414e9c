package gradebook

// A reason says why a cell is written, or why it is left alone.
type reason int

const (
	// These are the reasons to change a cell.
	filled    reason = iota // It is empty.
	raised                  // It has a lower score of Muster's.
	lowered                 // It has a higher score of Muster's.
	converted               // It has the same score of Muster's, but for another maximum.
	replaced                // It has somebody else's score.
	restored                // It gets back the score that a deleted adjustment had replaced.
	retried                 // An import has left it as it was, and the permissions allow another try.

	// The adjustment that had replaced a platform's 0 is deleted. The cell gets the program's score, or has it.
	waived

	// These are the reasons to leave a cell as it is.
	current   // It has the score.
	noScore   // There is no score to write.
	entered   // A person has filled it.
	cleared   // A person has cleared it.
	defaulted // It has the 0 that a platform gives for missing work.
	skipped   // It has been cleared, set back or skipped since Muster's score was imported.
	orphaned  // It has the score of a deleted adjustment, and Muster has none to put in its place.
	locked    // Moodle takes no score for it.
	excused   // The student is excused.
	withheld  // An adjustment withholds the score.
	unmatched // The student has no row.
	departed  // The student has had a row, and has left.
)

// An explanation is all that the instructor and the student read about a reason.
type explanation struct {
	// list says where in an Outcome the instructor finds the student.
	list list

	// cause, if it is not "", begins the remark in that list.
	cause string

	// tag stands beside a score that is not Muster's, and says why no adjustment is offered for it.
	tag string

	// sentence tells the student about a score that the program and the adjustments do not explain.
	sentence string
}

type list int

const (
	unlisted list = iota
	ownList       // The reason has a list of its own, such as Outcome.Raised.
	keptList
)

const (
	byInstructor = "Your instructor has set or kept it."
	byPlatform   = "It was there before your work was graded."
	notUpdated   = "It has not been updated."
)

var explanations = map[reason]explanation{
	filled:    {sentence: byInstructor},
	raised:    {list: ownList, sentence: byInstructor},
	lowered:   {list: ownList, sentence: byInstructor},
	converted: {list: ownList, sentence: byInstructor},
	replaced:  {list: ownList, sentence: byInstructor},
	restored:  {list: ownList, tag: "restored", sentence: byInstructor},
	retried:   {list: ownList, sentence: byInstructor},
	waived:    {list: ownList, sentence: byInstructor},

	current:   {sentence: byInstructor},
	noScore:   {list: keptList, sentence: byInstructor},
	entered:   {list: keptList, tag: "entered in the platform", sentence: byInstructor},
	cleared:   {list: keptList, cause: "it was cleared", tag: "cleared"},
	defaulted: {list: keptList, tag: "the platform's 0 stays", sentence: byPlatform},
	skipped:   {list: ownList, tag: "cleared, set back or skipped", sentence: notUpdated},
	orphaned:  {list: ownList, tag: "no score to go back to", sentence: notUpdated},
	locked:    {list: keptList, cause: "Moodle has locked it", tag: "locked", sentence: byInstructor},
	excused:   {list: keptList, tag: "excused"},
	withheld:  {list: keptList, tag: "withheld"},
	unmatched: {tag: "not in the gradebook"},
	departed:  {tag: "has left"},
}

func (d decision) explanation() explanation { return explanations[d.reason] }
