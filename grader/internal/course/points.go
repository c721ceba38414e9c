package course

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
)

// Points is an amount of points in hundredths, so that sums are exact. As text and in
// JSON it is a decimal number such as 7.5.
type Points int

// Point is one point.
const Point Points = 100

var decimal = regexp.MustCompile(`^\d{1,6}(\.\d{1,2})?$`)

// parsePoints reads a number such as 7.5. It returns an error if the number is negative,
// huge or has more than two decimals.
func parsePoints(text string) (Points, error) {
	if !decimal.MatchString(text) {
		return 0, fmt.Errorf("%q is not a number of points", text)
	}

	var p Points
	err := p.UnmarshalJSON([]byte(text))
	return p, err
}

// Float returns the number of whole points, with decimals.
func (p Points) Float() float64 { return float64(p) / float64(Point) }

func (p Points) String() string { return strconv.FormatFloat(p.Float(), 'f', -1, 64) }

// MarshalJSON implements json.Marshaler.
func (p Points) MarshalJSON() ([]byte, error) { return []byte(p.String()), nil }

// UnmarshalJSON implements json.Unmarshaler.
func (p *Points) UnmarshalJSON(text []byte) error {
	number, err := strconv.ParseFloat(string(text), 64)
	*p = Points(math.Round(number * float64(Point)))
	return err
}

// share returns share i of n equal shares. The first ones get the hundredths left over.
func (p Points) share(i, n int) Points {
	share := p / Points(n)
	if i < int(p)%n {
		share++
	}
	return share
}
