package reference

// AfterUserData specifies which bytes the decoder accepts after the user data.
type AfterUserData int

// The values of AfterUserData.
const (
	// TailIgnored accepts anything. This is correct in the exercise, since some real clients leave
	// out the later fields.
	TailIgnored AfterUserData = iota

	// TailRefused accepts no bytes after the user data.
	TailRefused

	// TailRequired requires all fields of the subscription's version, as Kafka does.
	TailRequired

	// OwnedRequired requires the owned partitions, from version 1 on.
	OwnedRequired
)

// checkRest stops the decoder if AfterUserData does not allow the bytes that follow the user data.
func (d *decoder) checkRest(version int16) {
	switch d.AfterUserData {
	case TailRefused:
		d.stopped = d.stopped || d.offset < len(d.bytes)
	case OwnedRequired:
		d.skipFields(min(version, 1))
	case TailRequired:
		d.skipFields(version)
	}
}

// skipFields reads past the fields that follow the user data: the owned partitions (since version
// 1), the generation (since version 2) and the rack (since version 3).
func (d *decoder) skipFields(version int16) {
	if version >= 1 {
		topics := d.number(int32Width)
		d.stopped = d.stopped || topics < 0
		for i := 0; i < topics && !d.stopped; i++ {
			nameLength := d.number(int16Width)
			d.next(nameLength)
			partitions := d.number(int32Width)
			d.next(partitions * int32Width)
		}
	}
	if version >= 2 {
		d.number(int32Width)
	}
	if version >= 3 {
		d.next(max(0, d.number(int16Width)))
	}
}
