package timing

import (
	"fmt"
	"time"

	"muster/grader/internal/report"
)

// rules are the checks for problems. The worst problems come first: the
// consumer does not start, does not get into the group, does not stay in it. A
// check returns "" if there is no problem.
var rules = []struct {
	id, title string
	check     func(c *Consumer) (effect, fix string)
}{
	{"heartbeat-over-session", "The heartbeat interval reaches the session timeout", func(c *Consumer) (string, string) {
		heartbeat, session := c.time(Heartbeat), c.time(Session)
		if heartbeat < session {
			return "", ""
		}
		effect := "The session times out before the next heartbeat. The coordinator removes the member although it is alive, and the group rebalances again and again."
		if c.Client.refuses != nil && c.Client.refuses(heartbeat, session) {
			effect = c.Client.Name + " refuses to start."
		}
		return effect, fmt.Sprintf("Set %s to %d or less, a third of the session timeout.", c.name(Heartbeat), aThird(session))
	}},
	{"session-over-poll", "The session timeout is longer than the poll interval", func(c *Consumer) (string, string) {
		session, poll := c.time(Session), c.time(Poll)
		if !c.Client.needsLongPoll || session <= poll {
			return "", ""
		}
		return c.Client.Name + " refuses to start.",
			fmt.Sprintf("Set %s to %d or more, or %s to %d or less.", c.name(Poll), session.Milliseconds(), c.name(Session), poll.Milliseconds())
	}},
	{"session-under-broker", "The session timeout is shorter than the broker allows", func(c *Consumer) (string, string) {
		limit := c.time(MinSession)
		if c.time(Session) >= limit {
			return "", ""
		}
		return neverJoins, fmt.Sprintf("Set %s to %d or more, the broker's %s.", c.name(Session), limit.Milliseconds(), MinSession)
	}},
	{"session-over-broker", "The session timeout is longer than the broker allows", func(c *Consumer) (string, string) {
		limit := c.time(MaxSession)
		if c.time(Session) <= limit {
			return "", ""
		}
		return neverJoins, fmt.Sprintf("Set %s to %d or less, the broker's %s.", c.name(Session), limit.Milliseconds(), MaxSession)
	}},
	// The limit is that of Kafka's documentation of heartbeat.interval.ms.
	{"heartbeat-over-third", "Fewer than three heartbeats fit into a session timeout", func(c *Consumer) (string, string) {
		heartbeat, session := c.time(Heartbeat), c.time(Session)
		if 3*heartbeat <= session || heartbeat >= session {
			return "", ""
		}
		fit := "Only two heartbeats fit"
		if 2*heartbeat >= session {
			fit = "Only one heartbeat fits"
		}
		return fit + " into the session timeout. After a short problem with the network, the coordinator removes the member although it is alive, and the whole group rebalances.",
			fmt.Sprintf("Set %s to %d or less, or %s to %d or more.", c.name(Heartbeat), aThird(session), c.name(Session), (3 * heartbeat).Milliseconds())
	}},
	{"heartbeat-over-rebalance", "The heartbeat interval reaches the rebalance timeout", func(c *Consumer) (string, string) {
		heartbeat, rebalance := c.time(Heartbeat), c.time(c.rebalance())
		if heartbeat < rebalance {
			return "", ""
		}
		return fmt.Sprintf("A member learns of a rebalance from its next heartbeat, up to %s later. The group waits only %s, and continues without it.", FormatDuration(heartbeat), FormatDuration(rebalance)),
			fmt.Sprintf("Set %s to more than %d, or %s to less than %d.", c.name(c.rebalance()), heartbeat.Milliseconds(), c.name(Heartbeat), rebalance.Milliseconds())
	}},
	{"work-over-poll", "The work takes longer than the poll interval allows", func(c *Consumer) (string, string) {
		poll := c.time(Poll)
		if poll == 0 || c.Work < poll {
			return "", ""
		}
		then := "leaves the group. Others get its partitions"
		if c.Static {
			then = "stops its heartbeats. (Without group.instance.id it would leave the group.) After " + FormatDuration(c.time(Session)) + " more, others get its partitions"
		}
		return fmt.Sprintf("The program works for %s between two polls. After %s without a poll, the client %s and read the same records again, and its commit is refused.",
				FormatDuration(c.Work), FormatDuration(poll), then),
			fmt.Sprintf("Set %s to more than %d%s.", c.name(Poll), c.Work.Milliseconds(), c.fewerRecords())
	}},
	{"work-over-session", "The work takes longer than the session timeout allows", func(c *Consumer) (string, string) {
		session := c.time(Session)
		if !c.Client.Silent || c.Work < session {
			return "", ""
		}
		return fmt.Sprintf("%s sends no heartbeats while the program works, for %s. After %s the coordinator removes the member, and others read the same records again.",
				c.Client.Name, FormatDuration(c.Work), FormatDuration(session)),
			fmt.Sprintf("Call heartbeat() during the work, or set %s to more than %d.", c.name(Session), c.Work.Milliseconds())
	}},
	// Clients with a poll interval send it as the rebalance timeout, so that
	// work-over-poll covers them.
	{"work-over-rebalance", "The work takes longer than the rebalance timeout allows", func(c *Consumer) (string, string) {
		rebalance := c.time(Rebalance)
		if rebalance == 0 || c.Work < rebalance {
			return "", ""
		}
		note := map[string]string{
			"franz-go": " This only happens if the partitions are kept until the work is done: with BlockRebalanceOnPoll, or if OnPartitionsRevoked waits for it.",
			"sarama":   " ConsumeClaim must return in time; the context of the session says when.",
		}[c.Client.Name]
		return fmt.Sprintf("If the group rebalances, the member joins again only after its work, up to %s later. The group waits only %s, and continues without it. Others read the same records again, and its commit is refused.",
				FormatDuration(c.Work), FormatDuration(rebalance)) + note,
			fmt.Sprintf("Set %s to more than %d, or work in smaller pieces.", c.name(Rebalance), c.Work.Milliseconds())
	}},
}

const neverJoins = "The coordinator refuses JoinGroup with INVALID_SESSION_TIMEOUT (error 26), so the member never gets into the group."

// Check returns what goes wrong with the consumer, the worst first.
func (c *Consumer) Check() []report.Mistake {
	var out []report.Mistake
	for _, r := range rules {
		if effect, fix := r.check(c); effect != "" {
			out = append(out, report.Mistake{ID: r.id, Title: r.title, What: effect, Hint: fix})
		}
	}
	return out
}

// name returns a setting by Kafka's name and, if it has another one, the client's.
func (c *Consumer) name(setting string) string {
	if s := c.setting(setting); s.ClientName != "" {
		return setting + " (" + s.ClientName + ")"
	}
	return setting
}

func aThird(session time.Duration) int64 { return max(1, session.Milliseconds()/3) }

// fewerRecords returns how many records a poll may return for the work to end in
// time, as the end of a sentence, or "" if this does not help.
func (c *Consumer) fewerRecords() string {
	records := c.setting(Records).Value
	if records == 0 {
		return ""
	}
	most := int64(c.time(Poll)-1) / max(1, int64(c.Work)/records)
	if most < 1 || most >= records {
		return ""
	}
	return fmt.Sprintf(", or %s to %d or less", Records, most)
}
