package filelist

import (
	"os"
	"path/filepath"
	"testing"
)

// The checksums come from sha256sum: of "a\n" for a handout, and of "2\na\n" for results of format 4.
func TestStoredForms(t *testing.T) {
	const stored = "87428fc522803d31065e7bce3cf03fe4 my notes/a.txt\r\n" +
		"a4b19ad992d543eaa833aa67bc819a540ec229387d9d70eb6bda36388ab61ad9 class.csv\n" +
		"0123 ../outside\n"

	file := filepath.Join(t.TempDir(), "list")
	if err := os.WriteFile(file, []byte(stored), 0o600); err != nil {
		t.Fatal(err)
	}
	l, err := Read(file)
	if err != nil || len(l) != 2 {
		t.Fatalf("got %v, %v", l, err)
	}
	for _, name := range []string{"my notes/a.txt", "class.csv"} {
		if !l.Has(name, []byte("a\n")) || l.Has(name, []byte("b\n")) || l.Has("other", []byte("a\n")) {
			t.Errorf("the list does not tell %s from other files", name)
		}
	}

	written := List{}
	written.Set("a.txt", []byte("a\r\n"))
	if got := string(written.Bytes()); got != "87428fc522803d31065e7bce3cf03fe4 a.txt\n" {
		t.Errorf("the list is written as %q", got)
	}
}
