package main

import (
	"bufio"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// On a terminal the lab opens a browser. Other accounts can read that browser's command line, so the address
// in it works only once.
//
// The test is not parallel, because Linux refuses to run a script that a forked child still has open for writing.
func TestPageOpensABrowser(t *testing.T) {
	dir := gradertest.OpenTempDir(t, nil)
	browser := filepath.Join(dir, "xdg-open")
	if err := os.WriteFile(browser, []byte("#!/bin/sh\necho \"$1\" > \"$0.address\"\n"), 0o755); err != nil {
		t.Fatal(err)
	}

	screen, terminal := gradertest.OpenTerminal(t)
	lab := exec.CommandContext(t.Context(), os.Args[0], "page")
	lab.Env = append(os.Environ(), "PATH="+dir, "TMPDIR="+dir)
	lab.Stdout = terminal
	if err := lab.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { lab.Wait() })
	terminal.Close()

	lines := bufio.NewScanner(screen)
	if lines.Scan(); lines.Text() != "If no browser opens, use this address:" {
		t.Fatalf("the lab says %q", lines.Text())
	}

	var opened []byte
	if err := eventually(func() bool {
		opened, _ = os.ReadFile(browser + ".address")
		return len(opened) > 0
	}); err != nil {
		t.Fatal("no browser was opened")
	}
	address := strings.TrimSpace(string(opened))
	if status, body := get(t, address); status != http.StatusOK || !strings.Contains(body, "lab.js") {
		t.Errorf("the browser gets the status %d:\n%s", status, body)
	}
	if status, _ := get(t, address); status != http.StatusForbidden {
		t.Errorf("a second visitor gets the status %d", status)
	}
}
