package main

import (
	"encoding/hex"
	"errors"
	"fmt"
	"strconv"
)

// Subscription is what a member wants to consume.
type Subscription struct {
	Version  int16
	Topics   []string // in the order of the bytes
	UserData []byte   // nil if it is null; not nil if it is empty
}

func DecodeSubscription(metadata []byte) (Subscription, error) {
	// make it look like in the README, 2 letters = 1 byte
	s := ""
	for _, b := range metadata {
		s += fmt.Sprintf("%02x", b)
	}
	fmt.Println("hex:", s)

	if len(s) < 12 {
		return Subscription{}, errors.New("error 1")
	}
	v, _ := strconv.ParseInt(s[0:4], 16, 64)
	n, _ := strconv.ParseInt(s[4:12], 16, 64)
	s = s[12:]
	fmt.Println("version", v, "count", n)
	if int16(v) < 0 || int32(n) < 0 {
		return Subscription{}, errors.New("error 2")
	}

	var names []string
	for n > 0 {
		if len(s) < 4 {
			return Subscription{}, errors.New("error 3")
		}
		l, _ := strconv.ParseInt(s[0:4], 16, 64)
		s = s[4:]
		if int16(l) < 0 || len(s) < int(l)*2 {
			return Subscription{}, errors.New("error 4")
		}
		b, _ := hex.DecodeString(s[:l*2])
		s = s[l*2:]
		names = append(names, string(b))
		fmt.Println("got topic", string(b))
		n--
	}

	if len(s) < 8 {
		return Subscription{}, errors.New("error 5")
	}
	if s[0:8] == "ffffffff" {
		return Subscription{int16(v), names, nil}, nil
	}
	if s[0:8] == "00000000" {
		return Subscription{int16(v), names, []byte{}}, nil
	}
	l, _ := strconv.ParseInt(s[0:8], 16, 64)
	s = s[8:]
	if len(s) < int(l)*2 {
		return Subscription{}, errors.New("error 6")
	}
	data, _ := hex.DecodeString(s[:l*2])
	return Subscription{int16(v), names, data}, nil
}
