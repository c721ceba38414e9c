package timing

import (
	"fmt"
	"time"
)

// Problem is something that goes wrong because of a consumer's settings.
type Problem struct {
	ID     string
	Title  string
	Effect string
	Fix    string
}

// rules are the checks that Check runs. Each returns nil if it finds no problem. They are ordered
// by severity: the consumer does not start, cannot join the group, or does not stay in it.
var rules = []func(*Consumer) *Problem{
	heartbeatOverSession,
	sessionOverPoll,
	sessionUnderBroker,
	sessionOverBroker,
	heartbeatOverThird,
	heartbeatOverRebalance,
	workOverPoll,
	workOverSession,
	workOverRebalance,
}

// Check returns what goes wrong with the consumer, the worst first.
func (c *Consumer) Check() []Problem {
	var problems []Problem
	for _, rule := range rules {
		if p := rule(c); p != nil {
			problems = append(problems, *p)
		}
	}
	return problems
}

func heartbeatOverSession(c *Consumer) *Problem {
	heartbeat := c.time(Heartbeat)
	session := c.time(Session)
	if heartbeat < session {
		return nil
	}

	effect := "The session times out before the next heartbeat. The coordinator removes the member " +
		"although it is alive, and the group rebalances again and again."
	if c.Client.refuses != nil && c.Client.refuses(heartbeat, session) {
		effect = c.Client.Name + " refuses to start."
	}
	return &Problem{
		ID:     "heartbeat-over-session",
		Title:  "The heartbeat interval reaches the session timeout",
		Effect: effect,
		Fix:    fmt.Sprintf("Set %s, a third of the session timeout.", c.atMost(Heartbeat, session/3)),
	}
}

func sessionOverPoll(c *Consumer) *Problem {
	session := c.time(Session)
	poll := c.time(Poll)
	if !c.Client.needsLongPoll || session <= poll {
		return nil
	}

	return &Problem{
		ID:     "session-over-poll",
		Title:  "The session timeout is longer than the poll interval",
		Effect: c.Client.Name + " refuses to start.",
		Fix:    fmt.Sprintf("Set %s, or %s.", c.atLeast(Poll, session), c.atMost(Session, poll)),
	}
}

const neverJoins = "The coordinator refuses JoinGroup with INVALID_SESSION_TIMEOUT (error 26), " +
	"so the member never gets into the group."

func sessionUnderBroker(c *Consumer) *Problem {
	limit := c.time(MinSession)
	if c.time(Session) >= limit {
		return nil
	}

	return &Problem{
		ID:     "session-under-broker",
		Title:  "The session timeout is shorter than the broker allows",
		Effect: neverJoins,
		Fix:    fmt.Sprintf("Set %s, the broker's %s.", c.atLeast(Session, limit), MinSession),
	}
}

func sessionOverBroker(c *Consumer) *Problem {
	limit := c.time(MaxSession)
	if c.time(Session) <= limit {
		return nil
	}

	return &Problem{
		ID:     "session-over-broker",
		Title:  "The session timeout is longer than the broker allows",
		Effect: neverJoins,
		Fix:    fmt.Sprintf("Set %s, the broker's %s.", c.atMost(Session, limit), MaxSession),
	}
}

// heartbeatOverThird reports a heartbeat interval above a third of the session timeout. Kafka's
// documentation of heartbeat.interval.ms recommends that limit.
func heartbeatOverThird(c *Consumer) *Problem {
	heartbeat := c.time(Heartbeat)
	session := c.time(Session)
	if 3*heartbeat <= session || heartbeat >= session {
		return nil
	}

	fit := "Only two heartbeats fit"
	if 2*heartbeat >= session {
		fit = "Only one heartbeat fits"
	}
	return &Problem{
		ID:    "heartbeat-over-third",
		Title: "Fewer than three heartbeats fit into a session timeout",
		Effect: fit + " into the session timeout. After a short problem with the network, the " +
			"coordinator removes the member although it is alive, and the whole group rebalances.",
		Fix: fmt.Sprintf("Set %s, or %s.", c.atMost(Heartbeat, session/3), c.atLeast(Session, 3*heartbeat)),
	}
}

func heartbeatOverRebalance(c *Consumer) *Problem {
	heartbeat := c.time(Heartbeat)
	rebalance := c.time(c.rebalance())
	if heartbeat < rebalance {
		return nil
	}

	const effect = "A member learns of a rebalance from its next heartbeat, up to %s later. " +
		"The group waits only %s, and continues without it."
	return &Problem{
		ID:     "heartbeat-over-rebalance",
		Title:  "The heartbeat interval reaches the rebalance timeout",
		Effect: fmt.Sprintf(effect, FormatDuration(heartbeat), FormatDuration(rebalance)),
		Fix:    fmt.Sprintf("Set %s, or %s.", c.above(c.rebalance(), heartbeat), c.below(Heartbeat, rebalance)),
	}
}

func workOverPoll(c *Consumer) *Problem {
	poll := c.time(Poll)
	if poll == 0 || c.Work < poll {
		return nil
	}

	reaction := "leaves the group. Others"
	if c.Static {
		reaction = "stops its heartbeats. (Without group.instance.id it would leave the group.) After " +
			FormatDuration(c.time(Session)) + " more, others"
	}
	const effect = "The program works for %s between two polls. After %s without a poll, the client " +
		"%s get its partitions and read the same records again, and its commit is refused."
	return &Problem{
		ID:     "work-over-poll",
		Title:  "The work takes longer than the poll interval allows",
		Effect: fmt.Sprintf(effect, FormatDuration(c.Work), FormatDuration(poll), reaction),
		Fix:    fmt.Sprintf("Set %s%s.", c.above(Poll, c.Work), c.fewerRecords()),
	}
}

func workOverSession(c *Consumer) *Problem {
	session := c.time(Session)
	if !c.Client.Silent || c.Work < session {
		return nil
	}

	const effect = "%s sends no heartbeats while the program works, for %s. " +
		"After %s the coordinator removes the member, and others read the same records again."
	return &Problem{
		ID:     "work-over-session",
		Title:  "The work takes longer than the session timeout allows",
		Effect: fmt.Sprintf(effect, c.Client.Name, FormatDuration(c.Work), FormatDuration(session)),
		Fix:    fmt.Sprintf("Call heartbeat() during the work, or set %s.", c.above(Session, c.Work)),
	}
}

// workOverRebalance applies to clients without max.poll.interval.ms. The other clients send that
// setting as their rebalance timeout, so workOverPoll covers them.
func workOverRebalance(c *Consumer) *Problem {
	rebalance := c.time(Rebalance)
	if rebalance == 0 || c.Work < rebalance {
		return nil
	}

	effect := fmt.Sprintf("If the group rebalances, the member joins again only after its work, up to "+
		"%s later. The group waits only %s, and continues without it. Others read the same records "+
		"again, and its commit is refused.", FormatDuration(c.Work), FormatDuration(rebalance))
	if note := c.Client.slowWorkNote; note != "" {
		effect += " " + note
	}
	return &Problem{
		ID:     "work-over-rebalance",
		Title:  "The work takes longer than the rebalance timeout allows",
		Effect: effect,
		Fix:    fmt.Sprintf("Set %s, or work in smaller pieces.", c.above(Rebalance, c.Work)),
	}
}

// atMost, atLeast, below and above return the words that follow "Set" in Problem.Fix, such as
// "session.timeout.ms to 6000 or less".
func (c *Consumer) atMost(setting string, limit time.Duration) string {
	return fmt.Sprintf("%s to %d or less", c.name(setting), max(1, limit.Milliseconds()))
}

func (c *Consumer) atLeast(setting string, limit time.Duration) string {
	return fmt.Sprintf("%s to %d or more", c.name(setting), limit.Milliseconds())
}

func (c *Consumer) below(setting string, limit time.Duration) string {
	return fmt.Sprintf("%s to less than %d", c.name(setting), limit.Milliseconds())
}

func (c *Consumer) above(setting string, limit time.Duration) string {
	return fmt.Sprintf("%s to more than %d", c.name(setting), limit.Milliseconds())
}

// name returns Kafka's name for a setting, followed by the client's name in brackets if that differs.
func (c *Consumer) name(setting string) string {
	if s := c.setting(setting); s.ClientName != "" {
		return setting + " (" + s.ClientName + ")"
	}
	return setting
}

// fewerRecords returns a clause such as ", or max.poll.records to 200 or less", with the largest
// number of records that can be processed in time. It returns "" if lowering that setting cannot
// help.
func (c *Consumer) fewerRecords() string {
	records := c.setting(Records).Value
	if records == 0 {
		return ""
	}

	perRecord := max(1, int64(c.Work)/records)
	fitting := int64(c.time(Poll)-1) / perRecord
	if fitting < 1 || fitting >= records {
		return ""
	}
	return fmt.Sprintf(", or %s to %d or less", Records, fitting)
}
