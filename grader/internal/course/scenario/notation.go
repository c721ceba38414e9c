package scenario

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/cucumber/godog"
)

// quotedNames matches one or more names: "a", "b".
const quotedNames = `("[^"]*"(?:, "[^"]*")*)`

func splitNames(list string) []string {
	return strings.Split(list[1:len(list)-1], `", "`)
}

// numberedNames returns the names from first to last, such as "m-08" to
// "m-11". It returns an error if the names do not match the count.
func numberedNames(count, first, last string) ([]string, error) {
	prefix := strings.TrimRight(first, "0123456789")
	digits := len(first) - len(prefix)
	from, err1 := strconv.Atoi(first[len(prefix):])
	to, err2 := strconv.Atoi(strings.TrimPrefix(last, prefix))
	n, err3 := strconv.Atoi(count)
	if err1 != nil || err2 != nil || err3 != nil || to-from+1 != n || n > maxLength {
		return nil, misuse(fmt.Sprintf("%q to %q are not %s names", first, last, count),
			"number the names without gaps, such as 3 names from m-08 to m-10")
	}
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf("%s%0*d", prefix, digits, from+i)
	}
	return names, nil
}

// forEach calls add for each element until there is an error. If err is one already,
// it calls nothing.
func forEach[T any](all []T, err error, add func(T) error) error {
	for i := 0; i < len(all) && err == nil; i++ {
		err = add(all[i])
	}
	return err
}

// cells returns the text of the cells of each row.
func cells(table *godog.Table) [][]string {
	rows := make([][]string, len(table.Rows))
	for i, r := range table.Rows {
		for _, c := range r.Cells {
			rows[i] = append(rows[i], c.Value)
		}
	}
	return rows
}

// tableRows returns the rows below the header of a table. It returns an error
// if the header is another one, or if there are no rows.
func tableRows(table *godog.Table, header ...string) ([][]string, error) {
	rows := cells(table)
	if len(rows) < 2 || !slices.Equal(rows[0], header) {
		return nil, misuse("the table has other columns, or no rows", "write a row below these columns: | "+strings.Join(header, " | ")+" |")
	}
	return rows[1:], nil
}

// maxLength limits the lists of partitions and bytes that a short text stands for.
const maxLength = 1 << 17

// readPartitions reads partitions such as "0-4 7".
func readPartitions(text string) ([]int32, error) {
	var partitions []int32
	for _, part := range strings.Fields(text) {
		low, high, isRange := strings.Cut(part, "-")
		if !isRange {
			high = low
		}
		first, err1 := strconv.ParseUint(low, 10, 31)
		last, err2 := strconv.ParseUint(high, 10, 31)
		if err1 != nil || err2 != nil {
			return nil, misuse(fmt.Sprintf("%q is not a list of partitions", text), "write them like this: 0-4 7")
		}
		if last < first || uint64(len(partitions))+last-first >= maxLength {
			return nil, misuse(fmt.Sprintf("%q is not a range of partitions", part), "write the lower number first: 0-4")
		}
		for p := first; p <= last; p++ {
			partitions = append(partitions, int32(p))
		}
	}
	return partitions, nil
}

// readHex reads bytes: pairs of hex digits, with one space between them. Two
// spaces start a comment, and "78 *249" is the byte 78 repeated 249 times. The
// Line of an error counts from the first line of the text, which is 1.
func readHex(text string) ([]byte, error) {
	data := []byte{}
	for n, line := range strings.Split(text, "\n") {
		pairs, _, _ := strings.Cut(strings.TrimSpace(line), "  ")
		for _, pair := range strings.Fields(pairs) {
			if times, ok := strings.CutPrefix(pair, "*"); ok {
				count, err := strconv.Atoi(times)
				if err != nil || count < 1 || len(data) == 0 || count > maxLength-len(data) {
					return nil, Fault{Line: n + 1, Problem: fmt.Sprintf("%q does not repeat a byte", pair), Advice: "write a byte and a count: 78 *249"}
				}
				data = append(data, bytes.Repeat(data[len(data)-1:], count-1)...)
				continue
			}
			b, err := hex.DecodeString(pair)
			if err != nil || len(b) != 1 {
				return nil, Fault{Line: n + 1, Problem: fmt.Sprintf("%q is not a byte", pair), Advice: "write two hex digits for each byte, and two spaces before a comment"}
			}
			data = append(data, b[0])
		}
	}
	return data, nil
}
