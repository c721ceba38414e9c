package grading

import (
	"bufio"
	"encoding/json"
	"io"
	"os"
	"slices"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// canned is the name of a program that only knows the answers in its file.
const canned = "-canned"

// cannedAnswers is the content of that file.
type cannedAnswers struct {
	Answers      map[string]map[string]any // by the request without its id
	RefuseOthers bool                      // answer all other requests with an error, not with something empty
}

// splitID returns the id of a request, its other fields, and those as text.
func splitID(line []byte) (id any, request map[string]any, text string, err error) {
	if err := json.Unmarshal(line, &request); err != nil {
		return nil, nil, "", err
	}
	id = request["id"]
	delete(request, "id")
	sorted, err := json.Marshal(request)
	return id, request, string(sorted), err
}

func answerFromFile(file string, in io.Reader, out io.Writer) error {
	text, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	var known cannedAnswers
	if err := json.Unmarshal(text, &known); err != nil {
		return err
	}
	lines := bufio.NewScanner(in)
	lines.Buffer(nil, 64<<20)
	for lines.Scan() {
		id, request, text, err := splitID(lines.Bytes())
		if err != nil {
			return err
		}
		answer, ok := known.Answers[text]
		if !ok {
			answer = known.answerOther(request)
		}
		answer["id"] = id
		if err := json.NewEncoder(out).Encode(answer); err != nil {
			return err
		}
	}
	return lines.Err()
}

// answerOther returns an answer of the right form with wrong content.
func (c cannedAnswers) answerOther(request map[string]any) map[string]any {
	if c.RefuseOthers {
		return map[string]any{"error": "unknown request"}
	}
	if request["op"] == "decode" {
		return map[string]any{"version": 0, "topics": []string{}, "userData": nil}
	}
	assignment := map[string]any{}
	for _, m := range request["members"].([]any) {
		assignment[m.(map[string]any)["memberId"].(string)] = map[string]any{}
	}
	return map[string]any{"assignment": assignment}
}

// TestHardCodedAnswers grades programs that know the public checks and nothing
// else. They pass every check, but not the exercise.
func TestHardCodedAnswers(t *testing.T) {
	known := cannedAnswers{Answers: map[string]map[string]any{}}
	for _, q := range testCourse().Questions() {
		_, _, text, err := splitID(student.Request(1, q))
		if err != nil {
			t.Fatal(err)
		}
		if known.Answers[text], err = gradertest.AnswerFields(reference.Leader{}.Answer(q)); err != nil {
			t.Fatal(err)
		}
	}
	for name, refuse := range map[string]bool{"otherwise empty": false, "otherwise an error": true} {
		t.Run(name, func(t *testing.T) {
			known.RefuseOthers = refuse
			dir := gradertest.Submission(t, canned, known)
			for seed := range uint64(1) {
				r := gradeDir(t, dir, seed)
				if r.Passed != r.Total || r.Verdict != report.Fail {
					t.Errorf("seed %d: %d of %d, %s", seed, r.Passed, r.Total, r.Verdict)
				}
				if got := namedIn(r); !slices.Equal(got, []string{mistake.HardCoded}) {
					t.Errorf("seed %d: named %v", seed, got)
				}
			}
		})
	}
}
