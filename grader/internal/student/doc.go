// Package student turns a submission into a group.Leader. It copies the files to a scratch folder,
// builds them there (build.go), starts the program (process.go), and exchanges lines of JSON with
// it (leader.go).
//
// The type of an error says what the error means for the score. A *Broken means that the program
// does not build or start, and earns no points. A *submission.NoProgram means that nothing is
// graded until the student repairs the upload. Any other error is a failure of the machine or the
// grader. Once a program has started, its misbehaviour is never returned as an error: it is
// reported as a group.Fault in the answer.
//
// The error's type can mislead: a failing machine can cause a *Broken or a fault, and unusual files
// in a submission can cause an error that looks like the machine's fault. A Control finds out
// whether the machine is to blame.
//
// # Time
//
// Every request has the same timeout, whatever the program has done before. The timeout counts the
// program's own time, which leaves out waiting for a processor; clock.go explains how. The start of
// a process has a limit of its own, so the first request has as much time as the others.
package student
