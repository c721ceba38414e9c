package student

import (
	"bytes"
	"cmp"
	"encoding/base64"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// response is a line of a program's output that may be an answer. Only the id is decoded at first,
// because the request decides which of the other fields count.
type response struct {
	ID         int64          `json:"id"`
	Error      jsontext.Value `json:"error"`
	Version    jsontext.Value `json:"version"`
	Topics     jsontext.Value `json:"topics"`
	UserData   jsontext.Value `json:"userData"`
	Assignment jsontext.Value `json:"assignment"`

	// WrongForm is the starter's message that the student's function returned the wrong type. It
	// uses the type names of the student's language. The grader reads it only if the result cannot
	// be decoded, so it never changes a score.
	WrongForm jsontext.Value `json:"wrongForm"`

	// Missing names a function that the starter cannot find. Like WrongForm, it is read only if the
	// result cannot be decoded.
	Missing jsontext.Value `json:"missing"`

	// Place is the file and the line at which Error was raised, if the starter knows them.
	Place jsontext.Value `json:"place"`

	// Others collects all remaining fields.
	Others jsontext.Value `json:",embed"`
}

// answers reports whether r is the response to the request with this id. r may be nil.
//
// An object without a result is debug output, such as an echo of the request. The exception is an
// object with nothing but the id, which JavaScript writes if a function returns nothing.
func (r *response) answers(id int64) bool {
	if r == nil || r.ID != id {
		return false
	}

	hasResult := r.Assignment != nil || r.Version != nil || r.Error != nil
	return hasResult || r.Topics == nil && r.UserData == nil && r.Place == nil && len(r.Others) == 0
}

// answerIn returns the answer in a line of output, or false if the line is not the response to
// the request with this id.
func (l *Leader) answerIn(line []byte, id int64, req group.Request) (group.Answer, bool) {
	before, r := findResponse(line)
	if r != nil {
		line = line[len(before):]
	}

	// A line over the limit may not parse, because process.read may have dropped its middle. Such a
	// line still counts as the answer if the request's id appears near its beginning.
	isTooLong := len(line) > l.limits.Answer
	switch {
	case !r.answers(id) && (!isTooLong || !beginsWithID(line, id)):
		return group.Answer{}, false
	case isTooLong:
		const format = "an answer that is longer than the limit of %d MiB"
		return group.Answer{Fault: faultf(group.Malformed, group.Oversized, format, l.limits.Answer>>20)}, true
	case r.isOversized(req):
		const detail = "an answer that is too long to be shown"
		return group.Answer{Fault: faultf(group.Malformed, group.Oversized, detail)}, true
	}

	// Only the starter's main.py and main.js send the field Missing.
	answer, err := r.answer(req.Op)
	if err != nil && r.Missing != nil && l.program.UsesStarter() {
		return group.Answer{Fault: l.program.missingFault(r.Missing)}, true
	}

	var said string
	if err != nil && json.Unmarshal(r.WrongForm, &said, lenient) == nil && said != "" {
		const maxBytes = 300
		said = text.EscapeLine(text.TruncateBytes(said, maxBytes))
		return group.Answer{Fault: faultf(group.Malformed, "", "%s", said)}, true
	} else if err != nil {
		fault := faultf(group.Malformed, "", "your answer has the wrong form: %v", err)
		return group.Answer{Fault: l.program.quoting(line, id, fault)}, true
	}

	if answer.Subscription != nil {
		answer.Subscription.Cut = group.Cut(len(req.Metadata) + keptBeyondInput)
	}
	if answer.Refusal == "" {
		return answer, true
	}

	var raised text.Place
	if json.Unmarshal(r.Place, &raised, lenient) == nil {
		answer.Place = l.program.ownPlace(raised.File, raised.Line)
	}
	if isExhausted("", answer.Refusal) {
		return group.Answer{Fault: l.limitFault(answer.Refusal), Place: answer.Place}, true
	}
	answer.IsDenied = noAccess.MatchString(answer.Refusal)

	// JavaScript answers with an error for a missing module. Its further lines list paths in the sandbox.
	first, _, _ := strings.Cut(answer.Refusal, "\n")
	if advice := l.program.importAdvice(first, answer.Place); advice != "" {
		answer.Refusal = first + ". " + advice
	}
	return answer, true
}

// noAccess matches the messages with which the system refuses a file. Such an error stays an error, since
// that may be the correct answer: a decoder can write to its log only when the bytes are invalid.
var noAccess = regexp.MustCompile(`(?i)permission denied|operation not permitted|read-only file system|` +
	`no such file or directory|(?:AccessDenied|NoSuchFile)Exception`)

// missingFault returns the fault for a response which says that the starter cannot find a function.
// name is the response's field Missing.
func (p *Program) missingFault(name jsontext.Value) *group.Fault {
	for _, op := range group.Ops {
		if function, file := p.Language.Function(op); function != "" && string(name) == strconv.Quote(function) {
			return faultf(group.Malformed, group.Missing, "the starter does not find %s in %s", function, file)
		}
	}
	return faultf(group.Malformed, "", "the starter does not find one of your functions")
}

// lenient accepts duplicate names (the last one counts) and invalid UTF-8. Most JSON libraries
// allow both, so a program may print them.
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
	return errors.ErrUnsupported // ErrUnsupported leaves the value to the default decoder.
}

// findResponse finds the response at the end of a line of output: a JSON object with an integer as
// its id. The result before is the text that precedes the response on that line, such as debug
// output without a newline. r is nil if there is no response.
func findResponse(line []byte) (before []byte, r *response) {
	const byteOrderMark = "\ufeff" // Some runtimes begin their output with this mark.

	if !bytes.Contains(line, []byte(`"id"`)) {
		return line, nil // This shortcut matters, because a program may print millions of lines.
	}

	start := lastObject(line)
	r = new(response)
	if start < 0 || json.Unmarshal(line[start:], r, lenient) != nil {
		return line, nil
	}
	return bytes.TrimSuffix(line[:start], []byte(byteOrderMark)), r
}

// lastObject returns the index of the opening brace that matches the last closing brace in a line,
// or -1. It scans backwards, so any text may precede the object.
func lastObject(line []byte) int {
	depth, inString := 0, false
	for i := bytes.LastIndexByte(line, '}'); i >= 0; i-- {
		switch c := line[i]; {
		case c == '"':
			backslashes := i - len(bytes.TrimRight(line[:i], `\`))
			inString = inString != (backslashes%2 == 0)
		case inString:
		case c == '}':
			depth++
		case c == '{':
			depth--
			if depth == 0 {
				return i
			}
		}
	}
	return -1
}

// answerField matches the name of a response field, either in JSON or as the first key of a map
// printed in a language's own notation, such as Go's map[id:1].
var answerField = regexp.MustCompile(`(?i)(?:["']|[{\[] ?)(?:id|assignment|version|topics|error)["']? ?[:=]`)

// firstFields is how many bytes at the beginning of a line are searched for an answer's field or
// id.
const firstFields = 100

// looksLikeAnswer reports whether a line may be meant as an answer.
func looksLikeAnswer(line []byte) bool { return answerField.Match(line[:min(len(line), firstFields)]) }

// beginsWithID reports whether the id of a request occurs in the first firstFields bytes of a line.
func beginsWithID(line []byte, id int64) bool {
	return bytes.Contains(line[:min(len(line), firstFields)], strconv.AppendInt(nil, id, 10))
}

// whyNoAnswer says why a line that looks like an answer is not the response to the request with
// this id.
func whyNoAnswer(line []byte, id int64) string {
	var fields map[string]jsontext.Value
	switch {
	case json.Unmarshal(line, &fields, lenient) != nil:
		return "the grader found no answer, which must be a JSON object on one line"
	case string(fields["id"]) != strconv.FormatInt(id, 10):
		return `your answer does not have the "id" of the request, as a number`
	}
	return `the grader found no answer, which must have "version", "assignment" or "error"`
}

// maxRefusal is how many bytes of a response's error message are kept. The message can be
// arbitrarily long.
const maxRefusal = 4 << 10

// answer decodes the response as the answer to a request of the given op. If a field is missing or
// has the wrong form, it returns an error whose text is escaped for display.
func (r *response) answer(op group.Op) (a group.Answer, err error) {
	if !isNull(r.Error) {
		if err := decodeField("error", r.Error, &a.Refusal, "a string"); err != nil || a.Refusal != "" {
			return group.Answer{Refusal: strings.Clone(text.TruncateBytes(a.Refusal, maxRefusal))}, err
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

// missing returns an error saying that the response contains neither the named field nor an error
// message.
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

// decodeField decodes a field's value into the variable that to points to. The argument form
// describes the allowed values, for the error message.
func decodeField(name string, value jsontext.Value, to any, form string) error {
	if value == nil {
		return fmt.Errorf("%q is missing", name)
	}

	options := strict
	if !bytes.Contains(value, []byte("null")) {
		options = lenient // Without the check for nulls, a long list is read three times as fast.
	}

	err := json.Unmarshal(value, to, options)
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
