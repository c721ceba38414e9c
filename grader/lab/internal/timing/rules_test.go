package timing_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"muster/grader/lab/internal/timing"
)

// consumer returns a consumer with settings such as "session.timeout.ms=6000".
// With the setting "static" it is a static member.
func consumer(t *testing.T, client, settings string) *timing.Consumer {
	t.Helper()
	c := timing.New(timing.ByName(client))
	for s := range strings.FieldsSeq(settings) {
		if s == "static" {
			c.Static = true
			continue
		}

		name, text, _ := strings.Cut(s, "=")
		value, err := strconv.ParseInt(text, 10, 64)
		if err == nil {
			err = c.Set(name, value)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	return c
}

// limits has a value on each side of every limit.
var limits = []struct {
	client, settings string
	work             time.Duration
	want             string // the ids of the problems
}{
	{client: "java"},
	{client: "librdkafka"},
	{client: "franz-go"},
	{client: "kafkajs"},
	{client: "sarama"},

	{client: "java", settings: "session.timeout.ms=9000"},
	{client: "java", settings: "session.timeout.ms=8999", want: "heartbeat-over-third"},
	{
		client:   "java",
		settings: "session.timeout.ms=9000 heartbeat.interval.ms=3001",
		want:     "heartbeat-over-third",
	},
	{
		client:   "java",
		settings: "session.timeout.ms=6000 heartbeat.interval.ms=5999",
		want:     "heartbeat-over-third",
	},
	{
		client:   "java",
		settings: "session.timeout.ms=6000 heartbeat.interval.ms=6000",
		want:     "heartbeat-over-session",
	},
	{
		client:   "kafkajs",
		settings: "session.timeout.ms=6000 heartbeat.interval.ms=5000",
		want:     "heartbeat-over-third",
	},

	{client: "java", settings: "session.timeout.ms=6000 heartbeat.interval.ms=2000"},
	{
		client:   "java",
		settings: "session.timeout.ms=5999 heartbeat.interval.ms=1999",
		want:     "session-under-broker",
	},
	{
		client:   "java",
		settings: "session.timeout.ms=1000 heartbeat.interval.ms=333 group.min.session.timeout.ms=1000",
	},
	{
		client:   "java",
		settings: "session.timeout.ms=999 heartbeat.interval.ms=333 group.min.session.timeout.ms=1000",
		want:     "session-under-broker",
	},
	{client: "java", settings: "session.timeout.ms=1800000"},
	{client: "java", settings: "session.timeout.ms=1800001", want: "session-over-broker"},
	{client: "java", settings: "session.timeout.ms=300000 group.max.session.timeout.ms=300000"},
	{
		client:   "java",
		settings: "session.timeout.ms=300001 group.max.session.timeout.ms=300000",
		want:     "session-over-broker",
	},

	{client: "librdkafka", settings: "session.timeout.ms=300000"},
	{client: "librdkafka", settings: "session.timeout.ms=300001", want: "session-over-poll"},
	{client: "java", settings: "session.timeout.ms=300001"}, // java starts all the same

	{client: "java", settings: "max.poll.interval.ms=3001"},
	{client: "java", settings: "max.poll.interval.ms=3000", want: "heartbeat-over-rebalance"},
	{client: "sarama", settings: "rebalance.timeout.ms=3001"},
	{client: "sarama", settings: "rebalance.timeout.ms=3000", want: "heartbeat-over-rebalance"},

	{client: "java", work: 299_999 * time.Millisecond},
	{client: "java", work: 300 * time.Second, want: "work-over-poll"},
	{client: "java", settings: "max.poll.interval.ms=400001", work: 400 * time.Second},
	{client: "librdkafka", work: 299_999 * time.Millisecond},
	{client: "librdkafka", work: 300 * time.Second, want: "work-over-poll"},
	{client: "kafkajs", work: 29_999 * time.Millisecond},
	{client: "kafkajs", work: 30 * time.Second, want: "work-over-session"},
	{client: "kafkajs", settings: "session.timeout.ms=90000", work: 59_999 * time.Millisecond},
	{
		client:   "kafkajs",
		settings: "session.timeout.ms=90000",
		work:     60 * time.Second,
		want:     "work-over-rebalance",
	},
	{client: "kafkajs", work: 60 * time.Second, want: "work-over-session work-over-rebalance"},
	{client: "franz-go", work: 59_999 * time.Millisecond},
	{client: "franz-go", work: 60 * time.Second, want: "work-over-rebalance"},
	{client: "sarama", work: 59_999 * time.Millisecond},
	{client: "sarama", work: 60 * time.Second, want: "work-over-rebalance"},

	{
		client:   "java",
		settings: "session.timeout.ms=5000 heartbeat.interval.ms=5000 max.poll.interval.ms=5000",
		work:     5 * time.Second,
		want:     "heartbeat-over-session session-under-broker heartbeat-over-rebalance work-over-poll",
	},
}

func TestCheck(t *testing.T) {
	for _, l := range limits {
		c := consumer(t, l.client, l.settings)
		c.Work = l.work

		got := []string{}
		for _, p := range c.Check() {
			got = append(got, p.ID)
			if p.Title == "" || p.Effect == "" || !strings.Contains(p.Fix, " to ") {
				t.Errorf("incomplete: %+v", p)
			}
		}

		if want := strings.Fields(l.want); !slices.Equal(want, got) {
			t.Errorf("%s, %s, work %v: got %v, want %v", l.client, l.settings, l.work, got, want)
		}
	}
}

// The effect and the fix depend on the client, and on whether the member is
// static.
func TestEffects(t *testing.T) {
	for _, c := range []struct {
		client, settings string
		work             time.Duration
		want             string // a part of the text
	}{
		{
			client:   "java",
			settings: "session.timeout.ms=6000 heartbeat.interval.ms=6000",
			want:     "java refuses to start",
		},
		{
			client:   "franz-go",
			settings: "session.timeout.ms=6000 heartbeat.interval.ms=6000",
			want:     "again and again",
		},
		{
			client:   "franz-go",
			settings: "session.timeout.ms=6000 heartbeat.interval.ms=6001",
			want:     "franz-go refuses to start",
		},
		{
			client:   "librdkafka",
			settings: "session.timeout.ms=6000 heartbeat.interval.ms=6001",
			want:     "again and again",
		},
		{client: "java", settings: "session.timeout.ms=8000", want: "Only two heartbeats fit"},
		{client: "java", settings: "session.timeout.ms=6000", want: "Only one heartbeat fits"},
		{client: "java", work: time.Hour, want: "leaves the group"},
		{client: "java", settings: "static", work: time.Hour, want: "stops its heartbeats"},
		{
			client:   "kafkajs",
			settings: "session.timeout.ms=6000 heartbeat.interval.ms=5000",
			want:     "heartbeat.interval.ms (heartbeatInterval) to 2000 or less",
		},
		{client: "franz-go", work: time.Hour, want: "BlockRebalanceOnPoll"},
		{client: "sarama", work: time.Hour, want: "ConsumeClaim must return"},
	} {
		consumer := consumer(t, c.client, c.settings)
		consumer.Work = c.work

		p := consumer.Check()
		if len(p) == 0 || !strings.Contains(p[0].Effect+p[0].Fix, c.want) {
			t.Errorf("%s, %s: no %q in %v", c.client, c.settings, c.want, p)
		}
	}
}

// If fewer records per poll would help, the fix says how many.
func TestFewerRecords(t *testing.T) {
	for record, part := range map[time.Duration]string{
		time.Second:                "max.poll.records to 299 or less",
		299_999 * time.Millisecond: "max.poll.records to 1 or less",
		300 * time.Second:          "",
	} {
		c := consumer(t, "java", "")
		if err := c.SetRecordTime(record); err != nil {
			t.Fatal(err)
		}

		p := c.Check()
		if len(p) != 1 || !strings.Contains(p[0].Fix, part) || strings.Contains(p[0].Fix, "records") != (part != "") {
			t.Errorf("%v for each record: %v", record, p)
		}
	}
}

// The defaults are those of franz-go, and it refuses the same heartbeat intervals.
func TestFranzGo(t *testing.T) {
	client, err := kgo.NewClient()
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()

	options := map[string]any{
		timing.Heartbeat: kgo.HeartbeatInterval,
		timing.Session:   kgo.SessionTimeout,
		timing.Rebalance: kgo.RebalanceTimeout,
	}
	for _, s := range timing.ByName("franz-go").Settings {
		if want := client.OptValue(options[s.Name]).(time.Duration); s.Value != want.Milliseconds() {
			t.Errorf("%s: got %d, franz-go has %v", s.Name, s.Value, want)
		}
	}

	for heartbeat, refused := range map[time.Duration]bool{6 * time.Second: false, 6*time.Second + 1: true} {
		err := kgo.ValidateOpts(kgo.ConsumerGroup("g"), kgo.ConsumeTopics("t"),
			kgo.SessionTimeout(6*time.Second), kgo.HeartbeatInterval(heartbeat))
		if (err != nil) != refused {
			t.Errorf("heartbeat interval %v, session timeout 6s: %v", heartbeat, err)
		}
	}
}

func TestFormatDuration(t *testing.T) {
	for d, want := range map[time.Duration]string{
		45 * time.Second:        "45s",
		5 * time.Minute:         "5m",
		time.Hour:               "1h",
		90 * time.Minute:        "1h30m",
		10 * time.Second:        "10s",
		1500 * time.Millisecond: "1.5s",
		time.Hour + time.Second: "1h1s",
		100 * time.Minute:       "1h40m",
		10 * time.Minute:        "10m",
		0:                       "0s",
	} {
		if got := timing.FormatDuration(d); got != want {
			t.Errorf("%d: got %s, want %s", d, got, want)
		}
	}
}
