package scenario

import (
	"strings"

	messages "github.com/cucumber/messages/go/v34"
)

// limits bound the time and memory that reading a file can take. A short step can describe billions
// of partitions, so every size is checked before the data is allocated. Sizes are rough estimates
// of memory use, in bytes.
type limits struct {
	file      int // file limits the size of the file as it is written.
	scenarios int // scenarios limits the number of scenarios and rows of outlines.
	expanded  int // expanded limits the size with outlines and backgrounds written out.
	scenario  int // scenario limits the size of the data that one scenario describes.
	checked   int // checked limits the sum over all scenarios of data size times Then steps.

	// sources is true if a scenario may have a Source. The size of a Source is not counted.
	sources bool
}

// MaxFileSize limits the size of a course's feature files and fixtures, in bytes.
const MaxFileSize = 4 << 20

// itemSize is the fixed cost, in bytes, of a step, a table cell, a name or a partition. The length
// of its text is counted separately.
const itemSize = 64

var (
	// courseLimits are generous, and only catch typos, such as a number with too many zeros.
	courseLimits = limits{
		file:      MaxFileSize,
		scenarios: 10_000,
		expanded:  32 << 20,
		scenario:  16 << 20,
		checked:   512 << 20,
		sources:   true,
	}

	// exampleLimits are tight, because a student's file is read outside the sandbox.
	// An example can have about 250 members, or 600 partitions.
	exampleLimits = limits{
		file:      16 << 10,
		scenarios: 200,
		expanded:  256 << 10,
		scenario:  40 << 10,
		checked:   1 << 20,
	}
)

var errTooLarge = misuse("this scenario is too large", "use fewer members, topics, partitions or bytes")

// A quota is the number of bytes that a scenario may still use.
type quota int

// spend deducts count items of the given size from the quota. It returns errTooLarge if they do not
// fit.
func (b *quota) spend(count, size int) error {
	if count > int(*b)/max(1, size) {
		return errTooLarge
	}
	*b -= quota(count * size)
	return nil
}

// expandedSize returns an upper bound on the size of a scenario's name and steps, once their
// placeholders are replaced by the values in a row. No value may contain a "<".
func expandedSize(name string, steps []*messages.Step, row []*messages.TableCell) int {
	longest := 0
	for _, cell := range row {
		longest = max(longest, len(cell.Value))
	}

	texts := []string{name}
	for _, step := range steps {
		texts = append(texts, step.Text)
		if step.DocString != nil {
			texts = append(texts, step.DocString.MediaType, step.DocString.Content)
		}
		if step.DataTable != nil {
			for _, r := range step.DataTable.Rows {
				texts = append(texts, "") // A row takes memory even if it has no cells.
				for _, cell := range r.Cells {
					texts = append(texts, cell.Value)
				}
			}
		}
	}

	size := 0
	for _, text := range texts {
		size += itemSize + len(row) + len(text) + strings.Count(text, "<")*longest
	}
	return size
}
