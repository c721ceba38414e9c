package reference_test

// lessonCases are the examples of the exercise, worked out by hand.
var lessonCases = []groupCase{
	{
		name:    "7 partitions for 3 members",
		topics:  "t:7",
		members: []string{"a [t] t=0-2", "b [t] t=3-4", "c [t] t=5-6"},
	},
	{name: "2 partitions for 3 members", topics: "t:2", members: []string{"a [t] t=0", "b [t] t=1", "c [t]"}},
	{
		name:    "one member gets 6 partitions, the other 3",
		topics:  "a:3 b:3 c:3",
		members: []string{"consumer-1 [a b c] a=0-1 b=0-1 c=0-1", "consumer-2 [a b c] a=2 b=2 c=2"},
	},
	{
		name:    "member ids are strings, not numbers",
		topics:  "a:3",
		members: []string{"consumer-2 [a] a=2", "consumer-10 [a] a=0-1"},
	},
	{
		name:    "digits, then capital letters, then small letters; a prefix first",
		topics:  "t:5",
		members: []string{"adam [t] t=3", "adam1 [t] t=4", "Zoe [t] t=2", "1 [t] t=0", "10 [t] t=1"},
	},
	{
		name:    "bob lists a twice, and c has no subscribers",
		topics:  "a:4 b:2 c:5",
		members: []string{"ann [a] a=0-1", "bob [a b a] a=2-3 b=0", "cat [b] b=1"},
	},
	{name: "no members", topics: "t:3", members: nil},
	{name: "a member that subscribes to nothing", topics: "t:2", members: []string{"a []", "b [t] t=0-1"}},
	{name: "a topic without metadata", topics: "t:2", members: []string{"a [u t] t=0-1", "b [u]"}},
}

// clientBugCases are groups from bug reports of real clients, with Kafka's
// answer.
var clientBugCases = []groupCase{
	{
		name:    "the members have the same order for every topic",
		topics:  "T1:3 T2:3",
		members: []string{"M1 [T1 T2] T1=0-1 T2=0-1", "M2 [T1 T2] T1=2 T2=2"},
	},
	{
		name:    "ranges do not end at fractions of the topic",
		topics:  "T:5",
		members: []string{"M1 [T] T=0-1", "M2 [T] T=2-3", "M3 [T] T=4"},
	},
	{
		name:    "the quotient is not rounded up for every member",
		topics:  "t:5",
		members: []string{"m1 [t] t=0-1", "m2 [t] t=2", "m3 [t] t=3", "m4 [t] t=4"},
	},
	{
		name:   "the first member does not subscribe to all topics",
		topics: "topic-a:2 topic-b:2",
		members: []string{
			"group-1-0 [topic-b] topic-b=0",
			"group-1-1 [topic-a] topic-a=0",
			"group-1-2 [topic-b] topic-b=1",
			"group-1-3 [topic-a] topic-a=1",
		},
	},
	{
		name:   "subscriptions that differ",
		topics: "A:45 B:2 C:1",
		members: []string{
			"member-1 [A] A=0-22",
			"member-2 [A] A=23-44",
			"member-3 [B] B=0",
			"member-4 [B C] B=1 C=0",
		},
	},
	{
		name:    "a topic that grew, to which the leader does not subscribe",
		topics:  "t1:2 t2:4 t3:2",
		members: []string{"c1 [t1] t1=0-1", "c2 [t2] t2=0-3", "c3 [t3] t3=0-1"},
	},
	{
		name:    "more topics than members",
		topics:  "t0:2 t1:2 t2:2",
		members: []string{"c0 [t0 t1 t2] t0=0 t1=0 t2=0", "c1 [t0 t1 t2] t0=1 t1=1 t2=1"},
	},
	{
		name:    "a topic to which the leader does not subscribe",
		topics:  "topic1:2 topic2:2",
		members: []string{"c1 [topic1] topic1=0-1", "c2 [topic2] topic2=0-1"},
	},
	{
		name:    "a topic that has lost its last subscriber",
		topics:  "old:2 new:2",
		members: []string{"c1 [new] new=0", "c2 [new] new=1"},
	},
	{
		name:    "a new topic that has no metadata yet",
		topics:  "",
		members: []string{"c1 [test_topic_4]", "c2 [test_topic_4]", "c3 [test_topic_4]"},
	},
	{name: "a topic without partitions", topics: "a:1 b:0", members: []string{"c1 [a b] a=0", "c2 [a b]"}},
	{
		name:    "members that get nothing are in the answer",
		topics:  "t:1",
		members: []string{"a [t] t=0", "b [t]", "c [t]"},
	},
	{
		name:    "with more members than partitions, no partition has two owners",
		topics:  "t:3",
		members: []string{"c1 [t] t=0", "c2 [t] t=1", "c3 [t] t=2", "c4 [t]"},
	},
	{
		name:    "two topics of one partition each go to the first member",
		topics:  "A:1 B:1",
		members: []string{"C1 [A B] A=0 B=0", "C2 [A B]"},
	},
	{
		name:   "ids of a real group: 9 sorts before a",
		topics: "topic01:1 topic02:1 topic03:1",
		members: []string{
			"rdkafka-a44a06d5-640d-4553-ab25-2084e03fa716 [topic01 topic02 topic03]",
			"rdkafka-988a4c09-c889-4781-b647-f77f73dfe33e [topic01 topic02 topic03] topic01=0 topic02=0 topic03=0",
		},
	},
	{
		name:    "members of one group may subscribe to different topics",
		topics:  "Topic1:2 Topic2:2",
		members: []string{"consumer1 [Topic1] Topic1=0-1", "consumer2 [Topic2] Topic2=0-1"},
	},
	{
		name:   "subscriptions that overlap",
		topics: "topicA:2 topicB:3 topicC:3 topicD:2",
		members: []string{
			"a1 [topicA topicB] topicA=0 topicB=0",
			"a2 [topicA topicB] topicA=1 topicB=1",
			"b1 [topicC topicD] topicC=0-1 topicD=0-1",
			"c1 [topicB topicC] topicB=2 topicC=2",
		},
	},
	{
		name:    "a topic is divided by the number of its subscribers",
		topics:  "A:2 B:1",
		members: []string{"m1 [A] A=0-1", "m2 [B] B=0"},
	},
	{
		name:    "each topic starts again with the first member",
		topics:  "T1:3 T2:2",
		members: []string{"C1 [T1 T2] T1=0 T2=0", "C2 [T1 T2] T1=1 T2=1", "C3 [T1 T2] T1=2", "C4 [T1 T2]"},
	},
	{name: "a second instance that gets nothing", topics: "t:1", members: []string{"i1 [t] t=0", "i2 [t]"}},
}

// orderCases are about Kafka's order of members beyond the lesson: static
// members come first, sorted by instance id, and strings are compared by UTF-16
// units. So U+1F600, which is D83D DE00, comes before U+FF5E.
var orderCases = []groupCase{
	{
		name:    "static members are sorted by instance id, not by member id",
		topics:  "t0:3 t1:3",
		members: []string{"C3@I0 [t0 t1] t0=0-1 t1=0-1", "C2@I1 [t0 t1] t0=2 t1=2"},
	},
	{
		name:    "a static member comes before all others",
		topics:  "t:3",
		members: []string{"A [t] t=2", "Z@z-inst [t] t=0-1"},
	},
	{
		name:    "static and other members",
		topics:  "t:4",
		members: []string{"C1 [t] t=3", "C2@I1 [t] t=2", "C3@I0 [t] t=0-1"},
	},
	{
		name:    "member ids are compared by UTF-16 units",
		topics:  "t:3",
		members: []string{"\uff5e [t] t=2", "\U0001f600 [t] t=0-1"},
	},
	{
		name:    "the same after a common prefix",
		topics:  "t:3",
		members: []string{"c-\uff5e1 [t] t=2", "c-\U0001f600 [t] t=0-1"},
	},
	{
		name:    "two characters beyond U+FFFF",
		topics:  "t:3",
		members: []string{"\U0001f601 [t] t=2", "\U0001f600 [t] t=0-1"},
	},
	{
		name:    "U+D7FF sorts before the surrogates",
		topics:  "t:3",
		members: []string{"\U0001f600 [t] t=2", "\ud7ff [t] t=0-1"},
	},
	{
		name:    "instance ids are compared by UTF-16 units",
		topics:  "t:3",
		members: []string{"a@\uff5e [t] t=2", "b@\U0001f600 [t] t=0-1"},
	},
	{
		name:    "a member with an empty instance id is static",
		topics:  "t:3",
		members: []string{"a [t] t=2", "b@ [t] t=0-1"},
	},
}
