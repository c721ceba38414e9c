package condition

import (
	"cmp"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// consumerGroup is a group with what the program made of it.
type consumerGroup struct {
	*evidence.Case
	members []group.Member // sorted by id, with their topics
	topics  []topic        // in the order of the question, and then those without metadata
}

// topic is a topic of a group.
type topic struct {
	group.Topic
	isListed    bool           // whether it has metadata
	subscribers []group.Member // sorted by id
}

func newConsumerGroup(e *evidence.Case) *consumerGroup {
	g := &consumerGroup{Case: e, members: slices.Clone(e.Question.Members)}
	for _, t := range e.Question.Topics {
		g.topics = append(g.topics, topic{Topic: t, isListed: true})
	}
	slices.SortFunc(g.members, func(a, b group.Member) int { return cmp.Compare(a.ID, b.ID) })
	for i, m := range g.members {
		if e.Question.Op == group.Lead {
			s, _ := wire.ReadHead(m.Metadata)
			m.Topics = s.Topics
			g.members[i] = m
		}
		for _, name := range slices.Compact(sorted(m.Topics)) {
			i := slices.IndexFunc(g.topics, func(t topic) bool { return t.Name == name })
			if i < 0 {
				i = len(g.topics)
				g.topics = append(g.topics, topic{Topic: group.Topic{Name: name}})
			}
			g.topics[i].subscribers = append(g.topics[i].subscribers, m)
		}
	}
	return g
}

// observeGroup returns what an answer shows about a valid group, and about its
// topics and members if it is an assignment.
func observeGroup(e *evidence.Case) []*observation {
	if e.Expected.Assignment == nil {
		return nil
	}
	g := newConsumerGroup(e)
	all := []*observation{g.observe()}
	if !all[0].isWrong && !e.Question.Op.HasManyAnswers() {
		for i := range g.topics {
			all = append(all, g.observeTopic(i))
		}
		for _, m := range g.members {
			all = append(all, g.observeMember(m))
		}
	}
	return all
}

// observe returns what the answer shows about the group as a whole.
func (g *consumerGroup) observe() *observation {
	if g.Question.Op.HasManyAnswers() {
		return g.observeRules()
	}
	o := newObservation(wholeGroup, g.Got.Assignment == nil || g.HasStranger())
	o.symptom("your program crashes", true, g.Got.HasFault(group.Exited))
	o.unusable(g.Got)
	o.symptom("you return an error for a valid group", true, g.Got.Refusal != "")
	o.symptom("your answer has a member that is not in the group", true, g.HasStranger())
	o.symptom("you do not return an assignment", true, true)
	g.factsOfGroup(o)
	return o
}

// observeRules does the same for a question with many right answers.
func (g *consumerGroup) observeRules() *observation {
	rule, _ := reference.BrokenRule(g.Question, g.Got)
	o := newObservation(wholeGroup, g.Wrong())
	o.symptom("your program crashes", true, g.Got.HasFault(group.Exited))
	o.unusable(g.Got)
	o.symptom("you return an error for a valid group", true, g.Got.Refusal != "")
	o.symptom("your assignment is not valid", true, rule == reference.Valid)
	o.symptom("the members do not get equal shares", true, rule == reference.Balanced)
	o.symptom("a partition moves without need", true, rule == reference.Unmoved)
	o.symptom("your answer breaks a rule", true, true)
	g.factsOfGroup(o)
	return o
}

func (g *consumerGroup) factsOfGroup(o *observation) {
	hasTopic := func(is func(topic) bool) bool { return slices.ContainsFunc(g.topics, is) }
	o.fact("the group has no members", len(g.members) == 0)
	o.fact("the group has members", len(g.members) > 0)
	o.fact("there are no topics", len(g.Question.Topics) == 0)
	o.fact("there are two or more topics", len(g.Question.Topics) > 1)
	o.fact("a topic has no subscribers", hasTopic(topic.isUnwanted))
	o.fact("a topic has only one subscriber", hasTopic(func(t topic) bool { return t.isListed && len(t.subscribers) == 1 }))
	o.fact("a topic with subscribers has no partitions", hasTopic(func(t topic) bool { return t.isEmpty() && !t.isUnwanted() }))
	o.fact("a topic has more subscribers than partitions", hasTopic(func(t topic) bool { return t.isListed && len(t.subscribers) > int(t.Partitions) }))
	o.fact("the partitions of a topic cannot be shared evenly", hasTopic(func(t topic) bool { return t.leftOver() > 0 }))
	o.fact("a topic has subscribers and partitions", hasTopic(topic.isShared))
	o.fact("a member subscribes to a topic that is not in the list of topics", hasTopic(func(t topic) bool { return !t.isListed }))
	o.fact("a member subscribes to nothing", slices.ContainsFunc(g.members, func(m group.Member) bool { return len(m.Topics) == 0 }))
	o.fact("a member lists a topic twice", slices.ContainsFunc(g.members, func(m group.Member) bool { return hasDuplicate(m.Topics) }))
}

// observeMember returns what the answer shows about a member. The symptoms of the
// topics cover the rest.
func (g *consumerGroup) observeMember(m group.Member) *observation {
	topics := func(a group.Assignment) (n int) {
		for _, partitions := range a[m.ID] {
			n += min(1, len(partitions))
		}
		return n
	}
	_, isThere := g.Got.Assignment[m.ID]
	got, want := topics(g.Got.Assignment), topics(g.Expected.Assignment)
	o := newObservation(memberOfGroup, !isThere || got < want)
	o.symptom("a member is missing from your answer", true, !isThere)
	o.symptom("a member gets partitions of only one topic", want > 1, got == 1)
	o.symptom("a member gets nothing", want > 0, got == 0)
	o.symptom("a member gets partitions of too few topics", want > 0, true)

	hasMetadata := func(t topic) bool { return t.isListed && slices.Contains(m.Topics, t.Name) }
	arrived := g.Question.Members
	o.fact("it subscribes to nothing", len(m.Topics) == 0)
	o.fact("it should get no partitions", want == 0)
	o.fact("it subscribes to no topic in the list of topics", !slices.ContainsFunc(g.topics, hasMetadata))
	o.fact("its id is the first one", m.ID == g.members[0].ID)
	o.fact("its id is the last one", m.ID == g.members[len(g.members)-1].ID)
	o.fact("it joined first", m.ID == arrived[0].ID)
	o.fact("it joined last", m.ID == arrived[len(arrived)-1].ID)
	return o
}
