//go:build interop

package main

import (
	"testing"

	"muster/grader/internal/gradertest"
)

// On Apache Kafka, each partition has the same owner after each step.
func TestThreeMembersOnKafka(t *testing.T) {
	address := gradertest.StartKafka(t)
	for flags, owners := range ownersInLesson {
		t.Run(flags, func(t *testing.T) {
			testThreeMembers(t, "--brokers "+address, flags+" --session.timeout.ms 6000", owners)
		})
	}
}
