package condition

// The hints for symptoms. The cause is not known, so they claim nothing about the program.
// They ask for the value that is most likely to show it.
const (
	refusalHint = "Find the line that this error comes from. Which values does it see in this case?"
	readingHint = "Find the line that this error comes from, and look at each number that your code " +
		"reads before it. Which is the first value that does not fit these bytes?"
	versionHint = "The version is 256 times byte 0, plus byte 1. Which bytes does your code read, " +
		"and how does it make a number of them?"
	countHint = "The number of topics is an int32 in bytes 2 to 5. Which number does your code get " +
		"there, and what is in your list before and after each name?"
	nameHint = "A name follows the 2 bytes of its length, and is UTF-8. Which length does your code " +
		"get, which bytes does it take, and how does it turn them into text?"
	userDataHint = "After the last name come 4 bytes with the length of the user data. At which byte " +
		"does your code read them, which number does it get, and which bytes does it then take?"

	skippedHint = "Print the name of each topic in your loop, and the subscribers that you find for " +
		"it. Is one of them missing, or do the partitions get lost later?"
	strangerHint = "Find the line that gives a partition to a member. What makes sure " +
		"that this very member wants the topic?"
	shareHint = "Print the subscribers that you find for the topic, and which partitions each gets. " +
		"Which is the first value that does not fit Kafka's row?"
	growthHint = "Print the list of a member each time that you give it a partition. How often does " +
		"that happen, and what becomes of the partitions that it had?"
	orderHint = "Print the subscribers just before you hand out the partitions. In which order are they?"
	turnHint  = "Print whose turn it is before each partition. When is it the wrong member for the " +
		"first time?"
	keyHint = "An assignment has an entry for each member id, and the topics are inside these " +
		"entries. Which keys does your code use?"
)
