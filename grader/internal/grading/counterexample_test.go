package grading

import (
	"slices"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// pictured draws an answer that is right but for one partition, which belongs
// to the wrong member.
func pictured(t *testing.T, partitions, wrong int32) []report.Cell {
	t.Helper()
	q := group.Question{Op: group.Assign, Topics: []group.Topic{{Name: "a", Partitions: partitions}},
		Members: []group.Member{{ID: "c2", Topics: []string{"a"}}, {ID: "c1", Topics: []string{"a"}}}}
	got := reference.Leader{}.Answer(q)
	got.Assignment["c1"]["a"] = append(got.Assignment["c1"]["a"], wrong)
	c := NewCounterexample(mistake.NewEvidence([]group.Question{q}, []group.Answer{got}, true)[0])
	if len(c.Strips) != 1 || c.Members[0].ID != "c1" || c.Members[0].Mark != "c1" {
		t.Fatalf("pictured %+v", c)
	}
	return c.Strips[0].Cells
}

// TestPictureShowsWhatDiffers wants the difference to be seen wherever it is:
// in a topic of very many partitions, or at a partition that there is not.
func TestPictureShowsWhatDiffers(t *testing.T) {
	for _, c := range []struct {
		partitions, wrong int32
		cells             int
		real              bool
	}{
		{4, 3, 4, true},
		{4, -1, 5, false},
		{4, 2147483647, 5, false},
		{5000, 4321, 1, true},
	} {
		cells := pictured(t, c.partitions, c.wrong)
		seen := 0
		for _, cell := range cells {
			if cell.Differs() {
				seen++
				if cell.Partition != c.wrong || cell.Exists != c.real || !slices.Contains(cell.Got, "c1") {
					t.Errorf("%+v: drawn as %+v", c, cell)
				}
			}
		}
		if len(cells) != c.cells || seen != 1 {
			t.Errorf("%+v: %d cells, %d differ", c, len(cells), seen)
		}
	}
}

// The expected sentences follow from the bytes, which are those of the exercise.
func TestMarkMisreading(t *testing.T) {
	const example, short = "\x00\x00\x00\x00\x00\x01\x00\x01a\xff\xff\xff\xff", "\x00\x00\x00\x00\x00\x00\x00\x00"
	for _, c := range []struct {
		knobs reference.Knobs
		bytes string
		mark  int
		want  string
	}{
		{reference.Knobs{LittleEndian: reference.CountPart}, example, 2, "the number of topics is 1, but you read 16777216"},
		{reference.Knobs{NameLengthWidth: 4}, example, 6, "the length of a name has 2 bytes, but you read 4"},
		{reference.Knobs{UserDataLengthWidth: 2}, short, 6, "the length of the user data has 4 bytes, but you read 2"},
		{reference.Knobs{SkipsVersion: true}, example, 0, "here is the version, but you read the number of topics"},
		{reference.Knobs{Unsigned: reference.UnsignedError}, example, 0, ""},
		{reference.Knobs{InvalidBytes: reference.InvalidClamped}, short, 0, ""},
	} {
		var b report.Bytes
		markMisreading(&b, c.knobs, []byte(c.bytes))
		if b.Mark != c.mark || b.Wrong != c.want {
			t.Errorf("%+v: byte %d: %s\nwant byte %d: %s", c.knobs, b.Mark, b.Wrong, c.mark, c.want)
		}
	}
}
