// Package slips measures how well the grader explains programs that nobody wrote for it.
//
// Its test puts a small slip (kinds_test.go) into right programs (styles_test.go), grades
// them, and judges each statement of the report by the slip and by answers that the grader
// has not seen (judge_test.go). Run it with make slips.
package slips
