package reference

// RangeLength specifies how n partitions are divided among m members.
type RangeLength int

// The values of RangeLength.
const (
	FirstGetMore     RangeLength = iota // As in Kafka, the first n mod m members get one more partition.
	LastGetMore                         // The last n mod m members get one more partition.
	FirstGetsAll                        // The first member gets the whole remainder, n mod m.
	LastGetsAll                         // The last member gets the whole remainder, n mod m.
	NobodyGets                          // The remaining n mod m partitions get no owner.
	RoundedUp                           // Each member gets n / m rounded up, until the partitions run out.
	RoundedUpPastEnd                    // Each member gets n / m rounded up, even if those do not exist.
	LeftoversDealt                      // The last n mod m partitions go to the first members, one each.
	LeftoversPopped                     // LeftoversPopped is like LeftoversDealt, but deals the last partition first.
	DealtWithinTopic                    // There are no ranges: partition p goes to member p mod m.
	FloorSteps                          // Range i ends at n*(i+1)/m, rounded down.
	RoundSteps                          // Range i ends at n*(i+1)/m, rounded to the nearest integer.
	CeilSteps                           // Range i ends at n*(i+1)/m, rounded up: partition p goes to member p*m/n.
	FirstTakesAll                       // The first member gets all partitions.
	LastTakesAll                        // The last member gets all partitions.
	EachTakesAll                        // Every member gets all partitions.
)

// RangeStart specifies where the range of member i starts, if n partitions are divided among m members.
type RangeStart int

// The values of RangeStart.
const (
	AfterPrevious      RangeStart = iota // In Kafka, a range starts where the previous range ends.
	IndexTimesQuotient                   // Range i starts at i * (n div m).
	IndexTimesLength                     // Range i starts at i times its own length.
)

// RangeEnd specifies whether a range includes its end, which is the first
// partition of the next range.
type RangeEnd int

// The values of RangeEnd.
const (
	HalfOpen     RangeEnd = iota // In Kafka, a range excludes its end.
	Closed                       // A range includes its end, even if there is no such partition.
	ClosedInside                 // A range includes its end if that partition exists.
	ClosedFull                   // ClosedFull is like Closed, but an empty range stays empty.
)

// ranges divides the partitions 0 to n-1 into m ranges. In Kafka each range has n div m partitions,
// and the first n mod m ranges have one extra partition. extra is the index of the first range with
// an extra partition, which is always 0 in Kafka.
func (k *Knobs) ranges(n, m, extra int) [][]int32 {
	out := make([][]int32, m)
	if k.RangeLength == DealtWithinTopic {
		for p := range n {
			out[p%m] = append(out[p%m], int32(p))
		}
		return out
	}

	next := 0
	for i := range out {
		start := next
		length := k.length(n, m, i, extra)
		if k.RangeLength != EachTakesAll {
			next += length
		}

		switch k.RangeStart {
		case IndexTimesQuotient:
			start = n / m * i
		case IndexTimesLength:
			start = length * i
		}

		for p := start; p < k.end(start, length, n); p++ {
			out[i] = append(out[i], int32(p))
		}
	}

	for i := range n % m {
		switch k.RangeLength {
		case LeftoversDealt:
			out[i] = append(out[i], int32(n-n%m+i))
		case LeftoversPopped:
			out[i] = append(out[i], int32(n-1-i))
		}
	}
	return out
}

// length returns how many partitions range i has.
func (k *Knobs) length(n, m, i, extra int) int {
	quotient := n / m
	remainder := n % m
	switch {
	case k.RangeLength == FirstGetMore && (i-extra+m)%m < remainder,
		k.RangeLength == LastGetMore && i >= m-remainder:
		return quotient + 1

	case k.RangeLength == FirstGetsAll && i == 0,
		k.RangeLength == LastGetsAll && i == m-1:
		return quotient + remainder

	case k.RangeLength == EachTakesAll,
		k.RangeLength == FirstTakesAll && i == 0,
		k.RangeLength == LastTakesAll && i == m-1:
		return n

	case k.RangeLength == FirstTakesAll || k.RangeLength == LastTakesAll:
		return 0
	case k.RangeLength == RoundedUp:
		up := (n + m - 1) / m
		return max(0, min(up, n-up*i))
	case k.RangeLength == RoundedUpPastEnd:
		return (n + m - 1) / m

	case k.RangeLength == FloorSteps:
		return n*(i+1)/m - n*i/m
	case k.RangeLength == RoundSteps:
		return (2*n*(i+1)+m)/(2*m) - (2*n*i+m)/(2*m)
	case k.RangeLength == CeilSteps:
		return (n*(i+1)+m-1)/m - (n*i+m-1)/m
	}
	return quotient
}

// end returns the exclusive end of a range: the number of its last partition, plus 1.
func (k *Knobs) end(start, length, n int) int {
	end := start + length
	switch {
	case k.RangeEnd == HalfOpen, k.RangeEnd == ClosedFull && length == 0:
		return end
	case k.RangeEnd == ClosedInside:
		return min(end+1, n)
	}
	return end + 1
}
