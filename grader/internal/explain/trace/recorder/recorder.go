// The constraint lets this file use a newer Go than the student's go.mod names.
//go:build go1.21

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

// Format is the line of an event: its kind, the number of its site, and the values.
const Format = "muster-trace %s %d %q"

// The kinds of events.
const (
	Began   = "began"   // a statement is about to run, with these operands
	Ended   = "ended"   // it has run, with these results
	Stopped = "stopped" // the program has had MaxEvents, and is ended
)

// MaxEvents is many times what a right program needs for a small case.
const MaxEvents = 6000

// A value is cut at these limits. The depth also ends a cycle of pointers.
const (
	maxBytes    = 160
	maxElements = 16
	maxDepth    = 6
	maxMapSize  = 1000 // sorting more keys at each event would take too long
)

// opaquePackages have types whose insides tell a student nothing.
var opaquePackages = []string{"bufio", "encoding/json", "log", "os", "regexp", "sync", "time"}

var events atomic.Int64

// Before records that a statement begins. variables are names and values in turn.
func Before(site int, variables ...any) { record(Began, site, describe(variables)) }

// After records that a statement has ended, or that a block is entered.
func After(site int, variables ...any) { record(Ended, site, describe(variables)) }

// Testing records that a condition is about to be evaluated. It returns true, so that it
// can be put in front of the condition with &&.
func Testing(site int, variables ...any) bool {
	Before(site, variables...)
	return true
}

// Tested records the result of a condition, and returns it.
func Tested[B ~bool](site int, result B, variables ...any) bool {
	record(Ended, site, strings.TrimSuffix(fmt.Sprintf("%t: %s", result, describe(variables)), ": "))
	return bool(result)
}

func record(kind string, site int, values string) {
	if events.Add(1) > MaxEvents {
		kind = Stopped
		defer os.Exit(0)
	}
	fmt.Printf("\n"+Format+"\n", kind, site, values) // the program may have begun a line
}

func describe(variables []any) string {
	var parts []string
	for i := 0; i+1 < len(variables); i += 2 {
		parts = append(parts, fmt.Sprint(variables[i], "=", Show(variables[i+1])))
	}
	return strings.Join(parts, " ")
}

// Show returns a value in the exercise's notation: bytes in hex, and an assignment as
// {c1: {a: [0, 1]}}. It calls no method of the value, since those are traced, too.
func Show(value any) string {
	var p printer
	p.value(reflect.ValueOf(value), 0)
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

// sequence prints the first of n elements between two brackets.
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

// table prints a map in the order of its keys, which have no quotes.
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

// fields prints a struct without its nil pointers. The errors and the reader of the
// standard library are shown by what they mean.
func (p *printer) fields(v reflect.Value, depth int) {
	switch v.Type().String() {
	case "errors.errorString", "fmt.wrapError":
		p.WriteString("error " + scalar(v.Field(0)))
		return
	case "bytes.Reader":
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
