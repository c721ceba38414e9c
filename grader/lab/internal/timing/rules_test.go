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
	for _, s := range strings.Fields(settings) {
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
	problems         string // ids
}{
	{"java", "", 0, ""},
	{"librdkafka", "", 0, ""},
	{"franz-go", "", 0, ""},
	{"kafkajs", "", 0, ""},
	{"sarama", "", 0, ""},

	{"java", "session.timeout.ms=9000", 0, ""},
	{"java", "session.timeout.ms=8999", 0, "heartbeat-over-third"},
	{"java", "session.timeout.ms=9000 heartbeat.interval.ms=3001", 0, "heartbeat-over-third"},
	{"java", "session.timeout.ms=6000 heartbeat.interval.ms=5999", 0, "heartbeat-over-third"},
	{"java", "session.timeout.ms=6000 heartbeat.interval.ms=6000", 0, "heartbeat-over-session"},
	{"kafkajs", "session.timeout.ms=6000 heartbeat.interval.ms=5000", 0, "heartbeat-over-third"},

	{"java", "session.timeout.ms=6000 heartbeat.interval.ms=2000", 0, ""},
	{"java", "session.timeout.ms=5999 heartbeat.interval.ms=1999", 0, "session-under-broker"},
	{"java", "session.timeout.ms=1000 heartbeat.interval.ms=333 group.min.session.timeout.ms=1000", 0, ""},
	{"java", "session.timeout.ms=999 heartbeat.interval.ms=333 group.min.session.timeout.ms=1000", 0, "session-under-broker"},
	{"java", "session.timeout.ms=1800000", 0, ""},
	{"java", "session.timeout.ms=1800001", 0, "session-over-broker"},
	{"java", "session.timeout.ms=300000 group.max.session.timeout.ms=300000", 0, ""},
	{"java", "session.timeout.ms=300001 group.max.session.timeout.ms=300000", 0, "session-over-broker"},

	{"librdkafka", "session.timeout.ms=300000", 0, ""},
	{"librdkafka", "session.timeout.ms=300001", 0, "session-over-poll"},
	{"java", "session.timeout.ms=300001", 0, ""}, // java starts all the same

	{"java", "max.poll.interval.ms=3001", 0, ""},
	{"java", "max.poll.interval.ms=3000", 0, "heartbeat-over-rebalance"},
	{"sarama", "rebalance.timeout.ms=3001", 0, ""},
	{"sarama", "rebalance.timeout.ms=3000", 0, "heartbeat-over-rebalance"},

	{"java", "", 299_999 * time.Millisecond, ""},
	{"java", "", 300 * time.Second, "work-over-poll"},
	{"java", "max.poll.interval.ms=400001", 400 * time.Second, ""},
	{"librdkafka", "", 299_999 * time.Millisecond, ""},
	{"librdkafka", "", 300 * time.Second, "work-over-poll"},
	{"kafkajs", "", 29_999 * time.Millisecond, ""},
	{"kafkajs", "", 30 * time.Second, "work-over-session"},
	{"kafkajs", "session.timeout.ms=90000", 59_999 * time.Millisecond, ""},
	{"kafkajs", "session.timeout.ms=90000", 60 * time.Second, "work-over-rebalance"},
	{"kafkajs", "", 60 * time.Second, "work-over-session work-over-rebalance"},
	{"franz-go", "", 59_999 * time.Millisecond, ""},
	{"franz-go", "", 60 * time.Second, "work-over-rebalance"},
	{"sarama", "", 59_999 * time.Millisecond, ""},
	{"sarama", "", 60 * time.Second, "work-over-rebalance"},

	{"java", "session.timeout.ms=5000 heartbeat.interval.ms=5000 max.poll.interval.ms=5000", 5 * time.Second,
		"heartbeat-over-session session-under-broker heartbeat-over-rebalance work-over-poll"},
}

func TestCheck(t *testing.T) {
	for _, l := range limits {
		c := consumer(t, l.client, l.settings)
		c.Work = l.work
		got := []string{}
		for _, p := range c.Check() {
			got = append(got, p.ID)
			if p.Title == "" || p.What == "" || !strings.Contains(p.Hint, " to ") {
				t.Errorf("incomplete: %+v", p)
			}
		}
		if want := strings.Fields(l.problems); !slices.Equal(want, got) {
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
		part             string
	}{
		{"java", "session.timeout.ms=6000 heartbeat.interval.ms=6000", 0, "java refuses to start"},
		{"franz-go", "session.timeout.ms=6000 heartbeat.interval.ms=6000", 0, "again and again"},
		{"franz-go", "session.timeout.ms=6000 heartbeat.interval.ms=6001", 0, "franz-go refuses to start"},
		{"librdkafka", "session.timeout.ms=6000 heartbeat.interval.ms=6001", 0, "again and again"},
		{"java", "session.timeout.ms=8000", 0, "Only two heartbeats fit"},
		{"java", "session.timeout.ms=6000", 0, "Only one heartbeat fits"},
		{"java", "", time.Hour, "leaves the group"},
		{"java", "static", time.Hour, "stops its heartbeats"},
		{"kafkajs", "session.timeout.ms=6000 heartbeat.interval.ms=5000", 0, "heartbeat.interval.ms (heartbeatInterval) to 2000 or less"},
		{"franz-go", "", time.Hour, "BlockRebalanceOnPoll"},
		{"sarama", "", time.Hour, "ConsumeClaim must return"},
	} {
		consumer := consumer(t, c.client, c.settings)
		consumer.Work = c.work
		p := consumer.Check()
		if len(p) == 0 || !strings.Contains(p[0].What+p[0].Hint, c.part) {
			t.Errorf("%s, %s: no %q in %v", c.client, c.settings, c.part, p)
		}
	}
}

// If fewer records per poll would help, the fix says how many.
func TestFewerRecords(t *testing.T) {
	for record, part := range map[time.Duration]string{
		time.Second: "max.poll.records to 299 or less", 299_999 * time.Millisecond: "max.poll.records to 1 or less", 300 * time.Second: "",
	} {
		c := consumer(t, "java", "")
		if err := c.SetRecordTime(record); err != nil {
			t.Fatal(err)
		}
		p := c.Check()
		if len(p) != 1 || !strings.Contains(p[0].Hint, part) || strings.Contains(p[0].Hint, "records") != (part != "") {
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
	options := map[string]any{timing.Heartbeat: kgo.HeartbeatInterval, timing.Session: kgo.SessionTimeout, timing.Rebalance: kgo.RebalanceTimeout}
	for _, s := range timing.ByName("franz-go").Settings {
		if want := client.OptValue(options[s.Name]).(time.Duration); s.Value != want.Milliseconds() {
			t.Errorf("%s: got %d, franz-go has %v", s.Name, s.Value, want)
		}
	}
	for heartbeat, refused := range map[time.Duration]bool{6 * time.Second: false, 6*time.Second + 1: true} {
		err := kgo.ValidateOpts(kgo.ConsumerGroup("g"), kgo.ConsumeTopics("t"), kgo.SessionTimeout(6*time.Second), kgo.HeartbeatInterval(heartbeat))
		if (err != nil) != refused {
			t.Errorf("heartbeat interval %v, session timeout 6s: %v", heartbeat, err)
		}
	}
}

func TestFormatDuration(t *testing.T) {
	for d, want := range map[time.Duration]string{
		45 * time.Second: "45s", 5 * time.Minute: "5m", time.Hour: "1h", 90 * time.Minute: "1h30m", 10 * time.Second: "10s",
		1500 * time.Millisecond: "1.5s", time.Hour + time.Second: "1h1s", 100 * time.Minute: "1h40m", 10 * time.Minute: "10m", 0: "0s",
	} {
		if got := timing.FormatDuration(d); got != want {
			t.Errorf("%d: got %s, want %s", d, got, want)
		}
	}
}
