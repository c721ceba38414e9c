package text

import (
	"bytes"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
	"golang.org/x/text/unicode/norm"
)

// Decode converts a text file to UTF-8 without a byte order mark. A file without such a mark is taken
// to be in Windows-1252, unless it is valid UTF-8.
func Decode(content []byte) []byte {
	unmarked := encoding.Nop
	if !utf8.Valid(content) {
		unmarked = charmap.Windows1252
	}

	// These decoders accept every byte, so there is no error.
	decoded, _, _ := transform.Bytes(unicode.BOMOverride(unmarked.NewDecoder()), content)
	return decoded
}

// IsUTF16 reports whether a file begins with a byte order mark of UTF-16.
func IsUTF16(content []byte) bool {
	return bytes.HasPrefix(content, []byte("\xff\xfe")) || bytes.HasPrefix(content, []byte("\xfe\xff"))
}

// garbled matches what Windows-1252 makes of a word in another script. No Western word has such a run.
var garbled = regexp.MustCompile(`[^\x00-\x7f]{4}`)

// IsMisread reports whether Decode turns a file into nonsense, as it does with Shift-JIS, or with UTF-16
// that has no byte order mark.
func IsMisread(content []byte) bool {
	decoded := Decode(content)
	return bytes.IndexByte(decoded, 0) >= 0 || !IsUTF16(content) && !utf8.Valid(content) && garbled.Match(decoded)
}

// Fold returns the form in which names and ids are compared. It ignores letter case, and whether an
// accent is a character of its own, as it is in the names of files from a Mac.
func Fold(s string) string { return strings.ToLower(norm.NFC.String(s)) }
