package cli

import (
	"fmt"
	"io"
	"net/url"
	"path/filepath"
	"strings"
	"time"

	"github.com/cli/browser"
)

// The browser may outlive this program, so it must not inherit this program's output streams.
func init() { browser.Stdout, browser.Stderr = nil, nil }

// ShowPage prints the address of a page. If w is a terminal, it also opens the page in a browser.
func ShowPage(w io.Writer, address string) error {
	words := "Open this address in a browser:"
	if isTerminal(w) && openBrowser(address) {
		words = "Your browser opens this address:"
	}
	_, err := fmt.Fprintf(w, "%s\n  %s\n", words, address)
	return err
}

// openBrowser opens an address in a browser, and reports whether that worked. On Linux, OpenURL may
// block until the browser exits, so a call that has not failed after timeToFail counts as a success.
func openBrowser(address string) bool {
	const timeToFail = time.Second

	result := make(chan error, 1)
	go func() { result <- browser.OpenURL(address) }()

	select {
	case err := <-result:
		return err == nil
	case <-time.After(timeToFail):
		return true
	}
}

// FileAddress returns the file URL of a path.
func FileAddress(path string) string {
	if absolute, err := filepath.Abs(path); err == nil {
		path = absolute
	}
	address := url.URL{Scheme: "file", Path: "/" + strings.TrimPrefix(filepath.ToSlash(path), "/")}
	return address.String()
}
