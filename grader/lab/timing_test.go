package main

import (
	"slices"
	"testing"

	"muster/grader/lab/internal/timing"
)

// Every setting of a client is a flag.
func TestTimingFlags(t *testing.T) {
	var flagged []string
	for _, s := range timingFlags {
		flagged = append(flagged, s.name)
	}
	for _, client := range timing.Clients {
		for _, s := range timing.New(client).Settings {
			if !slices.Contains(flagged, s.Name) {
				t.Errorf("%s of %s is not a flag", s.Name, client.Name)
			}
		}
	}
}
