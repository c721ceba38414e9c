package scenario

import (
	"bytes"
	"cmp"
	"encoding/hex"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/cucumber/godog"
)

// quotedNames matches one or more names: "a", "b".
const quotedNames = `("[^"]*"(?:, "[^"]*")*)`

// quotedBytes matches the text for readHex: "0a 14". The group's name tells it from a quoted name.
const quotedBytes = `"(?P<bytes>[^"]*)"`

func splitNames(list string) []string {
	return strings.Split(list[1:len(list)-1], `", "`)
}

// numberedNames returns the names from first to last, such as "m-08" to "m-11". It returns an error
// if there are not exactly count names, or if they do not fit in the remaining quota, room.
func numberedNames(count, first, last string, room quota) ([]string, error) {
	prefix := strings.TrimRight(first, "0123456789")
	digits := len(first) - len(prefix)

	from, err1 := strconv.Atoi(first[len(prefix):])
	to, err2 := strconv.Atoi(strings.TrimPrefix(last, prefix))
	n, err3 := strconv.Atoi(count)
	if cmp.Or(err1, err2, err3) != nil || to < from || to-from != n-1 {
		return nil, misuse(fmt.Sprintf("%q to %q are not %s names", first, last, count),
			"number the names without gaps, such as 3 names from m-08 to m-10")
	}
	if err := room.spend(n, itemSize+len(first)); err != nil {
		return nil, err
	}

	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf("%s%0*d", prefix, digits, from+i)
	}
	return names, nil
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

// tableRows returns the rows below the header of a table. It returns an error if the table's first
// row differs from header, or if no rows follow.
func tableRows(table *godog.Table, header ...string) ([][]string, error) {
	rows := cells(table)
	if len(rows) < 2 || !slices.Equal(rows[0], header) {
		advice := "write a row below these columns: | " + strings.Join(header, " | ") + " |"
		return nil, misuse("the table has other columns, or no rows", advice)
	}
	return rows[1:], nil
}

// readPartitions reads partitions such as "0-4 7" or "0, 1".
func readPartitions(text string, room *quota) ([]int32, error) {
	var partitions []int32
	for part := range strings.FieldsSeq(strings.ReplaceAll(text, ",", " ")) {
		low, high, isRange := strings.Cut(part, "-")
		if !isRange {
			high = low
		}
		first, err1 := strconv.ParseUint(low, 10, 31)
		last, err2 := strconv.ParseUint(high, 10, 31)
		if err1 != nil || err2 != nil {
			return nil, misuse(fmt.Sprintf("%q is not a list of partitions", text), "write them like this: 0-4 7")
		}
		if last < first {
			problem := fmt.Sprintf("%q is not a range of partitions", part)
			return nil, misuse(problem, "write the lower number first: 0-4")
		}
		if err := room.spend(int(last-first+1), itemSize); err != nil {
			return nil, err
		}

		for p := first; p <= last; p++ {
			partitions = append(partitions, int32(p))
		}
	}
	return partitions, nil
}

// readPartitionsCell is like readPartitions, for a cell of a table. Text without a number, such as a
// dash or "none", probably stands for no partitions.
func readPartitionsCell(cell string, room *quota) ([]int32, error) {
	partitions, err := readPartitions(cell, room)
	if err != nil && !strings.ContainsFunc(cell, unicode.IsDigit) {
		return nil, misuse(fmt.Sprintf("%q is not a list of partitions", cell),
			"for no partitions, leave the cell empty; write others like this: 0-4 7")
	}
	return partitions, err
}

// readTopics reads a cell such as "orders, payments", which may be empty. It returns an error for other
// ways to write a list, whose punctuation would become a part of a name.
func readTopics(cell string) ([]string, error) {
	const advice = "write the cell like | a, b |, without quotes, or leave it empty for no topics;\n" +
		"to keep such a name, replace the table by a step for each member (no name can have a \"):\n" +
		`Given member "c1" subscribes to "a b"`

	if cell == "" {
		return nil, nil
	}

	names := strings.Split(cell, ", ")
	for _, name := range names {
		if strings.ContainsFunc(name, isListPunctuation) {
			return nil, misuse("a topic's name has a comma, a space or a quotation mark: | "+cell+" |", advice)
		}
	}
	return names, nil
}

func isListPunctuation(r rune) bool {
	return r == ',' || unicode.In(r, unicode.White_Space, unicode.Quotation_Mark)
}

// dumpAdvice is for the output of hexdump, od or xxd, whose first column would be read as bytes.
const dumpAdvice = "leave out all positions of a hex dump"

// readHex reads bytes: pairs of hex digits, with one space or none between them. Two spaces start a
// comment, and "78 *249" is the byte 78 repeated 249 times. In a returned Diagnostic, Line is
// relative to text, whose first line is 1.
func readHex(text string, room *quota) ([]byte, error) {
	data := []byte{}
	for i, line := range strings.Split(text, "\n") {
		words, comment, _ := strings.Cut(strings.TrimSpace(line), "  ")
		for word := range strings.FieldsSeq(words) {
			b, count, diagnostic := readHexWord(word, data)
			if diagnostic != nil {
				diagnostic.Line = i + 1
				return nil, *diagnostic
			}
			if err := room.spend(count, len(b)); err != nil {
				return nil, err
			}
			data = append(data, bytes.Repeat(b, count)...)
		}

		if start, _, _ := strings.Cut(strings.TrimSpace(comment), "  "); looksLikeBytes(start, data) {
			return nil, Diagnostic{
				Line:    i + 1,
				Problem: fmt.Sprintf("two spaces begin a comment, but %q looks like bytes", start),
				Advice: "put only one space between bytes, and " + dumpAdvice + ";\n" +
					`if it is a comment, add a word in front of it, as in "value 10"`,
			}
		}
	}
	return data, nil
}

// looksLikeBytes reports whether a comment is a single word of bytes, or begins with two. So "18 bytes"
// is an ordinary comment. before holds the bytes read so far.
func looksLikeBytes(comment string, before []byte) bool {
	words := strings.Fields(comment)
	for _, word := range words[:min(2, len(words))] {
		if _, _, diagnostic := readHexWord(word, before); diagnostic != nil {
			return false
		}
	}
	return len(words) > 0
}

// readHexWord parses a word such as "78", "0078" or "*249", and returns its bytes and how many times
// to append them. before holds the bytes read so far; "*249" repeats the last of them.
func readHexWord(word string, before []byte) (b []byte, count int, diagnostic *Diagnostic) {
	if times, ok := strings.CutPrefix(word, "*"); ok {
		total, err := strconv.Atoi(times)
		if err != nil || total < 1 || len(before) == 0 {
			return nil, 0, &Diagnostic{
				Problem: fmt.Sprintf("%q does not repeat a byte", word),
				Advice:  "write a byte and a count: 78 *249",
			}
		}
		return before[len(before)-1:], total - 1, nil
	}

	b, err := hex.DecodeString(word)
	if err != nil {
		return nil, 0, &Diagnostic{
			Problem: fmt.Sprintf("%q cannot be read as bytes", word),
			Advice:  "write two hex digits for each byte, and two spaces before a comment;\n" + dumpAdvice,
		}
	}
	return b, 1, nil
}
