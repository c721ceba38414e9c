package main

import (
	"errors"
	"math"
)

// Subscription is what a member wants to consume.
type Subscription struct {
	Version  int16
	Topics   []string // in the order of the bytes
	UserData []byte   // nil if it is null; not nil if it is empty
}

var rest []byte
var broken bool

// takes the first byte away
func pop() byte {
	if len(rest) == 0 {
		broken = true
		return 0
	}
	b := rest[0]
	newRest := make([]byte, len(rest)-1)
	copy(newRest, rest[1:])
	rest = newRest
	return b
}

func popNumber(size int) int {
	sum := 0.0
	for i := size - 1; i >= 0; i-- {
		sum += float64(pop()) * math.Pow(256, float64(i))
	}
	if sum >= math.Pow(256, float64(size))/2 {
		sum -= math.Pow(256, float64(size))
	}
	return int(sum)
}

func popBytes(n int) []byte {
	out := []byte{}
	for len(out) < n && !broken {
		out = append(out, pop())
	}
	return out
}

func DecodeSubscription(metadata []byte) (Subscription, error) {
	rest = metadata
	broken = false // dont forget!

	s := Subscription{}
	s.Version = int16(popNumber(2))
	count := popNumber(4)
	if s.Version < 0 || count < 0 {
		broken = true
	}
	for len(s.Topics) < count && !broken {
		n := popNumber(2)
		if n < 0 {
			broken = true
		}
		s.Topics = append(s.Topics, string(popBytes(n)))
	}
	n := popNumber(4)
	if n != -1 {
		s.UserData = popBytes(n)
	}
	if broken {
		return Subscription{}, errors.New("bad bytes")
	}
	return s, nil
}
