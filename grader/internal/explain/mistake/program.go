package mistake

// These are the ids of the mistakes that the reference leader cannot simulate. They are detected from
// the program's behaviour instead.
const (
	NotImplemented   = "not-implemented"
	Crash            = "crash"
	NoAnswer         = "no-answer"
	Unflushed        = "unflushed-output"
	Nondeterministic = "nondeterministic"
	OldValues        = "old-values"
	HardCoded        = "hard-coded-answers"
	WrongForm        = "wrong-form"
	TooMuch          = "too-much-output"
	Unknown          = "unknown"
)

var programMistakes = []Mistake{
	{
		ID:    NotImplemented,
		Title: "Part of your program does nothing yet",
		What:  "Your program answers every request of this kind with an error, or with nothing.",
	},
	{
		ID:      Crash,
		Symptom: true,
		Title:   "Your program crashes",
	},
	{
		ID:      NoAnswer,
		Symptom: true,
		Title:   "Your program does not answer in time",
	},
	{
		ID:      WrongForm,
		Symptom: true,
		AboutIO: true,
		Title:   "Your result has the wrong form",
	},
	{
		ID:      TooMuch,
		Symptom: true,
		AboutIO: true,
		Title:   "Your program prints too much",
		What:    "You may print what you like, but it has to end in time.",
	},
	{
		ID:      Unflushed,
		AboutIO: true,
		Title:   "Your answers come only after the input has ended",
		What:    "The next request comes only after your answer.",
		Hint:    "Read one line, answer it, and flush the output.",
	},
	{
		ID:      Nondeterministic,
		Symptom: true,
		Title:   "Your answer to the same request changes",
		What: "The same request must always get the same answer, in whatever order a map or a set is " +
			"gone through.",
	},
	{
		ID:    OldValues,
		Title: "You keep something from one request to the next",
		What:  "An answer must not depend on earlier requests.",
		Hint:  "Make your variables anew in each call.",
	},
	{
		ID:    HardCoded,
		Title: "Your program knows only the published examples",
		What:  "With other names, most of your answers to the same cases are wrong.",
		Hint:  "Work out each answer from its request.",
	},
	{
		ID:      Unknown,
		Symptom: true,
		Title:   "At least one of your answers is wrong",
	},
}
