package cli

import (
	"strings"
	"testing"
)

func TestErrorsAreWrappedButCommandsAreNot(t *testing.T) {
	full := strings.Repeat("word ", 15) + "word"
	command := "\n  make " + full

	if got, want := wrapError(full+" more"+command), full+"\nmore"+command; got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}
