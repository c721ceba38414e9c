package reference

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"unicode/utf16"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"muster/grader/internal/kafka/group"
)

// SortKey specifies the key by which member ids are sorted. Numeric keys are compared by value.
type SortKey int

// The values of SortKey.
const (
	WholeID    SortKey = iota // Kafka compares the whole id, unchanged.
	LowerCase                 // The key is the id in lower case, so _ sorts before the letters.
	UpperCase                 // The key is the id in upper case, so _ sorts after the letters.
	Dictionary                // Ids are compared by Unicode collation, as in a dictionary.
	LastDigits                // The key is the number at the end of the id.
	AllDigits                 // Every run of digits is compared as a number (natural sort order).
	Length                    // The key is the length of the id.
)

// SortMembers returns the members in Kafka's order.
func SortMembers(members []group.Member) []group.Member { return new(Knobs).sortMembers(members) }

// sortMembers returns the members in the order in which they get partitions.
// In Kafka, static members come first, sorted by group.instance.id, then the
// others, sorted by member id.
func (k *Knobs) sortMembers(members []group.Member) []group.Member {
	sorted := slices.Clone(members)
	if !k.ArrivalOrder {
		slices.SortStableFunc(sorted, k.compareMembers)
	}
	if k.DescendingOrder {
		slices.Reverse(sorted)
	}
	return sorted
}

func (k *Knobs) compareMembers(a, b group.Member) int {
	switch {
	case a.InstanceID != nil && b.InstanceID != nil:
		return compareUTF16(*a.InstanceID, *b.InstanceID)
	case a.InstanceID != nil:
		return -1
	case b.InstanceID != nil:
		return 1
	case k.SortKey == WholeID:
		return compareUTF16(a.ID, b.ID)
	}

	byKey := strings.Compare(k.keyOf(a.ID), k.keyOf(b.ID))
	if k.TiesByArrival {
		return byKey
	}
	return cmp.Or(byKey, compareUTF16(a.ID, b.ID))
}

// compareUTF16 compares strings as Java's String.compareTo does, by UTF-16
// code units. Go compares bytes, which differs only for characters beyond
// U+FFFF.
func compareUTF16(a, b string) int {
	wide := func(r rune) bool { return r > 0xffff }
	if !strings.ContainsFunc(a, wide) && !strings.ContainsFunc(b, wide) {
		return strings.Compare(a, b)
	}
	return slices.Compare(utf16.Encode([]rune(a)), utf16.Encode([]rune(b)))
}

var digits = regexp.MustCompile(`[0-9]+`)

// keyOf returns the key that k.SortKey selects for an id, encoded so that keys can be compared as
// plain strings.
func (k *Knobs) keyOf(id string) string {
	switch k.SortKey {
	case LowerCase:
		return strings.ToLower(id)
	case UpperCase:
		return strings.ToUpper(id)
	case Dictionary:
		return dictionaryKey(id)
	case AllDigits:
		return digits.ReplaceAllStringFunc(id, withZeros)
	case Length:
		return withZeros(strconv.Itoa(len(id)))
	case LastDigits:
		return withZeros(id[len(strings.TrimRight(id, "0123456789")):])
	}
	return id
}

// withZeros pads a number with leading zeros, so that it can be compared as text.
func withZeros(number string) string {
	const width = 40
	return strings.Repeat("0", max(0, width-len(number))) + number
}

// collators holds collators for reuse: they are slow to create, and not safe
// for concurrent use.
var collators = sync.Pool{New: func() any { return collate.New(language.Und) }}

// dictionaryKey returns the sort key of s under Unicode's default collation. JavaScript's
// localeCompare and Java's Collator sort strings in this way.
func dictionaryKey(s string) string {
	c := collators.Get().(*collate.Collator)
	defer collators.Put(c)
	return string(c.KeyFromString(new(collate.Buffer), s))
}
