//go:build unix

package cli

import (
	"os"
	"strings"
	"testing"
)

func TestAddressForWindows(t *testing.T) {
	const wslpath = `#!/bin/sh
[ "$1" = -m ] || exit 1
case $2 in
/mnt/c/*) echo "C:${2#/mnt/c}" ;;
/home/*) echo "//wsl.localhost/Ubuntu$2" ;;
*) exit 1 ;;
esac
`
	bin := t.TempDir()
	if err := os.WriteFile(bin+"/wslpath", []byte(wslpath), 0o755); err != nil {
		t.Fatal(err)
	}
	t.Setenv("PATH", bin)

	for _, c := range []struct{ distribution, address, inWindows string }{
		{"Ubuntu", "file:///home/ann/report.html", "file://wsl.localhost/Ubuntu/home/ann/report.html"},
		{"Ubuntu", "file:///mnt/c/Ann%20Lee/C%23/report.html", "file:///C:/Ann%20Lee/C%23/report.html"},
		{"Ubuntu", "file:///unknown/report.html", ""},
		{"Ubuntu", "http://127.0.0.1:8080/home/", ""},
		{"", "file:///home/ann/report.html", ""},
	} {
		t.Setenv("WSL_DISTRO_NAME", c.distribution)
		want := "Open this address in a browser:\n  " + c.address + "\n"
		if c.inWindows != "" {
			want += "For a browser in Windows, the address is:\n  " + c.inWindows + "\n"
		}

		var got strings.Builder
		if err := ShowPage(&got, c.address); err != nil || got.String() != want {
			t.Errorf("got %v and\n%swant\n%s", err, &got, want)
		}
	}
}
