package main

import (
	"math"
	"strings"
	"testing"
)

// hashes has the results of String.hashCode in Java 17, and those of Kafka's
// Utils.abs modulo 50 and 7. For the first two groups they agree with where a
// broker stored the offsets.
var hashes = []struct {
	text      string
	hash      int32
	of50, of7 int32
}{
	{text: "internals-classic-group", hash: -855015091, of50: 41, of7: 0},
	{text: "internals-kip848-group", hash: 1031848627, of50: 27, of7: 5},
	{text: "order-processor", hash: -1129616173, of50: 23, of7: 0},
	{text: "", hash: 0, of50: 0, of7: 0}, // not possible as a group.id
	{text: "a", hash: 97, of50: 47, of7: 6},
	{text: "ab", hash: 3105, of50: 5, of7: 4},
	{text: "polygenelubricants", hash: -2147483648, of50: 0, of7: 0}, // negative even after Math.abs
	{text: "DESIGNING WORKHOUSES", hash: -2147483648, of50: 0, of7: 0},
	{text: "\u00e9", hash: 233, of50: 33, of7: 2},
	{text: "e\u0301", hash: 3900, of50: 0, of7: 1}, // looks like the one before
	{text: "группа", hash: 1749938458, of50: 8, of7: 2},
	{text: "กลุ่ม", hash: -872656307, of50: 7, of7: 5},
	{text: "\uffff", hash: 65535, of50: 35, of7: 1},
	{text: "\U0001f600", hash: 1772899, of50: 49, of7: 2}, // two UTF-16 units
	{text: "grüppe-\U0001f600-\uff5e", hash: 1337261133, of50: 33, of7: 5},
	{text: strings.Repeat("x", 249), hash: -1202799496, of50: 46, of7: 3},
}

func TestOffsetsPartition(t *testing.T) {
	for _, c := range hashes {
		if got := javaHash(c.text); got != c.hash {
			t.Errorf("%q: got hash %d, Java returns %d", c.text, got, c.hash)
		}
		for partitions, want := range map[int32]int32{50: c.of50, 7: c.of7, 1: 0} {
			if got := offsetsPartition(c.text, partitions); got != want {
				t.Errorf("%q: got partition %d of %d, want %d", c.text, got, partitions, want)
			}
		}
	}
}

func TestKafkaAbs(t *testing.T) {
	tests := map[int32]int32{
		0:              0,
		1:              1,
		-1:             1,
		math.MaxInt32:  math.MaxInt32,
		-math.MaxInt32: math.MaxInt32,
		math.MinInt32:  0,
	}
	for n, want := range tests {
		if got := kafkaAbs(n); got != want {
			t.Errorf("%d: got %d, want %d", n, got, want)
		}
	}
}
