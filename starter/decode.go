package main

import "errors"

// Subscription is what a member wants to consume.
type Subscription struct {
	Version  int16
	Topics   []string // The topics are in the same order as in the bytes.
	UserData []byte   // Null user data is nil. Empty user data is not nil.
}

// DecodeSubscription reads the subscription that a member has sent.
//
// These are its fields. All numbers are signed and big-endian.
//
//	version    int16
//	topics     int32 count; then, for each name, an int16 length and the name
//	user data  int32 length, or -1 for null; then that many bytes
//
// To read a number, import "encoding/binary". Its Uint16 and Uint32 are unsigned,
// so convert them. Begin with the version alone, for which you do not need "errors":
//
//	version := int16(binary.BigEndian.Uint16(metadata))
//	return Subscription{Version: version}, nil
//
// Then grade it. The report tells you the next step.
//
// Empty user data is []byte{}. Be careful: append([]byte(nil), empty...) is nil.
//
// Ignore what follows the user data, whatever the version is.
//
// Return an error, and do not panic, if the bytes end too early, or if the
// version, the count or the length of a name is negative.
func DecodeSubscription(metadata []byte) (Subscription, error) {
	return Subscription{}, errors.New("DecodeSubscription in decode.go is not written yet")
}
