package report

import (
	"crypto/rand"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"path/filepath"
	"time"
)

//go:embed follow.js
var followScript string

// Follow lets a page that is open in a browser reload itself when its file is replaced, which is
// known as live reload. A page that was opened from a file cannot fetch anything, but it can load a
// script. So each version of the page has a stamp, and follow.js polls a small script beside the
// page that has the newest stamp. That needs no server.
type Follow struct {
	Stamp int64  // Stamp identifies a version of the page. It is the time in Unix milliseconds.
	Nonce string // Nonce lets the browser run the page's own scripts, and no others.

	page string
}

// NewFollow returns the Follow for the next version of the page in a file.
func NewFollow(page string) *Follow {
	return &Follow{Stamp: time.Now().UnixMilli(), Nonce: rand.Text(), page: page}
}

// StampFile returns the name of the script that holds the newest stamp. The name begins with a dot,
// so that the file does not count as part of a program in the same folder.
func (f *Follow) StampFile() string { return "." + filepath.Base(f.page) + ".js" }

// Script returns the content of follow.js, for embedding in the page.
func (*Follow) Script() template.JS { return template.JS(followScript) }

// Announce writes the stamp file, which makes open pages reload. Call it after saving the page.
func (f *Follow) Announce() error {
	write := func(w io.Writer, stamp int64) error {
		_, err := fmt.Fprintf(w, "newestStampIs(%d);\n", stamp)
		return err
	}
	return Save(filepath.Join(filepath.Dir(f.page), f.StampFile()), write, f.Stamp)
}
