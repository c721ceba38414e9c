//go:build nightly

package reference_test

import (
	"errors"
	"strings"
	"unicode/utf8"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// difference is a difference between Kafka and the exercise that is intended.
type difference struct {
	name     string
	stricter bool                           // Kafka refuses what the exercise accepts
	affects  func(subscription []byte) bool // whether the answers may differ
}

// shortened subscriptions are in the exercise because some real clients send
// them: they declare version 1 and stop after user data.
var shortened = difference{
	name:     "the fields after user data are incomplete or invalid",
	stricter: true,
	affects: func(b []byte) bool {
		_, _, err := wire.ReadSubscription(b)
		return hasValidHead(b) && err != nil && !belowNull.affects(b)
	},
}

// The exercise never asks for these.
var (
	belowNull = difference{
		name:     "a length below -1, which is null in Kafka",
		stricter: false,
		affects: func(b []byte) bool {
			var invalid *wire.Error
			_, _, err := wire.ReadSubscription(b)
			return errors.As(err, &invalid) && strings.HasSuffix(invalid.Reason, "negative") &&
				(invalid.Field == "userData" || invalid.Field == "rackId")
		},
	}
	notUTF8 = difference{
		name:     "a topic name that is not UTF-8, where Java replaces several bytes by one U+FFFD",
		stricter: false,
		affects: func(b []byte) bool {
			s, _ := wire.ReadHead(b)
			return hasValidHead(b) && !utf8.ValidString(strings.Join(s.Topics, " "))
		},
	}
)

func hasValidHead(b []byte) bool {
	_, err := wire.ReadHead(b)
	return err == nil
}

// subscriptionsIn returns the subscriptions that a request has as bytes.
func subscriptionsIn(req group.Request) [][]byte {
	if req.Op == group.Decode {
		return [][]byte{req.Metadata}
	}
	var all [][]byte
	for _, m := range req.Members {
		if req.Op == group.Lead {
			all = append(all, m.Metadata)
		}
	}
	return all
}
