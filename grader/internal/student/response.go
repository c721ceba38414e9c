package student

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"

	"github.com/go-json-experiment/json"
	"github.com/go-json-experiment/json/jsontext"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// response is a line of a program's output that may be an answer. Only the id
// is decoded at first: which of the other fields count depends on the request.
type response struct {
	ID         int64          `json:"id"`
	Error      jsontext.Value `json:"error"`
	Version    jsontext.Value `json:"version"`
	Topics     jsontext.Value `json:"topics"`
	UserData   jsontext.Value `json:"userData"`
	Assignment jsontext.Value `json:"assignment"`
}

// Most JSON libraries allow duplicate names, of which the last one counts, and
// invalid UTF-8, so a program may print them.
var lenient = json.JoinOptions(jsontext.AllowDuplicateNames(true), jsontext.AllowInvalidUTF8(true))

// strict refuses a null in place of a number or a string, which would be
// decoded as 0 or "".
var strict = json.JoinOptions(lenient, json.WithUnmarshalers(json.JoinUnmarshalers(
	json.UnmarshalFromFunc(refuseNull[int16]), json.UnmarshalFromFunc(refuseNull[int32]), json.UnmarshalFromFunc(refuseNull[string]))))

func refuseNull[T any](d *jsontext.Decoder, _ *T) error {
	if d.PeekKind() == 'n' {
		return errors.New("null")
	}
	return json.SkipFunc
}

// findResponse finds the response at the end of a line of output: a JSON object
// with an integer as its id. before is what the program printed on the same line
// before it, such as debug output without a newline. ok is false if there is no
// response.
func findResponse(line []byte) (before []byte, r response, ok bool) {
	if !bytes.Contains(line, []byte(`"id"`)) {
		return line, r, false // a quick look, because a program may print millions of lines
	}
	const byteOrderMark = "\ufeff" // some runtimes begin their output with one
	line = bytes.TrimPrefix(line, []byte(byteOrderMark))
	const maxWork = 16 << 20 // bytes, since a line can be long and have many braces
	work := 0
	for start, c := range line {
		if c != '{' {
			continue
		}
		r = response{}
		if json.Unmarshal(line[start:], &r, lenient) == nil {
			return line[:start], r, true
		}
		if work += len(line) - start; work > maxWork {
			break
		}
	}
	return line, r, false
}

// answer returns what the response says to a request of the given op. It is a
// Fault if a field is missing or has the wrong form.
func (r *response) answer(op group.Op) group.Answer {
	a, err := r.decode(op)
	if err != nil {
		return group.Answer{Fault: &group.Fault{Kind: group.Malformed, Detail: "your answer has the wrong form: " + text.Escape(err.Error())}}
	}
	return a
}

func (r *response) decode(op group.Op) (a group.Answer, err error) {
	if !isNull(r.Error) {
		if err := decodeField("error", r.Error, &a.Refusal, "a string"); err != nil || a.Refusal != "" {
			return a, err
		}
	}
	switch {
	case !isNull(r.Error) && isNull(r.Version) && isNull(r.Assignment):
		return a, errors.New(`the text of the "error" is empty`)
	case op == group.Decode && isNull(r.Version):
		return a, errors.New(`it has neither "version" nor an "error" message`)
	case op == group.Decode:
		a.Subscription, err = r.subscription()
	case isNull(r.Assignment):
		return a, errors.New(`it has neither "assignment" nor an "error" message`)
	default:
		err = decodeField("assignment", r.Assignment, &a.Assignment, `an object like {"consumer-1":{"orders":[0,1]}}`)
	}
	return a, err
}

func (r *response) subscription() (*group.Subscription, error) {
	var s group.Subscription
	var userData *string
	err := cmp.Or(
		decodeField("version", r.Version, &s.Version, "a whole number from -32768 to 32767"),
		decodeField("topics", r.Topics, &s.Topics, "a list of strings"),
		decodeField("userData", r.UserData, &userData, "null or a string"))
	if err != nil {
		return nil, err
	}
	if userData != nil {
		data, err := base64.StdEncoding.DecodeString(*userData)
		if err != nil {
			return nil, errors.New(`"userData" must be standard base64 with padding`)
		}
		s.UserData = append([]byte{}, data...)
	}
	return &s, nil
}

// decodeField stores the value of a field in to. form says what the contract
// allows there.
func decodeField(name string, value jsontext.Value, to any, form string) error {
	if value == nil {
		return fmt.Errorf("%q is missing", name)
	}
	err := json.Unmarshal(value, to, strict)
	var wrong *json.SemanticError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &wrong) && wrong.JSONPointer != "":
		return fmt.Errorf("%q must be %s; the mistake is at %s", name, form, text.Truncate(text.Escape(string(wrong.JSONPointer)), 60))
	}
	return fmt.Errorf("%q must be %s", name, form)
}

// isNull reports whether a field is null or missing.
func isNull(value jsontext.Value) bool { return value == nil || value.Kind() == 'n' }
