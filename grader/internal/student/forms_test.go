//go:build unix

package student

import (
	"slices"
	"testing"

	"muster/grader/internal/kafka/group"
)

const quoted = ". Your program printed: "

func TestLinesThatAreNoAnswers(t *testing.T) {
	const (
		wrongID = `your answer does not have the "id" of the request, as a number` + quoted
		noField = `the grader found no answer, which must have "version", "assignment" or "error"` + quoted
		noJSON  = "the grader found no answer, which must be a JSON object on one line" + quoted
	)

	details := map[string]string{
		"member as id":  wrongID + `{"id":"c1","assignment":{"m1":{"a":[0,1]}}}`,
		"unknown ids":   wrongID + `{"id":1*`,
		"string id":     wrongID + `{"id":"(id)",*`,
		"fraction id":   wrongID + `{"id":(id).5,*`,
		"negative id":   wrongID + `{"id":-1*`,
		"null id":       wrongID + `{"id":null,*`,
		"no id":         wrongID + `{"assignment":*`,
		"capital ID":    wrongID + `{"ID":(id),*`,
		"capital field": noField + `{"id":(id),"Assignment":*`,
		"in a list":     noJSON + `[{"id":(id),*`,
		"single quotes": noJSON + `{'id': (id),*`,
		"NaN":           noJSON + `*"score":NaN}`,
		"deep":          noJSON + `*[[[…`,
	}
	failures{request: short, kind: group.TimedOut, details: details}.run(t)
}

func TestForms(t *testing.T) {
	const (
		form       = "your answer has the wrong form: "
		neither    = form + `it has neither "assignment" nor an "error" message` + quoted
		assignment = form + `"assignment" must be an object like {"consumer-1":{"orders":[0,1]}}`
		partition  = assignment + "; the mistake is at /m/a/0" + quoted
	)

	details := map[string]string{
		"null answer":    neither + `{"id":(id),"assignment":null}`,
		"id alone":       neither + `{"id":(id)}`,
		"empty error":    form + `the text of the "error" is empty` + quoted + `{"id":(id),"error":""}`,
		"number error":   form + `"error" must be a string` + quoted + `{"id":(id),"error":7}`,
		"list":           assignment + quoted + `{"id":(id),"assignment":[*`,
		"text partition": partition + `*["0"]}}}`,
		"null partition": partition + `*[null]}}}`,
		"huge partition": partition + `*[3000000000]}}}`,
	}
	failures{request: patient, kind: group.Malformed, details: details}.run(t)
}

func TestOversizedAnswer(t *testing.T) {
	details := map[string]string{
		"50,000 members": "an answer that is too long to be shown",
		"8 MiB answer":   "an answer that is longer than the limit of 1 MiB",
	}
	failures{request: patient, kind: group.Malformed, details: details}.run(t)
}

// An answer belongs to the request whose id it has.
func TestShiftedAnswers(t *testing.T) {
	t.Parallel()
	requests, correct := twelve()
	answers := sendAll(t, withFaults(t, "shifted"), testLimits(patient), requests)

	checkOutcome(t, answers, slices.Concat(correct[:1], correct), allCorrect)
}
