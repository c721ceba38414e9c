package main

import (
	"context"
	"fmt"
	"io"
	"math"
	"strings"
	"unicode/utf16"
	"unicode/utf8"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
)

// coordinatorCommand finds the partition of __consumer_offsets that stores the offsets of a group.
// The broker that leads this partition coordinates the group.
type coordinatorCommand struct{ partitions int32 }

func (c *coordinatorCommand) addFlags(f *pflag.FlagSet) {
	f.Int32Var(&c.partitions, "partitions", 50,
		"how many partitions __consumer_offsets has (offsets.topic.num.partitions)")
}

func (c *coordinatorCommand) run(_ context.Context, std cli.Streams, groups []string) error {
	if c.partitions < 1 {
		return fmt.Errorf("--partitions is %d, but must be at least 1", c.partitions)
	}
	for _, group := range groups {
		if group == "" || !utf8.ValidString(group) {
			return fmt.Errorf("%q cannot be a group.id: it must be text, and not empty", group)
		}
	}

	var out strings.Builder
	if len(groups) == 1 {
		explainPartition(&out, groups[0], c.partitions)
	} else {
		for _, group := range groups {
			fmt.Fprintf(&out, "partition %2d  %q\n", offsetsPartition(group, c.partitions), group)
		}
	}
	_, err := io.WriteString(std.Out, out.String())
	return err
}

// explainPartition writes how the partition of a group is calculated.
func explainPartition(out *strings.Builder, group string, partitions int32) {
	hash := javaHash(group)
	partition := offsetsPartition(group, partitions)
	note := ""
	if hash == math.MinInt32 {
		note = "   2147483648 does not fit into 32 bits, so Kafka uses 0"
	}

	fmt.Fprintf(out, "Group %q\n", group)
	fmt.Fprintf(out, "  hash   %12d   for each UTF-16 unit: 31 * hash + unit, in 32 bits\n", hash)
	fmt.Fprintf(out, "  abs    %12d%s\n", kafkaAbs(hash), note)
	fmt.Fprintf(out, "  mod %-2d %12d\n\n", partitions, partition)
	fmt.Fprintf(out, "The group's offsets are in partition %d of __consumer_offsets.\n", partition)
	fmt.Fprintln(out, "The broker that leads this partition is its coordinator.")
}

// offsetsPartition returns the partition of __consumer_offsets that stores a group's offsets, as
// GroupMetadataManager.partitionFor does in Kafka.
func offsetsPartition(group string, partitions int32) int32 {
	return kafkaAbs(javaHash(group)) % partitions
}

// javaHash returns the same hash as Java's String.hashCode. int32 overflows in the same way as
// Java's int.
func javaHash(s string) int32 {
	var hash int32
	for _, unit := range utf16.Encode([]rune(s)) {
		hash = 31*hash + int32(unit)
	}
	return hash
}

// kafkaAbs returns the absolute value of n. Like Kafka's Utils.abs, it returns 0 for math.MinInt32,
// whose absolute value does not fit in an int32.
func kafkaAbs(n int32) int32 { return max(n, -n, 0) }
