package reference

import (
	"bytes"
	"strings"

	"muster/grader/internal/kafka/group"
)

// FirstTopic specifies which topics of a subscription the decoder reads.
type FirstTopic int

// The values of FirstTopic.
const (
	AllTopics FirstTopic = iota // Kafka reads all topics.
	OneThenOn                   // The decoder reads the first topic, and treats the next bytes as user data.
	LastKept                    // The decoder reads all topics, but returns only the last.
	OneAlways                   // The decoder reads exactly one topic, even if the count is 0.
)

// Unsigned specifies how the decoder interprets a negative length of user data.
type Unsigned int

// The values of Unsigned.
const (
	Signed         Unsigned = iota // Kafka reads a length of -1 as null.
	UnsignedError                  // The decoder reads -1 as 4294967295, which runs past the end.
	UnsignedToRest                 // The decoder takes all remaining bytes as the user data.
)

// NoUserData specifies whether and how the decoder loses the user data.
type NoUserData int

// The values of NoUserData.
const (
	UserDataRead   NoUserData = iota // Kafka reads the user data and returns it.
	StopsBefore                      // The decoder returns null without reading the user data.
	ReadButDropped                   // The decoder validates the user data, but returns null.
	AlwaysEmpty                      // The decoder returns empty user data without reading any.
	ReadButEmptied                   // The decoder reads the user data, but empties it unless it is null.
)

// decode returns the version, topics and user data of a subscription, or a
// refusal if they are invalid.
func (k *Knobs) decode(metadata []byte) group.Answer {
	if k.ReadsText {
		return group.Answer{Subscription: &group.Subscription{Topics: NamesIn(string(metadata))}}
	}
	if k.NameLength == CharsWhole {
		metadata = []byte(toText(metadata))
	}

	d := &decoder{Knobs: k, bytes: metadata}
	s := &group.Subscription{Version: d.version(), Topics: d.topics(), UserData: d.userData()}
	d.checkRest(s.Version)
	switch {
	case !d.stopped, d.invalid && k.InvalidBytes == InvalidClamped:
		return group.Answer{Subscription: s}
	case d.invalid && k.InvalidBytes == InvalidCrashes:
		return crashed
	}
	return refused
}

// NamesIn returns the parts of a text that look like topic names: the runs of characters that Kafka
// allows in a topic name.
func NamesIn(text string) []string {
	return strings.FieldsFunc(text, func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < 'A' || r > 'Z') && (r < '0' || r > '9') && !strings.ContainsRune("._-", r)
	})
}

func (d *decoder) version() int16 {
	version := d.number(int16Width)
	if d.SkipsVersion {
		d.offset = 0
		version = 0
	}
	if version < 0 {
		d.fail()
	} else if d.RefuseFrom > 0 && int16(version) >= d.RefuseFrom {
		d.stopped = true
	}
	return int16(version)
}

func (d *decoder) topics() []string {
	width := int32Width
	if d.ShortCount {
		width = int16Width
	}

	topics := []string{}
	count := d.number(width)
	if count < 0 {
		d.fail()
		return topics
	}

	toRead := count
	switch d.FirstTopic {
	case OneThenOn:
		toRead = min(count, 1)
	case OneAlways:
		toRead = 1
	}

	for range toRead {
		name := d.topicName()
		if d.stopped {
			return topics
		}
		topics = append(topics, name)
	}

	if d.FirstTopic == LastKept && count > 1 {
		return topics[count-1:]
	}
	return topics
}

func (d *decoder) userData() []byte {
	switch d.NoUserData {
	case StopsBefore:
		return nil
	case AlwaysEmpty:
		return []byte{}
	}

	length := d.number(int32Width)
	isNull := length == -1 && d.Unsigned == Signed
	switch {
	case isNull:
		length = 0
	case length < 0 && d.Unsigned == UnsignedError:
		length = int(uint32(length))
	case length < 0 && d.Unsigned == UnsignedToRest:
		length = len(d.bytes) - d.offset
	}

	data := bytes.Clone(d.next(length))
	switch {
	case d.stopped, d.NoUserData == ReadButDropped,
		isNull && !d.NullAsEmpty,
		len(data) == 0 && d.EmptyAsNull:
		return nil
	case d.NoUserData == ReadButEmptied:
		return []byte{}
	}
	return data
}
