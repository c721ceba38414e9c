package counterexample

import (
	"maps"
	"reflect"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// Subscribed returns the topics that a member subscribes to, whether the member lists them or sends
// an encoded subscription. An invalid encoded subscription yields no topics.
func Subscribed(m group.Member) []string {
	if s, _, ok := splitSubscription(m.Metadata); ok {
		return s.Topics
	}
	return m.Topics
}

// SubscribedTopics returns the set of topics that some member subscribes to.
func SubscribedTopics(req group.Request) map[string]bool {
	topics := map[string]bool{}
	for _, m := range req.Members {
		for _, topic := range Subscribed(m) {
			topics[topic] = true
		}
	}
	return topics
}

// HasNonSubscriber reports whether some member does not subscribe to some topic of the request.
func HasNonSubscriber(req group.Request) bool {
	for _, m := range req.Members {
		subscribed := Subscribed(m)
		for _, t := range req.Topics {
			if !slices.Contains(subscribed, t.Name) {
				return true
			}
		}
	}
	return false
}

// RepeatsTopic reports whether a member lists a topic twice.
func RepeatsTopic(m group.Member) bool {
	topics := slices.Sorted(slices.Values(Subscribed(m)))
	return len(slices.Compact(topics)) < len(topics)
}

// splitSubscription decodes metadata, and returns the subscription and the bytes that follow its user
// data. ok is false if metadata is nil or invalid.
func splitSubscription(metadata []byte) (s group.Subscription, tail []byte, ok bool) {
	if metadata == nil {
		return s, nil, false
	}
	decoded := reference.Leader{}.Answer(group.Request{Op: group.Decode, Metadata: metadata}).Subscription
	if decoded == nil {
		return s, nil, false
	}
	s = *decoded
	return s, metadata[len(wire.AppendHead(nil, s)):], true
}

// topicNames returns every topic that a request mentions, sorted.
func topicNames(req group.Request) []string {
	s, _, _ := splitSubscription(req.Metadata)
	names := s.Topics
	for _, t := range req.Topics {
		names = append(names, t.Name)
	}
	for _, m := range req.Members {
		names = append(names, Subscribed(m)...)
		names = slices.AppendSeq(names, maps.Keys(m.Owned))
	}

	slices.Sort(names)
	return slices.Compact(names)
}

// clone returns a copy of req whose topics, members and maps of owned partitions can be changed
// without affecting req.
func clone(req group.Request) group.Request {
	req.Topics = slices.Clone(req.Topics)
	req.Members = slices.Clone(req.Members)
	for i, m := range req.Members {
		req.Members[i].Owned = maps.Clone(m.Owned)
	}
	return req
}

// A renaming maps the old name of each topic to its new name. Topics that are not in the map are
// removed.
type renaming map[string]string

// withTopics returns the request with its topics renamed or removed, wherever they occur.
func withTopics(req group.Request, names renaming) group.Request {
	renamed := clone(req)
	renamed.Metadata = names.inBytes(req.Metadata)

	renamed.Topics = renamed.Topics[:0]
	for _, t := range req.Topics {
		if name, ok := names[t.Name]; ok {
			renamed.Topics = append(renamed.Topics, group.Topic{Name: name, Partitions: t.Partitions})
		}
	}

	for i, old := range req.Members {
		m := &renamed.Members[i]
		m.Topics = names.inList(old.Topics)
		m.Metadata = names.inBytes(old.Metadata)
		clear(m.Owned)
		for topic, partitions := range old.Owned {
			if name, ok := names[topic]; ok {
				m.Owned[name] = partitions
			}
		}
	}
	return renamed
}

func (r renaming) inList(topics []string) []string {
	renamed := slices.Clone(topics[:0]) // Cloning keeps a nil list nil.
	for _, topic := range topics {
		if name, ok := r[topic]; ok {
			renamed = append(renamed, name)
		}
	}
	return renamed
}

func (r renaming) inBytes(metadata []byte) []byte {
	s, tail, ok := splitSubscription(metadata)
	if !ok {
		return metadata
	}
	s.Topics = r.inList(s.Topics)
	return append(wire.AppendHead(nil, s), tail...)
}

// differentFrom returns the candidates that are not the same as req.
func differentFrom(req group.Request, candidates ...group.Request) []group.Request {
	return slices.DeleteFunc(candidates, func(c group.Request) bool { return reflect.DeepEqual(c, req) })
}
