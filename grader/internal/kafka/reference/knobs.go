package reference

// Knobs are the ways to make a leader wrong. The zero value of each field is
// correct. Each field changes one thing, so any of them can be combined.
type Knobs struct {
	// Decoding a subscription.

	ReadsText           bool  // search the bytes for topic names, as if they were text
	SkipsVersion        bool  // answer version 0, and look for the topics at byte 0
	RefuseFrom          int16 // refuse versions from this one on; 0 for none
	FirstTopic          FirstTopic
	NameLength          NameLength
	Unsigned            Unsigned
	NoUserData          NoUserData
	NullAsEmpty         bool // answer null user data as empty
	EmptyAsNull         bool // answer empty user data as null
	AfterUserData       AfterUserData
	InvalidBytes        InvalidBytes
	LittleEndian        Parts // the numbers to read as little-endian
	VersionWidth        int   // bytes of the version: 1, 2 or 4; 0 for the correct 2
	CountWidth          int   // bytes of the topic count; 0 for the correct 4
	NameLengthWidth     int   // bytes of the length of a name; 0 for the correct 2
	UserDataLengthWidth int   // bytes of the length of user data; 0 for the correct 4

	// Sorting members.

	ArrivalOrder    bool // keep the members in order of arrival
	DescendingOrder bool // sort them in descending order
	SortKey         SortKey
	TiesByArrival   bool // with SortKey: keep ids with equal keys in order of arrival

	// Assigning partitions.

	TopicsAsListed     bool // assign topics in the order of the request, not sorted by name
	UnknownTopics      bool // assign one partition of each topic without metadata
	TopicsOf           TopicsOf
	SharedWith         SharedWith
	DuplicateTopic     DuplicateTopic
	RangeLength        RangeLength
	RangeStart         RangeStart
	RangeEnd           RangeEnd
	OneBased           bool // number partitions from 1
	KeepsLastPartition bool // assign only the last partition of each range
	KeptTopics         KeptTopics
	AcrossTopics       AcrossTopics
	OneEntry           bool // all members share one entry of the assignment
	OmittedMembers     OmittedMembers
	CrashesOn          CrashesOn

	// Round-robin, and range with Dealt.

	Turn             Turn
	PartitionsAsText bool // deal partition 10 before partition 2

	// Both sticky strategies.

	ForgetsOwned      bool // ignore what the members had
	NeverTakesAway    bool // leave them all that they had
	KeepsUnsubscribed bool // let them keep partitions of topics that they have left

	// Cooperative-sticky.

	MovesAtOnce    bool // assign a partition to a new member while its owner still has it
	NeverHandsOver bool // leave a partition without an owner as long as anybody had it
}
