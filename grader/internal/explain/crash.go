package explain

import (
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
)

// explainCrash replaces the general words about a crash by what the error message means, if
// that is known.
func (p *Problem) explainCrash(op group.Op, cause group.Cause) {
	switch {
	case cause == group.OutOfRange && op == group.Decode:
		p.What = "The error means that a position or a size does not fit. A range from a to b " +
			"ends before b, and b is a position, not a length. A huge number often comes from " +
			"reading a length at the wrong place."
		p.Hint = "The version is in bytes 0 and 1, and each field starts where the one before it " +
			"ends. From which byte to which does your code read when it crashes?"

	case cause == group.OutOfRange:
		p.What = "The error means that a position or a size does not fit. A list of n elements " +
			"has the positions 0 to n-1, and an empty list has none."
		p.Hint = "How long is the list in this case, and which position does your code ask for?"

	case cause == group.MissingValue:
		p.What = "The error means that your code uses a value that is not there. For example, a " +
			"new map has no entries: a map or a list inside it has to be made before you can " +
			"add to it."
		p.Hint = "Which value is missing when your program crashes, and which line should have made it?"

	case cause == group.DivisionByZero:
		p.What = "The error means that your code divides by 0, or takes the remainder of that."
		p.Hint = "Look at the number that you divide by. Should it be 0 in this case, and if not, " +
			"which earlier line makes it 0?"

	case cause == group.Deadlock:
		p.What = "The error means that every goroutine waits for another one, so none can go on. " +
			"For example, sending to a full channel waits until somebody receives. The exercise " +
			"can be done without goroutines."
		p.Hint = "What does your code wait for when it stops, and which line should end that wait?"

	case cause == group.StackOverflow:
		p.What = "The error means that too many calls have begun and not returned. Usually a " +
			"function calls itself again and again."
		p.Hint = "Find the function that calls itself. When should it stop, and does each call get " +
			"nearer to that?"

	case cause == group.OutOfMemory:
		p.What = "The error means that your program asks for far more memory than the exercise " +
			"needs. Usually a list grows in a loop that does not end, or is made with a huge size."
		p.Hint = "Which of your lists gets very large in this case, and which number decides its size?"

	case cause == group.Finished:
		p.Title = "Your program ends too early"
		p.What = "A leader has to read one request after the other and answer each, as long as there " +
			"is input. Your program ended while a request was waiting."
		p.Hint = "What ends it: an error, a call of exit, or a main function that has no loop over " +
			"all requests?"
		p.Lesson = LessonLink(mistake.ContractHeading)
	}
}
