package generate

import "encoding/binary"

// format describes an encoding of subscriptions by the width, in bytes, of each numeric field. A
// negative width means that the field is little-endian.
type format [numberKinds]int

// These constants index a format.
const (
	versionWidth = iota
	countWidth
	nameLengthWidth
	userDataLengthWidth
	numberKinds
)

var kafkaFormat = format{2, 4, 2, 4}

// misreadSubscriptions returns subscriptions encoded in the formats that wrong decoders expect.
// Most are invalid in Kafka's format. They are a part of the random tests, so a change to them can
// change a score.
func misreadSubscriptions() [][]byte {
	var formats []format
	// Try every combination of byte orders: bit i of littleEndian makes field i little-endian.
	for littleEndian := 1; littleEndian < 1<<numberKinds; littleEndian++ {
		f := kafkaFormat
		for i := range f {
			if littleEndian&(1<<i) != 0 {
				f[i] = -f[i]
			}
		}
		formats = append(formats, f)
	}

	formats = append(formats, format{0, 4, 2, 4}) // This format has no version field.
	for _, n := range []int{1, 2, 4} {
		formats = append(formats, format{n, 4, 2, 4}, format{2, n, 2, 4}, format{2, 4, n, 4}, format{2, 4, 2, n},
			format{2, 4, 4, n}, format{2, 2, 2, n}, format{2, 2, n, 4})
	}

	var all [][]byte
	for _, f := range formats {
		all = append(all,
			f.write(0, []string{"a"}, nil),
			f.write(1, []string{"ab", "c"}, []byte("x")),
			f.write(1, nil, []byte("xyz")))
	}
	return all
}

func (f format) write(version int, topics []string, userData []byte) []byte {
	b := appendNumber(nil, f[versionWidth], version)
	b = appendNumber(b, f[countWidth], len(topics))
	for _, t := range topics {
		b = append(appendNumber(b, f[nameLengthWidth], len(t)), t...)
	}
	if userData == nil {
		return appendNumber(b, f[userDataLengthWidth], -1)
	}
	return append(appendNumber(b, f[userDataLengthWidth], len(userData)), userData...)
}

// appendNumber appends n as an integer of width bytes, in big-endian order. A negative width means
// -width bytes in little-endian order.
func appendNumber(b []byte, width, n int) []byte {
	if width < 0 {
		return append(b, binary.LittleEndian.AppendUint32(nil, uint32(n))[:-width]...)
	}
	return append(b, binary.BigEndian.AppendUint32(nil, uint32(n))[4-width:]...)
}
