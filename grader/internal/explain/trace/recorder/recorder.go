// Package recorder is compiled into a student's program, and prints an event for each
// statement that runs. It must stay one file that imports only the standard library.
package recorder

import (
	"cmp"
	"fmt"
	"os"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
)

// Prefix is the first field of an event. LoadingPrefix takes its place if the event is known to be
// from the loading of the program.
const (
	Prefix        = "muster-trace"
	LoadingPrefix = "muster-loading"
)

// These are the kinds of events, which are the same for every language. Function, Statement,
// Docstring and Declaration describe the source, and are printed before the code runs. Their first
// value is the number of the last line of the construct.
const (
	Function  = "function"  // A function begins on this line.
	Statement = "statement" // A recorded statement or condition begins on this line.
	Docstring = "docstring" // A docstring, which the language treats as a statement, begins here.

	// Declaration is a statement outside of all functions. Its further values are the names that it
	// declares or changes.
	Declaration = "declaration"

	// Began and Reached say that a statement is about to run. The values are its operands. After
	// Began, another event follows unless the statement throws. After Reached, none need follow, as for
	// a break or an empty loop.
	Began   = "began"
	Reached = "reached"

	// Initializes says that the initializer of an if, a for or a switch is about to run. The values are
	// its operands. If the initializer succeeds, its line has a Began or an Entered event, or for a switch
	// an Initialized event. A success makes no visit, so these two kinds do not count towards MaxEvents.
	Initializes = "initializes"
	Initialized = "initialized"

	// Called says that a lambda without events of its own is called. It makes no visit, and does not count
	// towards MaxEvents either. It only shows that the function which has made the lambda is to be listed.
	Called = "called"

	Ended   = "ended"   // A statement has run. The values are the variables it may have changed.
	True    = "true"    // A condition is true. The values are its operands.
	False   = "false"   // A condition is false. The values are its operands.
	Returns = "returns" // A function returns. The only value is its result, without a name.
	Entered = "entered" // A function or an iteration begins. The values are its variables.
	Stopped = "stopped" // The program has exceeded MaxEvents, and the recorder ends it.
)

// MaxEvents is the number of events after which the recorder ends the program. It is many times what
// a correct program needs for a small case.
const MaxEvents = 6000

// A printed value is truncated at these limits, which no value of a small case reaches. maxDepth also
// stops the printer in a cycle of pointers.
const (
	maxBytes    = 400
	maxElements = 40
	maxDepth    = 6
	maxMapSize  = 1000 // Sorting more keys at each event would take too long.
)

// opaquePackages lists packages whose structs are shown only by their type name, since their fields
// tell a student nothing.
var opaquePackages = []string{"bufio", "encoding/json", "log", "os", "regexp", "sync", "time"}

var events atomic.Int64

// output takes the events. The grader sets it to a handle that the student's code cannot close.
var output = os.Stdout

// Announce prints events of the kinds Function, Statement and Declaration. Each argument is one event
// without Prefix, which Announce adds. It returns true, so that it can initialise a variable.
func Announce(events ...string) bool {
	fmt.Fprint(output, "\n"+Prefix+"\t"+strings.Join(events, "\n"+Prefix+"\t")+"\n")
	return true
}

// Event prints an event. place is a file name and a line number, separated by a tab. variables
// alternates between a path such as "m.Topics" and the value of the path's root variable, here m.
// Event returns true, so that a call can be put in front of a condition with &&.
func Event(kind, place string, variables ...any) bool {
	if kind != Initializes && kind != Initialized && events.Add(1) > MaxEvents {
		kind = Stopped
		defer os.Exit(0)
	}

	fields := []string{Prefix, kind, place}
	for i := 0; i+1 < len(variables); i += 2 {
		value := describe(variables[i].(string), reflect.ValueOf(variables[i+1]))
		if value != "" && !slices.Contains(fields, value) {
			fields = append(fields, value)
		}
	}
	// Start with a newline, in case the program has printed an unfinished line.
	fmt.Fprint(output, "\n"+strings.Join(fields, "\t")+"\n")
	return true
}

// Loads prints an event for an init function, which runs only while the program is loading.
func Loads(place string) {
	fmt.Fprint(output, "\n"+LoadingPrefix+"\t"+Reached+"\t"+place+"\n")
}

// Returned records the results of a function.
func Returned(place string, results ...any) {
	shown := make([]string, len(results))
	for i, result := range results {
		shown[i] = Show(result)
	}
	Event(Returns, place+"\t"+strings.Join(shown, ", "))
}

// Tested records the result of a condition, and returns it.
func Tested[B ~bool](place string, result B, variables ...any) bool {
	return Event(fmt.Sprint(bool(result)), place, variables...) && bool(result)
}

// describe returns "path=value", where v is the value of the path's root variable. It follows the
// path only as far as the path names struct fields. It returns "" if the value is a function.
func describe(path string, v reflect.Value) string {
	names := strings.Split(path, ".")
	followed := 1
	for _, name := range names[1:] {
		holder := reflect.Indirect(v)
		if holder.Kind() != reflect.Struct {
			break
		}
		if field, ok := holder.Type().FieldByName(name); !ok || len(field.Index) > 1 {
			break
		}
		v = holder.FieldByName(name)
		followed++
	}

	if v.Kind() == reflect.Func {
		return ""
	}
	return strings.Join(names[:followed], ".") + "=" + show(v)
}

// Show formats a value as it appears in an event.
func Show(value any) string { return show(reflect.ValueOf(value)) }

// show formats a value in the exercise's notation: bytes in hex, and an assignment as
// {c1: {a: [0, 1]}}. It calls no method of the value, since the student's methods are instrumented
// too and would print events.
func show(v reflect.Value) string {
	var p printer
	p.value(v, 0)
	if p.Len() > maxBytes {
		return strings.ToValidUTF8(p.String()[:maxBytes], "") + "..."
	}
	return p.String()
}

type printer struct{ strings.Builder }

func (p *printer) value(v reflect.Value, depth int) {
	switch kind := v.Kind(); {
	case depth > maxDepth || p.Len() > maxBytes || kind == reflect.Map && v.Len() > maxMapSize:
		p.WriteString("...")
	case !v.IsValid() || (kind == reflect.Slice || kind == reflect.Map) && v.IsNil():
		p.WriteString("nil")
	case kind == reflect.Pointer || kind == reflect.Interface:
		p.value(v.Elem(), depth+1)
	case kind == reflect.Slice || kind == reflect.Array:
		p.list(v, depth)
	case kind == reflect.Map:
		p.table(v, depth)
	case kind == reflect.Struct:
		p.fields(v, depth)
	default:
		p.WriteString(scalar(v))
	}
}

func scalar(v reflect.Value) string {
	switch {
	case v.Kind() == reflect.String:
		return fmt.Sprintf("%.*q", maxBytes, v.String())
	case v.Kind() == reflect.Bool:
		return fmt.Sprint(v.Bool())
	case v.CanInt():
		return fmt.Sprint(v.Int())
	case v.CanUint():
		return fmt.Sprint(v.Uint())
	case v.CanFloat():
		return fmt.Sprint(v.Float())
	}
	return v.Kind().String()
}

// sequence prints up to maxElements of n elements between the two characters of brackets.
func (p *printer) sequence(brackets, separator string, n int, element func(i int)) {
	p.WriteByte(brackets[0])
	for i := 0; i < min(n, maxElements); i++ {
		if i > 0 {
			p.WriteString(separator)
		}
		element(i)
	}
	if n > maxElements {
		fmt.Fprintf(p, " ... %d in all", n)
	}
	p.WriteByte(brackets[1])
}

func (p *printer) list(v reflect.Value, depth int) {
	if v.Type().Elem().Kind() == reflect.Uint8 {
		p.sequence("[]", " ", v.Len(), func(i int) { fmt.Fprintf(p, "%02x", v.Index(i).Uint()) })
		return
	}
	p.sequence("[]", ", ", v.Len(), func(i int) { p.value(v.Index(i), depth+1) })
}

// table prints a map sorted by key, without quotes around the keys.
func (p *printer) table(v reflect.Value, depth int) {
	type entry struct {
		key   string
		value reflect.Value
	}
	var entries []entry
	for i := v.MapRange(); i.Next(); {
		var key printer
		key.value(i.Key(), depth+1)
		entries = append(entries, entry{key: strings.Trim(key.String(), `"`), value: i.Value()})
	}
	slices.SortFunc(entries, func(a, b entry) int { return cmp.Compare(a.key, b.key) })

	p.sequence("{}", ", ", len(entries), func(i int) {
		p.WriteString(entries[i].key + ": ")
		p.value(entries[i].value, depth+1)
	})
}

// fields prints a struct, omitting fields that are nil pointers. A standard error is shown as its
// message, and a bytes.Reader or bytes.Buffer as its position.
func (p *printer) fields(v reflect.Value, depth int) {
	switch v.Type().String() {
	case "errors.errorString", "fmt.wrapError":
		p.WriteString("error " + scalar(v.Field(0)))
		return
	// Show only the ids, since the failing case on the screen has the other fields.
	case "main.Member":
		if v.NumField() > 1 && v.Field(0).Kind() == reflect.String {
			fmt.Fprintf(p, "{%s: %s", v.Type().Field(0).Name, scalar(v.Field(0)))
			if instance := v.FieldByName("InstanceID"); instance.IsValid() {
				p.WriteString(", InstanceID: ")
				p.value(instance, depth)
			}
			p.WriteString(", ...}")
			return
		}
	case "bytes.Reader", "bytes.Buffer":
		fmt.Fprintf(p, "(at byte %s of %d)", scalar(v.Field(1)), v.Field(0).Len())
		return
	}

	if slices.Contains(opaquePackages, v.Type().PkgPath()) {
		p.WriteString(v.Type().String())
		return
	}

	var shown []int
	for i := 0; i < v.NumField(); i++ {
		if field := v.Field(i); field.Kind() != reflect.Pointer || !field.IsNil() {
			shown = append(shown, i)
		}
	}
	p.sequence("{}", ", ", len(shown), func(i int) {
		p.WriteString(v.Type().Field(shown[i]).Name + ": ")
		p.value(v.Field(shown[i]), depth+1)
	})
}
