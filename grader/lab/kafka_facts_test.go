//go:build nightly

package main

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/lab/internal/timing"
)

// TestKafkaFacts compares what the commands coordinator and timing say with
// Kafka's own classes.
func TestKafkaFacts(t *testing.T) {
	dir := gradertest.Kafka(t)

	var groups []string
	for _, c := range hashes {
		groups = append(groups, c.text)
	}
	r := rand.New(rand.NewPCG(20261130, 1))
	for range 1000 {
		name := make([]rune, 1+r.IntN(30))
		for i := range name {
			name[i] = []rune("az09-._é～\U0001f600\U0010ffff")[r.IntN(11)]
		}
		groups = append(groups, string(name))
	}

	java := exec.Command("java", "-cp", filepath.Join(dir, "lib", "*"), "Facts.java")
	java.Dir = dir
	java.Stderr = os.Stderr
	for _, g := range groups {
		java.Args = append(java.Args, base64.StdEncoding.EncodeToString([]byte(g)))
	}
	output, err := java.Output()
	if err != nil {
		t.Fatal(err)
	}

	var facts struct {
		Partitions map[string]int32
		Defaults   map[string]string
	}
	if err := json.Unmarshal(output, &facts); err != nil {
		t.Fatal(err)
	}
	for _, g := range groups {
		if want, ok := facts.Partitions[g]; !ok || offsetsPartition(g, 50) != want {
			t.Errorf("%q: got partition %d, want %d", g, offsetsPartition(g, 50), want)
		}
	}

	for _, s := range timing.ByName("java").Settings {
		if want := facts.Defaults[s.Name]; fmt.Sprint(s.Value) != want {
			t.Errorf("%s: got default %d, want %s", s.Name, s.Value, want)
		}
	}
}
