package reference_test

// lessonCases are the examples of the exercise, worked out by hand.
var lessonCases = []groupCase{
	{"7 partitions for 3 members", "t:7", []string{"a [t] t=0-2", "b [t] t=3-4", "c [t] t=5-6"}},
	{"2 partitions for 3 members", "t:2", []string{"a [t] t=0", "b [t] t=1", "c [t]"}},
	{"one member gets 6 partitions, the other 3", "a:3 b:3 c:3",
		[]string{"consumer-1 [a b c] a=0-1 b=0-1 c=0-1", "consumer-2 [a b c] a=2 b=2 c=2"}},
	{"member ids are strings, not numbers", "a:3", []string{"consumer-2 [a] a=2", "consumer-10 [a] a=0-1"}},
	{"digits, then capital letters, then small letters; a prefix first", "t:5",
		[]string{"adam [t] t=3", "adam1 [t] t=4", "Zoe [t] t=2", "1 [t] t=0", "10 [t] t=1"}},
	{"bob lists a twice, and c has no subscribers", "a:4 b:2 c:5",
		[]string{"ann [a] a=0-1", "bob [a b a] a=2-3 b=0", "cat [b] b=1"}},
	{"no members", "t:3", nil},
	{"a member that subscribes to nothing", "t:2", []string{"a []", "b [t] t=0-1"}},
	{"a topic without metadata", "t:2", []string{"a [u t] t=0-1", "b [u]"}},
}

// clientBugCases are groups from bug reports of real clients, with Kafka's
// answer.
var clientBugCases = []groupCase{
	{"the members have the same order for every topic", "T1:3 T2:3", []string{"M1 [T1 T2] T1=0-1 T2=0-1", "M2 [T1 T2] T1=2 T2=2"}},
	{"ranges do not end at fractions of the topic", "T:5", []string{"M1 [T] T=0-1", "M2 [T] T=2-3", "M3 [T] T=4"}},
	{"the quotient is not rounded up for every member", "t:5",
		[]string{"m1 [t] t=0-1", "m2 [t] t=2", "m3 [t] t=3", "m4 [t] t=4"}},
	{"the first member does not subscribe to all topics", "topic-a:2 topic-b:2",
		[]string{"group-1-0 [topic-b] topic-b=0", "group-1-1 [topic-a] topic-a=0",
			"group-1-2 [topic-b] topic-b=1", "group-1-3 [topic-a] topic-a=1"}},
	{"subscriptions that differ", "A:45 B:2 C:1",
		[]string{"member-1 [A] A=0-22", "member-2 [A] A=23-44", "member-3 [B] B=0", "member-4 [B C] B=1 C=0"}},
	{"a topic that grew, to which the leader does not subscribe", "t1:2 t2:4 t3:2",
		[]string{"c1 [t1] t1=0-1", "c2 [t2] t2=0-3", "c3 [t3] t3=0-1"}},
	{"more topics than members", "t0:2 t1:2 t2:2",
		[]string{"c0 [t0 t1 t2] t0=0 t1=0 t2=0", "c1 [t0 t1 t2] t0=1 t1=1 t2=1"}},
	{"a topic to which the leader does not subscribe", "topic1:2 topic2:2",
		[]string{"c1 [topic1] topic1=0-1", "c2 [topic2] topic2=0-1"}},
	{"a topic that has lost its last subscriber", "old:2 new:2", []string{"c1 [new] new=0", "c2 [new] new=1"}},
	{"a new topic that has no metadata yet", "",
		[]string{"c1 [test_topic_4]", "c2 [test_topic_4]", "c3 [test_topic_4]"}},
	{"a topic without partitions", "a:1 b:0", []string{"c1 [a b] a=0", "c2 [a b]"}},
	{"members that get nothing are in the answer", "t:1", []string{"a [t] t=0", "b [t]", "c [t]"}},
	{"with more members than partitions, no partition has two owners", "t:3",
		[]string{"c1 [t] t=0", "c2 [t] t=1", "c3 [t] t=2", "c4 [t]"}},
	{"two topics of one partition each go to the first member", "A:1 B:1", []string{"C1 [A B] A=0 B=0", "C2 [A B]"}},
	{"ids of a real group: 9 sorts before a", "topic01:1 topic02:1 topic03:1",
		[]string{"rdkafka-a44a06d5-640d-4553-ab25-2084e03fa716 [topic01 topic02 topic03]",
			"rdkafka-988a4c09-c889-4781-b647-f77f73dfe33e [topic01 topic02 topic03] topic01=0 topic02=0 topic03=0"}},
	{"members of one group may subscribe to different topics", "Topic1:2 Topic2:2",
		[]string{"consumer1 [Topic1] Topic1=0-1", "consumer2 [Topic2] Topic2=0-1"}},
	{"subscriptions that overlap", "topicA:2 topicB:3 topicC:3 topicD:2",
		[]string{"a1 [topicA topicB] topicA=0 topicB=0", "a2 [topicA topicB] topicA=1 topicB=1",
			"b1 [topicC topicD] topicC=0-1 topicD=0-1", "c1 [topicB topicC] topicB=2 topicC=2"}},
	{"a topic is divided by the number of its subscribers", "A:2 B:1", []string{"m1 [A] A=0-1", "m2 [B] B=0"}},
	{"each topic starts again with the first member", "T1:3 T2:2",
		[]string{"C1 [T1 T2] T1=0 T2=0", "C2 [T1 T2] T1=1 T2=1", "C3 [T1 T2] T1=2", "C4 [T1 T2]"}},
	{"a second instance that gets nothing", "t:1", []string{"i1 [t] t=0", "i2 [t]"}},
}

// bonusCases are about Kafka's order of members beyond the lesson: static
// members come first, sorted by instance id, and strings are compared by UTF-16
// units. So U+1F600, which is D83D DE00, comes before U+FF5E.
var bonusCases = []groupCase{
	{"static members are sorted by instance id, not by member id", "t0:3 t1:3",
		[]string{"C3@I0 [t0 t1] t0=0-1 t1=0-1", "C2@I1 [t0 t1] t0=2 t1=2"}},
	{"a static member comes before all others", "t:3", []string{"A [t] t=2", "Z@z-inst [t] t=0-1"}},
	{"static and other members", "t:4", []string{"C1 [t] t=3", "C2@I1 [t] t=2", "C3@I0 [t] t=0-1"}},
	{"member ids are compared by UTF-16 units", "t:3", []string{"\uff5e [t] t=2", "\U0001f600 [t] t=0-1"}},
	{"the same after a common prefix", "t:3", []string{"c-\uff5e1 [t] t=2", "c-\U0001f600 [t] t=0-1"}},
	{"two characters beyond U+FFFF", "t:3", []string{"\U0001f601 [t] t=2", "\U0001f600 [t] t=0-1"}},
	{"U+D7FF sorts before the surrogates", "t:3", []string{"\U0001f600 [t] t=2", "\ud7ff [t] t=0-1"}},
	{"instance ids are compared by UTF-16 units", "t:3", []string{"a@\uff5e [t] t=2", "b@\U0001f600 [t] t=0-1"}},
	{"a member with an empty instance id is static", "t:3", []string{"a [t] t=2", "b@ [t] t=0-1"}},
}
