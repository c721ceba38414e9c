// Package student turns a submission into a group.Leader. It copies the files to a
// scratch folder, builds them there, starts the program and asks it.
//
// The type of an error says what it means for the mark. A *Broken program does not
// build, and earns no points. With a *NoProgram nothing is graded until the student
// acts. Any other error is the machine's or the grader's. What happens after the start
// is never an error, but a group.Fault in the answer to the question that caused it.
//
// # Time
//
// A program has a limit for its build, for each answer, and for all answers. They
// count its own time: the time in which it slept or had a processor, but not the
// time in which it waited for one. So a right program passes on a busy machine
// too, and one that sleeps or loops is found as soon as anywhere.
//
// Linux tells what a program does. On other systems the limits count all time.
// There a program that did not answer a question in time is asked the same
// question again, alone and with a longer limit, before it gets a fault.
//
// Once a program has hung, it gets less time for small questions. Until it has
// answered something, it also gets less time for large ones, or less memory if it
// has run out of that; see patience.go. Leader.Ask says when the grader stops asking.
//
// # The end of the input
//
// The grader ends the input of a program that waits without answering, because
// its answers may be in a buffer. It does so only after a whole line, and what
// the program does after that is never called a crash. A program that has to end
// for another reason is killed before its input ends.
package student
