// Package student turns a submission into a group.Leader. It copies the files to a scratch folder,
// builds them there (build.go), starts the program (process.go), and exchanges lines of JSON with
// it (leader.go).
//
// The type of an error says what the error means for the score. A *Broken program does not build or
// start, and earns no points. With a *NoProgram nothing is graded until the student acts. Any other
// error is the machine's or the grader's. What a program does wrong after its start is never an
// error, but a group.Fault in the answer. A failing machine can cause a *Broken or a fault too, and
// odd files can cause another error. A Control tells whose fault it is.
//
// # Time
//
// Every request has the same timeout, whatever the program has done before. The timeout counts the
// program's own time, which leaves out waiting for a processor; clock.go explains how. The start of
// a process has a limit of its own, so the first request has as much time as the others.
package student
