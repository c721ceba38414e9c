package reference

// Knobs are options that make a leader commit known mistakes. The zero value of each field is the
// correct behaviour. Each field changes one thing, so any of them can be combined.
type Knobs struct {
	// These knobs change how a subscription is decoded.

	// ReadsText searches the bytes for topic names, as if they were text.
	ReadsText bool

	// SkipsVersion answers with version 0, and looks for the topic count at byte 0.
	SkipsVersion bool

	// RefuseFrom, if not 0, rejects subscriptions of this version or later.
	RefuseFrom int16

	FirstTopic FirstTopic
	NameLength NameLength
	Unsigned   Unsigned
	NoUserData NoUserData

	// NullAsEmpty returns null user data as empty.
	NullAsEmpty bool

	// EmptyAsNull returns empty user data as null.
	EmptyAsNull bool

	AfterUserData AfterUserData
	InvalidBytes  InvalidBytes

	// LittleEndian reads every number with its lowest byte first.
	LittleEndian bool

	// ShortCount reads the number of topics as an int16.
	ShortCount bool

	// These knobs change how the members are sorted.

	ArrivalOrder    bool // ArrivalOrder keeps the members in order of arrival.
	DescendingOrder bool // DescendingOrder reverses the order of the members.
	SortKey         SortKey
	TiesByArrival   bool // TiesByArrival keeps ids with an equal SortKey in order of arrival.

	// These knobs change how partitions are assigned.

	// TopicsAsListed assigns the topics in the order of the request, instead of sorted by name.
	TopicsAsListed bool

	// UnknownTopics assigns one partition of each subscribed topic that has no metadata.
	UnknownTopics bool

	TopicsOf       TopicsOf
	SharedWith     SharedWith
	DuplicateTopic DuplicateTopic
	RangeLength    RangeLength
	RangeStart     RangeStart
	RangeEnd       RangeEnd

	// OneBased numbers the partitions from 1.
	OneBased bool

	// KeepsLastPartition assigns only the last partition of each range.
	KeepsLastPartition bool

	KeptTopics   KeptTopics
	AcrossTopics AcrossTopics

	// OneEntry makes all members share one map of partitions, as an aliasing bug does.
	OneEntry bool

	OmittedMembers OmittedMembers
	CrashesOn      CrashesOn

	// These knobs apply to round-robin, and to range if AcrossTopics is Dealt.

	Turn             Turn
	PartitionsAsText bool // PartitionsAsText sorts partition 10 before partition 2.

	// These knobs apply to both sticky strategies.

	ForgetsOwned      bool // ForgetsOwned ignores what the members owned before.
	NeverTakesAway    bool // NeverTakesAway never moves a partition to improve the balance.
	KeepsUnsubscribed bool // KeepsUnsubscribed lets members keep partitions after unsubscribing.

	// These knobs apply to cooperative-sticky only.

	MovesAtOnce    bool // MovesAtOnce reassigns a partition while its old owner still reads it.
	NeverHandsOver bool // NeverHandsOver assigns no partition that any member claims to own.
}
