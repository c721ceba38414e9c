package generate

import (
	"encoding/binary"
	"slices"
	"unicode/utf8"

	"muster/grader/internal/kafka/group"
)

// Fair reports whether a request may be used for grading: the text of the exercise must define the
// correct answer, and Kafka's own classes must agree with it. These requests are not fair:
//
//   - bytes that are not Specified;
//   - a group without members for any strategy but range, since Kafka throws an exception;
//   - for the sticky strategies, a member that subscribes to nothing or lists a topic
//     twice, and ownership claims that are impossible or that Kafka handles wrongly.
func Fair(req group.Request) bool {
	for _, m := range req.Members {
		if !Specified(m.Metadata) {
			return false
		}
		if req.Op.HasManyAnswers() && (len(m.Topics) == 0 || len(topicSet(m)) < len(m.Topics)) {
			return false
		}
	}

	switch {
	case req.Op.IsStrategy() && len(req.Members) == 0:
		return false
	case req.Op.HasManyAnswers():
		return hasFairClaims(req)
	}
	return Specified(req.Metadata)
}

// topicSet returns the topics of a member, sorted and without repeats.
func topicSet(m group.Member) []string {
	return slices.Compact(slices.Sorted(slices.Values(m.Topics)))
}

// hasFairClaims reports whether the partitions that the members claim to have owned are possible
// and unambiguous, and whether Kafka handles these claims correctly.
func hasFairClaims(req group.Request) bool {
	counts := map[string]int32{}
	for _, t := range req.Topics {
		counts[t.Name] = t.Partitions
	}

	held := map[string]int{} // held counts the partitions that each member may keep, by member id.
	generations := map[int32]bool{}
	contested := false
	for p, claimants := range req.Claims() {
		count, exists := counts[p.Topic]
		if exists && p.Number >= count { // The claimed partition never existed: topics do not shrink.
			return false
		}
		for i, m := range claimants {
			if i > 0 && m.Generation == claimants[i-1].Generation {
				return false
			}
			generations[m.Generation] = true
		}

		contested = contested || len(claimants) > 1
		if exists && slices.Contains(claimants[0].Topics, p.Topic) {
			held[claimants[0].ID]++
		}
	}

	switch {
	case len(generations) > 1 && !req.SubscribeAlike():
		// In such a group, Kafka may give a partition back to a member that has unsubscribed from
		// its topic.
		return false
	case contested && req.Op == group.Cooperative:
		// Kafka mishandles a partition that two members claim, if that partition has to move: it
		// goes to the outdated claimant at once. So the request is fair only if nothing has to
		// move.
		return canAllStay(req, held)
	}
	return true
}

// canAllStay reports whether the group can be balanced without taking a partition from any member.
// held is the number of partitions that each member has, by member id. All members must subscribe
// to the same topics.
func canAllStay(req group.Request, held map[string]int) bool {
	total := 0
	for _, t := range req.Topics {
		if slices.Contains(req.Members[0].Topics, t.Name) {
			total += int(t.Partitions)
		}
	}

	share := total / len(req.Members)
	largerShares := total % len(req.Members)
	for _, n := range held {
		if n > share+1 {
			return false
		}
		if n > share {
			largerShares--
		}
	}
	return largerShares >= 0
}

// Specified reports whether the exercise defines the answer to the encoded subscription b. The
// answer is undefined if a topic name is not UTF-8, or if the length of the user data is below -1.
// That holds even if the version or the topic count is invalid, since a program may check the
// fields in any order.
func Specified(b []byte) bool {
	const namesOffset = 6 // The names begin after the version and the topic count.
	if len(b) < namesOffset {
		return true
	}

	count := int32(binary.BigEndian.Uint32(b[2:]))
	rest := b[namesOffset:]
	for ; count > 0 && len(rest) >= 2; count-- {
		length := int(int16(binary.BigEndian.Uint16(rest)))
		if length < 0 || length > len(rest)-2 {
			return true
		}
		if !utf8.Valid(rest[2 : 2+length]) {
			return false
		}
		rest = rest[2+length:]
	}
	return len(rest) < 4 || int32(binary.BigEndian.Uint32(rest)) >= -1
}
