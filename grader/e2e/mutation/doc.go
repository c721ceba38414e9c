// Package mutation measures how well the grader explains programs that nobody wrote for it.
//
// Its test puts a small mutant (kinds_test.go) into correct programs (styles_test.go), grades
// them, and judges each statement of the report by the mutant and by answers that the grader
// has not seen (judge_test.go). Run it with make nightly SUITE=mutation.
package mutation
