//go:build ignore

// This file becomes a part of the student's program; see the package comment.
// Its names begin with muster, so that they differ from the student's. Functions are
// not inlined, because the program would take twice as long to compile.

package main

import (
	"bufio"
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"os"
	"reflect"
	"sort"
)

var (
	musterSlot, musterEdit int          // the edit that is made
	musterMost             = 1 << 30    // rounds of all loops together that a request may take
	musterRounds           = musterMost // how many of them are left
	musterChosen           int          // what musterChoose has chosen, or 0
	musterLoopRounds       int          // of the loop to leave, since it began
	musterError            = errors.New("refused")
	musterInput            = &musterReader{lines: bufio.NewReader(os.Stdin)}
)

func main() {
	for {
		taken := musterInput.taken
		musterRun()
		musterInput.finish()
		if musterInput.ordered {
			musterInput.ordered = false
			continue
		}
		musterSlot, musterEdit = 0, 0 // a right program does not end, so this edit does not help
		if _, err := musterInput.lines.Peek(1); err != nil || musterInput.taken == taken {
			return
		}
	}
}

func musterRun() {
	defer func() { _ = recover() }()
	musterInput.rest, musterRounds = nil, musterMost
	mustermain()
}

// musterReader is what the program reads instead of standard input. When it
// reads the next request, it has finished the last one.
type musterReader struct {
	lines   *bufio.Reader
	taken   int    // requests so far
	begin   []byte // of the last one, up to its id; nil if it is finished
	rest    []byte // what is still to be read of it
	ordered bool   // whether the program ended because of an order
}

func (r *musterReader) Read(p []byte) (int, error) {
	for len(r.rest) == 0 {
		r.finish()
		line, err := r.lines.ReadBytes('\n')
		if err != nil {
			return 0, err
		}
		begin, _, _ := bytes.Cut(line, []byte(","))
		if _, order, ok := bytes.Cut(line, []byte(`"muster `)); ok {
			fmt.Printf("%s,\"error\":\"done\"}\n", begin)
			fmt.Sscanf(string(order), "%d %d %d", &musterSlot, &musterEdit, &musterMost)
			r.ordered = true
			panic("the program begins anew with each edit")
		}
		musterRounds = musterMost
		r.taken, r.begin, r.rest = r.taken+1, begin, line
	}
	n := copy(p, r.rest)
	r.rest = r.rest[n:]
	return n, nil
}

// finish prints a line without an answer. It counts if the program has not
// answered.
func (r *musterReader) finish() {
	if r.begin != nil {
		fmt.Printf("%s}\n", r.begin)
		r.begin = nil
	}
}

//go:noinline
func musterExit(...any) { panic("exit") }

// musterRound counts a round of a loop or a call of a function, so that nothing is
// endless. It reports whether to leave the loop: in slot 0, the edit is the number of a
// loop that ends after 100 rounds.
//
//go:noinline
func musterRound(loop int) bool {
	if musterRounds--; musterRounds < 0 {
		panic("too many rounds")
	}
	if musterSlot > 0 || loop != musterEdit {
		return false
	}
	musterLoopRounds++
	return loop > 0 && musterLoopRounds > 100
}

// musterBegin is called before a loop begins.
//
//go:noinline
func musterBegin(loop int) {
	if loop == musterEdit {
		musterLoopRounds = 0
	}
}

// musterAt returns the number of the edit to make in a slot, or 0. Before the program has
// read a request, there is none: it could end, or wait forever.
//
//go:noinline
func musterAt(slot int) int {
	musterChosen = 0
	if slot != musterSlot || musterInput.begin == nil {
		return 0
	}
	return musterEdit
}

//go:noinline
func musterCompare[T cmp.Ordered](slot, op int, a, b T) bool {
	if edit := musterAt(slot); edit > 0 {
		op = edit
	}
	return [...]bool{a < b, a <= b, a > b, a >= b, a == b, a != b, true, false}[op-1]
}

type musterIntegers interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

//go:noinline
func musterArithmetic[T musterIntegers](slot, op int, a, b T) T {
	if edit := musterAt(slot); edit > 0 {
		op = edit
	}
	switch op {
	case 1:
		return a + b
	case 2:
		return a - b
	case 3:
		return a * b
	case 4:
		return a / b
	case 5:
		return a % b
	case 6:
		return a
	case 7:
		return b
	case 8:
		return b - a
	case 9:
		return b / a
	}
	return b % a
}

//go:noinline
func musterInteger[T musterIntegers](slot int, x T, others ...T) T {
	if edit := musterAt(slot); edit > 0 {
		return append([]T{x + 1, x - 1, -x}, others...)[edit-1]
	}
	return x
}

//go:noinline
func musterPick[T any](slot int, x T, others ...T) T {
	if edit := musterAt(slot); edit > 0 {
		return others[edit-1]
	}
	return x
}

//go:noinline
func musterBool(slot int, x bool) bool { return [...]bool{x, !x, true, false}[musterAt(slot)] }

// musterLogic returns a && b, or a || b if or is true. The edit is the other one.
//
//go:noinline
func musterLogic(slot int, or, a bool, b func() bool) bool {
	if musterAt(slot) > 0 {
		or = !or
	}
	if a == or {
		return a
	}
	return b()
}

//go:noinline
func musterAdd[T musterIntegers](slot int, old, new T) T {
	if musterAt(slot) > 0 {
		return old + new
	}
	return new
}

//go:noinline
func musterAppend[S ~[]E, E any](slot int, old, new S) S {
	if musterAt(slot) > 0 {
		if len(old) > 1<<16 {
			panic("too long") // it would become twice as long in each round
		}
		return append(old, new...)
	}
	return new
}

// musterChoose sets musterChosen to the number of what the edit does, if its
// condition is true, or is false for every other edit.
//
//go:noinline
func musterChoose(conditions ...bool) {
	if conditions[musterCondition()] != (musterEdit%2 == 1) {
		musterChosen = musterEdit / 64
	}
}

// musterCondition returns the number of the edit's condition.
func musterCondition() int { return musterEdit % 64 / 2 }

// musterHas reports whether x is an element of a list or a key of a map. It is slow, so
// it only does so for the condition that counts.
//
//go:noinline
func musterHas(condition int, all, x any) bool {
	if condition != musterCondition() {
		return false
	}
	v := reflect.ValueOf(all)
	if v.Kind() == reflect.Map {
		return v.MapIndex(reflect.ValueOf(x)).IsValid()
	}
	for i := range v.Len() {
		if v.Index(i).Equal(reflect.ValueOf(x)) {
			return true
		}
	}
	return false
}

// musterStep does what may be missing with one of the variables, to which it gets
// pointers. The number of the edit says what; see missing_steps.go.
//
//go:noinline
func musterStep(variables ...any) {
	variable := func(i int) reflect.Value { return reflect.ValueOf(variables[i%64]).Elem() }
	action, x, y := musterEdit>>12, variable(musterEdit>>6), musterEdit%64
	switch action {
	case 1:
		sort.SliceStable(x.Interface(), func(i, j int) bool {
			return fmt.Sprint(x.Index(i)) < fmt.Sprint(x.Index(j)) // the first field of a struct comes first
		})
	case 2:
		musterMove(x, y)
	case 3:
		musterMove(x, int(variable(y).Convert(reflect.TypeOf(0)).Int()))
	case 4:
		musterMove(x, -int(variable(y).Convert(reflect.TypeOf(0)).Int()))
	case 5:
		x.Set(reflect.Append(x, variable(y)))
	case 6:
		x.Set(variable(y))
	case 7:
		if x.Kind() == reflect.Map {
			x.Set(reflect.MakeMap(x.Type()))
		} else {
			x.SetZero()
		}
	}
}

// musterMove adds n to a number, or removes the first n bytes of a list.
func musterMove(x reflect.Value, n int) {
	if x.Kind() == reflect.Slice {
		x.Set(x.Slice(n, x.Len()))
	} else {
		x.Set(reflect.ValueOf(int(x.Convert(reflect.TypeOf(0)).Int()) + n).Convert(x.Type()))
	}
}
