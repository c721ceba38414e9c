package main

import (
	"slices"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/cli"
	"muster/grader/lab/internal/timing"
)

func TestTimingGolden(t *testing.T) {
	for name, c := range map[string]struct {
		args string
		code int
	}{
		"right":  {"--client franz-go", cli.ExitRight},
		"lesson": {"--client kafkajs --session.timeout.ms 6000 --heartbeat.interval.ms 5000", cli.ExitWrong},
		"work":   {"--group.instance.id a --max.poll.records 400 --record 1s", cli.ExitWrong},
		"worst": {"--client librdkafka --session.timeout.ms 1900000 --heartbeat.interval.ms 1900000 --group.min.session.timeout.ms 7000 " +
			"--work 2000s", cli.ExitWrong},
	} {
		t.Run(name, func(t *testing.T) {
			code, out, errs := call(append([]string{"timing"}, strings.Fields(c.args)...)...)
			if code != c.code || errs != "" {
				t.Errorf("exit %d, %q", code, errs)
			}
			for line := range strings.Lines(out) {
				if len(line) > 81 {
					t.Errorf("longer than 80 columns: %s", line)
				}
			}
			goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, "timing-"+name, []byte(out))
		})
	}
}

func TestTimingRefuses(t *testing.T) {
	for args, message := range map[string]string{
		"--client pigeon":               `--client is "pigeon", but must be one of java, `,
		"consumer.properties":           "lab timing [flags]",
		"--session.timeout.ms 6s":       `invalid argument "6s" for "--session.timeout.ms"`,
		"--session.timeout.ms 0":        "session.timeout.ms is 0, but must be from 1",
		"--rebalance.timeout.ms 6000":   "java has no rebalance.timeout.ms",
		"--work 6":                      "--work",
		"--work -6s":                    "must not be negative",
		"--record -6s":                  "must not be negative",
		"--work 6s --record 6s":         "not both",
		"--client franz-go --record 6s": "--work",
		"--max.poll.records 2147483647 --record 999999999s": "take too long to calculate with",
	} {
		code, out, errs := call(append([]string{"timing"}, strings.Fields(args)...)...)
		if code != cli.ExitError || out != "" || !strings.Contains(errs, message) {
			t.Errorf("%s: exit %d, %q, %q", args, code, out, errs)
		}
	}
}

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
