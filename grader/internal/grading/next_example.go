package grading

// nextExample is a frequent mistake, with a question that leads a student to an
// example which catches it.
type nextExample struct{ id, question string }

var nextExamples = []nextExample{
	{"remainder-to-last", "Who gets more if two members share three partitions?"},
	{"numeric-member-order", "Which member comes first, consumer-2 or consumer-10?"},
	{"arrival-order", "What changes if the members join in another order?"},
	{"global-assignment", "Two members share two topics, and each topic has three partitions. Who gets what?"},
	{"divides-by-all-members", "What happens if one of three members does not want the topic?"},
	{"empty-members-dropped", "What does the answer say about a member that gets nothing?"},
	{"unknown-topic-assigned", "What happens if a member wants a topic that is not in the list of topics?"},
	{"duplicate-subscription-counted", "What happens if a member lists a topic twice?"},
	{"first-topic-only", "What do the bytes of a subscription to two topics look like?"},
	{"null-user-data-as-empty", "What is the user data if its length is -1?"},
	{"empty-user-data-as-null", "What is the user data if its length is 0?"},
	{"trailing-bytes-refused", "What happens if more bytes follow the user data?"},
	{"newer-version-refused", "What happens if the version is 9?"},
	{"bad-bytes-accepted", "What happens if the bytes end in the middle of a name?"},
	{"length-in-characters", "How long is the name é in bytes?"},
}
