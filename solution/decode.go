package main

import (
	"encoding/binary"
	"fmt"
)

// Subscription is what a member wants to consume.
type Subscription struct {
	Version  int16
	Topics   []string // in the order of the bytes
	UserData []byte   // nil if it is null; not nil if it is empty
}

// DecodeSubscription reads the subscription that a member has sent. It ignores
// what follows the user data.
func DecodeSubscription(metadata []byte) (Subscription, error) {
	in := input{left: metadata}

	s := Subscription{Version: in.int16("version")}
	if s.Version < 0 {
		in.fail("version: %d is negative", s.Version)
	}

	count := in.int32("number of topics")
	if count < 0 {
		in.fail("number of topics: %d is negative", count)
	}
	// A count can be a lie, so stop at the first error and make no room in advance.
	for i := int32(0); i < count && in.err == nil; i++ {
		field := fmt.Sprintf("topic %d", i)
		length := in.int16(field)
		s.Topics = append(s.Topics, string(in.bytes(int(length), field)))
	}

	// A length of -1 means null, so UserData stays nil.
	if length := in.int32("user data"); length != -1 {
		s.UserData = in.bytes(int(length), "user data")
	}
	return s, in.err
}

// input reads the bytes from left to right. It keeps the first error; after
// that, everything it returns is zero. So one look at err, at the end, is
// enough.
type input struct {
	left []byte
	err  error
}

// fail records an error, unless there is one already.
func (in *input) fail(format string, args ...any) {
	if in.err == nil {
		in.err = fmt.Errorf(format, args...)
	}
}

// bytes returns the next n bytes. The result is nil only after an error.
func (in *input) bytes(n int, field string) []byte {
	if n < 0 {
		in.fail("%s: length %d is negative", field, n)
	} else if n > len(in.left) {
		in.fail("%s: %d bytes expected, but only %d are left", field, n, len(in.left))
	}
	if in.err != nil {
		return nil
	}

	next := in.left[:n]
	in.left = in.left[n:]
	return next
}

// int16 returns the next two bytes as a number. The conversion gives it its sign.
func (in *input) int16(field string) int16 {
	if b := in.bytes(2, field); b != nil {
		return int16(binary.BigEndian.Uint16(b))
	}
	return 0
}

// int32 does the same for four bytes.
func (in *input) int32(field string) int32 {
	if b := in.bytes(4, field); b != nil {
		return int32(binary.BigEndian.Uint32(b))
	}
	return 0
}
