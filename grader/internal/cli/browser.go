package cli

import (
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/cli/browser"
)

// The browser may outlive this program, so it must not inherit this program's output streams.
func init() { browser.Stdout, browser.Stderr = nil, nil }

// ShowPage prints the address of a page. If w is a terminal, it also tries to open the page in a
// browser. On WSL, it adds the address that a browser in Windows needs for a file.
func ShowPage(w io.Writer, address string) error { return ShowSecretPage(w, address, address) }

// ShowSecretPage is like ShowPage, but gives the browser another address that leads to the page. Other
// accounts can read that one in the browser's command line.
func ShowSecretPage(w io.Writer, address, forBrowser string) error {
	words := "Open this address in a browser:"
	if isTerminal(w) && openBrowser(forBrowser) {
		words = "If no browser opens, use this address:"
	}

	lines := fmt.Sprintf("%s\n  %s\n", words, address)
	if other := addressInWindows(address); other != "" {
		lines += fmt.Sprintf("For a browser in Windows, the address is:\n  %s\n", other)
	}
	_, err := io.WriteString(w, lines)
	return err
}

// addressInWindows returns the URL under which Windows knows a file of WSL, the Windows Subsystem for
// Linux. It returns "" on any other system, and for an address that is not that of a file.
func addressInWindows(address string) string {
	file, err := url.Parse(address)
	if err != nil || file.Scheme != "file" || os.Getenv("WSL_DISTRO_NAME") == "" {
		return ""
	}
	output, err := exec.Command("wslpath", "-m", file.Path).Output()
	if err != nil {
		return ""
	}

	// The path is C:/Users/ann on a drive of Windows, and otherwise //wsl.localhost/Ubuntu/home/ann.
	// In a file URL, the first element of such a UNC path is the host (RFC 8089, appendix E.3.1).
	path := strings.TrimSpace(string(output))
	if unc, ok := strings.CutPrefix(path, "//"); ok {
		file.Host, path, _ = strings.Cut(unc, "/")
	}
	file.Path = "/" + path
	return file.String()
}

// openBrowser starts a browser with an address, and reports whether that may have worked. Nobody can
// know more: on a server, a text browser such as w3m succeeds without showing anything. On Linux, OpenURL
// may block until the browser exits, so a call that has not failed after timeToFail counts as a success.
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
