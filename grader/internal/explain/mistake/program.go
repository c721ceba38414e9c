package mistake

// The ids of the mistakes that the reference leader cannot make. The diagnosis
// finds them by how the program behaves.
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
	OneOf            = "one-of-several"
	Unknown          = "unknown"
)

// The headings of the exercise that explain what a program has to do.
const (
	taskHeading     = "Your task"
	ContractHeading = "contract.md#The contract for other languages"
)

var programMistakes = []Mistake{
	{
		ID:    NotImplemented,
		Title: "Part of your program does nothing yet",
		What: "Your program answers every request of this kind in the same way: with an error, or " +
			"with nothing in the answer. If you have not written this part yet, that is normal, " +
			"and it is your next step. If you have written it, the result gets lost somewhere " +
			"on its way to the answer.",
		Hint: "Make the simplest case work, and then grade again. What is the answer to the first " +
			"example in this part of the exercise?",
	},
	{
		ID:      Crash,
		Symptom: true,
		Title:   "Your program crashes",
		What: "Your program ended before it had answered a request. A leader has to answer one " +
			"request after the other, as long as there is input. If a real leader crashes, the " +
			"whole group has to start again, and nobody reads any messages until then. The best " +
			"clue is the error message of your program.",
		Hint: "Read the error message of your program. What does it say that your code " +
			"does wrong in this case?",
	},
	{
		ID:      NoAnswer,
		Symptom: true,
		Title:   "Your program does not answer in time",
		What: "In a real group, all members wait for the leader. If it says nothing for too long, " +
			"Kafka removes it from the group. So the grader waits only for a short time, too. " +
			"The usual reasons are a loop that never ends, a request that your program does not " +
			"answer, and code that is very slow for a large group.",
		Hint: "Run your program with only this one request. Which part of your code is it in " +
			"while you wait?",
	},
	{
		ID:      WrongForm,
		Symptom: true,
		Lesson:  ContractHeading,
		Title:   "Your answers do not have the right form",
		What: "Your program prints an answer, but the grader cannot read it. A field is missing, " +
			"or it has the wrong type, for example text in place of a number. So nobody can say " +
			"whether the result is right. The exercise shows what an answer to each kind of " +
			"request looks like.",
		Hint: "Look at the line that your program printed. Which value is missing or has the " +
			"wrong type, and where in your code does it come from?",
	},
	{
		ID:      TooMuch,
		Symptom: true,
		Lesson:  ContractHeading,
		Title:   "Your program prints too much",
		What: "Your program printed much more than any answer needs, so the grader stopped it. " +
			"The usual reason is a loop that prints something and never ends. You may print " +
			"what you like while you look for a mistake, and it does not change your grade. A " +
			"short line for each request is fine. But there has to be an end to it.",
		Hint: "Find the line in your code that prints most often. When does the loop around it " +
			"end?",
	},
	{
		ID:     Unflushed,
		Lesson: ContractHeading,
		Title:  "Your answers come only after the input has ended",
		What: "There are two usual reasons. Your program may read the whole input before it " +
			"answers the first request. Or it does not flush: many languages collect what you " +
			"print, and send it later. So the grader got your answer only when it ended the " +
			"input, and that is too late. In a real group, the members would wait for the " +
			"leader forever.",
		Hint: "Read one line, answer it, flush the output, and only then read the next line. " +
			"Which of these steps is different in your program?",
	},
	{
		ID:      Nondeterministic,
		Symptom: true,
		Lesson:  orderHeading,
		Title:   "Your answer to the same request changes",
		What: "The grader asked your program the same questions again, in another order and after " +
			"a new start. At least one answer was different. The same group must always get the " +
			"same result, or partitions move without a reason. The usual reasons are a loop " +
			"over a map or a set, random numbers, and variables that keep a value from the last " +
			"request.",
		Hint: "Look for a loop over a map or a set, for random numbers, and for variables that " +
			"keep an old value. Which of them do you find in your code?",
	},
	{
		ID:     OldValues,
		Lesson: taskHeading,
		Title:  "You keep something from one request to the next",
		What: "Each request is about another group, so the answer must not depend on the requests " +
			"before it. The grader asked the same questions in another order, and your answers " +
			"were different. But in the same order they were always the same. So there are no " +
			"random numbers in them. Your program remembers something that it should forget.",
		Hint: "Some variables are made only once, when your program starts. Which of them still " +
			"has something in it when the next request comes?",
	},
	{
		ID:     HardCoded,
		Lesson: taskHeading,
		Title:  "Your program knows only the published examples",
		What: "Your program answers the questions that everyone can read. But when the same " +
			"groups have other names, most of its answers are wrong. So it does not seem to " +
			"work out the answer from the request. In a real group, the members and topics can " +
			"have any name, and your program has to find the answer each time.",
		Hint: "Take one of the examples and change the names in it. Which line of your code still " +
			"looks for the old names?",
	},
	{
		ID:      OneOf,
		Symptom: true,
		Title:   "You make one of several possible mistakes",
		What: "The grader tried out all mistakes that it knows. More than one of them leads to " +
			"all of your answers. It asked your program more questions to find out which one it " +
			"is, but the answers fit them all. So it can only show you the whole list, and not " +
			"the one that you made.",
		Hint: "Read the list, and look at the smallest wrong answer next to it. Which of these " +
			"mistakes can you find in your code?",
	},
	{
		ID:      Unknown,
		Symptom: true,
		Title:   "Your answer to this case is wrong",
		What: "The grader tried out all mistakes that it knows, alone and in pairs. None of them " +
			"leads to your answers, so it cannot tell you the reason. But it looked for the " +
			"smallest case that your program gets wrong. That is a good place to start, because " +
			"you can work it out on paper.",
		Hint: "Compare the two answers to this case. What is the first difference, and which part " +
			"of your code decides it?",
	},
}
