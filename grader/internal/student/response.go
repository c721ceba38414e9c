package student

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"errors"
	"fmt"
	"regexp"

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
	json.UnmarshalFromFunc(refuseNull[int16]),
	json.UnmarshalFromFunc(refuseNull[int32]),
	json.UnmarshalFromFunc(refuseNull[string]),
)))

func refuseNull[T any](d *jsontext.Decoder, _ *T) error {
	if d.PeekKind() == 'n' {
		return errors.New("null")
	}
	return errors.ErrUnsupported // leaves the value to the usual decoder
}

// findResponse finds the response at the end of a line of output: a JSON object with an
// integer as its id. before is what the program printed on the same line before it, such as
// debug output without a newline. r is nil if there is no response.
func findResponse(line []byte) (before []byte, r *response) {
	const byteOrderMark = "\ufeff" // some runtimes begin their output with one
	const maxParsed = 16 << 20     // bytes, since a line can be long and have many braces

	if !bytes.Contains(line, []byte(`"id"`)) {
		return line, nil // a quick look, because a program may print millions of lines
	}
	line = bytes.TrimPrefix(line, []byte(byteOrderMark))

	parsed := 0
	for start := 0; start < len(line) && parsed <= maxParsed; start++ {
		if line[start] != '{' {
			continue
		}
		r = new(response)
		if json.Unmarshal(line[start:], r, lenient) == nil {
			return line[:start], r
		}
		parsed += len(line) - start
	}
	return line, nil
}

// answerField matches the name of a field of an answer: in JSON, or at the beginning of
// a map as a language prints it.
var answerField = regexp.MustCompile(`(?i)(?:["']|[{\[] ?)(?:id|assignment|version|topics|error)["']? ?[:=]`)

// looksLikeAnswer reports whether a line may be meant as an answer.
func looksLikeAnswer(line []byte) bool {
	const searched = 100 // bytes; an answer begins with one of its fields

	return answerField.Match(line[:min(len(line), searched)])
}

// hasWrongID reports whether a line that answers no request lacks only the right id for that.
func hasWrongID(line []byte) bool {
	var fields map[string]jsontext.Value
	if json.Unmarshal(line, &fields, lenient) != nil {
		return false
	}
	return fields["assignment"] != nil || fields["version"] != nil || fields["error"] != nil
}

// answer returns what the response says to a request of the given op. It returns an error,
// which is safe to show, if a field is missing or has the wrong form.
func (r *response) answer(op group.Op) (a group.Answer, err error) {
	if !isNull(r.Error) {
		if err := decodeField("error", r.Error, &a.Refusal, "a string"); err != nil || a.Refusal != "" {
			return a, err
		}
	}

	switch {
	case op == group.Decode && isNull(r.Version):
		err = r.missing("version")
	case op == group.Decode:
		a.Subscription, err = r.subscription()
	case isNull(r.Assignment):
		err = r.missing("assignment")
	default:
		const form = `an object like {"consumer-1":{"orders":[0,1]}}`
		err = decodeField("assignment", r.Assignment, &a.Assignment, form)
	}
	return a, err
}

// missing returns the error of a response that has neither the field nor an error message.
func (r *response) missing(field string) error {
	switch {
	case r.Error == nil:
		return fmt.Errorf(`it has neither %q nor an "error" message`, field)
	case isNull(r.Error):
		return fmt.Errorf(`it has no %q, and "error" is null instead of a message`, field)
	}
	return errors.New(`the text of the "error" is empty`)
}

var errNotBase64 = errors.New(`"userData" must be standard base64 with padding. ` +
	"In a starter, return bytes and not text: its main file makes the base64")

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
			return nil, errNotBase64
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
		const maxColumns = 60
		where := text.Truncate(text.Escape(string(wrong.JSONPointer)), maxColumns)
		return fmt.Errorf("%q must be %s; the mistake is at %s", name, form, where)
	}
	return fmt.Errorf("%q must be %s", name, form)
}

// isNull reports whether a field is null or missing.
func isNull(value jsontext.Value) bool { return value == nil || value.Kind() == 'n' }
