package report

import (
	"crypto/rand"
	"fmt"
	"io"
	"path/filepath"
	"time"
)

// Follow implements live reload without a server: a page that is open in a browser reloads itself
// when its file is replaced. A page opened from a local file cannot fetch anything, but it can load
// scripts. So each version of the page carries a timestamp, and the newest timestamp is also written
// to a small script next to the page. follow.js polls that script.
type Follow struct {
	Stamp int64  // Stamp identifies a version of the page. It is the time in Unix milliseconds.
	Nonce string // Nonce lets the browser run the page's own scripts, and no others.

	page string
}

// NewFollow returns a Follow for a new version of a page. page is the path of the HTML file.
func NewFollow(page string) *Follow {
	return &Follow{Stamp: time.Now().UnixMilli(), Nonce: rand.Text(), page: page}
}

// StampFile returns the name of the script that holds the newest stamp. The name begins with a dot,
// so that the file does not count as part of a program in the same folder.
func (f *Follow) StampFile() string { return "." + filepath.Base(f.page) + ".js" }

// Announce writes the stamp file, which makes open pages reload. Call it after saving the page.
func (f *Follow) Announce() error {
	write := func(w io.Writer, stamp int64) error {
		_, err := fmt.Fprintf(w, "newestStampIs(%d);\n", stamp)
		return err
	}
	return Save(filepath.Join(filepath.Dir(f.page), f.StampFile()), write, f.Stamp)
}
