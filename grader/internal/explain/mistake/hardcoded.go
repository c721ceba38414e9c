package mistake

import (
	"context"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// isHardCoded reports whether a program that answers all checks right gets most
// of them wrong as soon as the members and topics have other names.
func isHardCoded(ctx context.Context, program group.Leader, checks evidence.Cases) bool {
	const mostMembers = 100
	if len(wrongIn(checks)) > 0 {
		return false
	}
	var questions []group.Question
	for _, e := range checks {
		if q, ok := renamed(e.Question); ok && len(q.Members) < mostMembers {
			questions = append(questions, q)
		}
	}
	return 2*len(wrongIn(ask(ctx, program, questions))) > len(questions)
}

// renamed returns the same question with other names that are in the same
// order. It returns false if the question has no names.
func renamed(q group.Question) (group.Question, bool) {
	out := group.Question{Op: q.Op, Metadata: withRenamedTopics(q.Metadata)}
	for _, t := range q.Topics {
		out.Topics = append(out.Topics, group.Topic{Name: rename(t.Name), Partitions: t.Partitions})
	}
	for _, m := range q.Members {
		topics := make([]string, len(m.Topics))
		for i, t := range m.Topics {
			topics[i] = rename(t)
		}
		m.ID, m.Metadata, m.Topics = rename(m.ID), withRenamedTopics(m.Metadata), topics
		out.Members = append(out.Members, m)
	}
	return out, len(q.Members) > 0 || string(out.Metadata) != string(q.Metadata)
}

func rename(name string) string { return "q" + name }

// withRenamedTopics returns a subscription with other topic names. Invalid
// bytes are returned as they are.
func withRenamedTopics(metadata []byte) []byte {
	s, err := wire.ReadHead(metadata)
	if err != nil {
		return metadata
	}
	rest := metadata[len(wire.AppendHead(nil, s)):]
	for i, t := range s.Topics {
		s.Topics[i] = rename(t)
	}
	return append(wire.AppendHead(nil, s), rest...)
}
