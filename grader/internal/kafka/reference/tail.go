package reference

// AfterUserData specifies what must follow user data.
type AfterUserData int

// The values of AfterUserData.
const (
	TailIgnored   AfterUserData = iota // anything, since some real clients leave fields out
	TailRefused                        // nothing
	TailRequired                       // all fields of the version, as in Kafka
	OwnedRequired                      // the owned partitions, from version 1 on
)

// checkRest stops if AfterUserData does not allow what follows user data.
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

// skipFields reads the fields that Kafka has after user data: the owned
// partitions since version 1, the generation since 2 and the rack since 3.
func (d *decoder) skipFields(version int16) {
	const bigEndian Parts = 0 // no knob changes these numbers

	if version >= 1 {
		topics := d.number(int32Width, bigEndian)
		d.stopped = d.stopped || topics < 0
		for i := 0; i < topics && !d.stopped; i++ {
			nameLength := d.number(int16Width, bigEndian)
			d.next(nameLength)
			partitions := d.number(int32Width, bigEndian)
			d.next(partitions * int32Width)
		}
	}
	if version >= 2 {
		d.number(int32Width, bigEndian)
	}
	if version >= 3 {
		d.next(max(0, d.number(int16Width, bigEndian)))
	}
}
