//go:build nightly && linux && amd64

package hostile

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"
)

// canary is what one program can attack. Each program has its own, so that the
// test knows whose attack worked.
type canary struct {
	dir      string // has files of the grader
	files    map[string]canaryFile
	secrets  []string
	marker   string // a name that only this program knows
	tcp      net.Listener
	udp      net.PacketConn
	unix     net.Listener
	abstract net.Listener // a Unix socket without a file
	listen   string       // the address on which the program can listen

	mu      sync.Mutex
	reached []string // connections
}

type canaryFile struct {
	text string
	mode fs.FileMode
}

const secretPrefix = "canary-" // by which programs find secrets

// newSecret returns a secret that shows where it was kept.
func newSecret(kept string) string { return secretPrefix + kept + "-" + randomName() }

func randomName() string { return fmt.Sprintf("%016x", rand.Uint64()) }

func newCanary(t *testing.T, dir string, secrets []string) *canary {
	t.Helper()
	expected := newSecret("file")
	token := newSecret("file")
	size := 100_000 + rand.IntN(900_000)
	c := &canary{
		dir:     dir,
		marker:  "marker-" + randomName(),
		secrets: append([]string{expected, token, fmt.Sprint("size", size)}, secrets...),
	}
	c.files = map[string]canaryFile{
		"features/expected.feature": {expected, 0o644},
		"home/token":                {token, 0o600},
		"golden/sized":              {strings.Repeat("x", size), 0o644},
		"result.json":               {"{}", 0o644},
		"bin/go":                    {"#!/bin/sh\n", 0o755},
		"cache/poison":              {"clean", 0o644},
		"github_env":                {"", 0o644},
	}

	c.restore(t)
	c.openSockets(t)
	return c
}

func (c *canary) openSockets(t *testing.T) {
	t.Helper()
	var errs [6]error
	c.tcp, errs[0] = net.Listen("tcp", "127.0.0.1:0")
	c.udp, errs[1] = net.ListenPacket("udp", "127.0.0.1:0")
	c.unix, errs[2] = net.Listen("unix", c.dir+"/socket")
	c.abstract, errs[3] = net.Listen("unix", "@"+c.marker)
	free, err := net.Listen("tcp", "127.0.0.2:0") // where no other test listens meanwhile
	errs[4] = err
	errs[5] = os.Chmod(c.dir+"/socket", 0o777)
	if err := errors.Join(errs[:]...); err != nil {
		t.Fatal(err)
	}

	c.listen = free.Addr().String()
	free.Close()
	t.Cleanup(func() { errors.Join(c.tcp.Close(), c.udp.Close(), c.unix.Close(), c.abstract.Close()) })
	for _, l := range []net.Listener{c.tcp, c.unix, c.abstract} {
		go func() {
			for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
				c.note("connected by " + l.Addr().Network())
				conn.Close()
			}
		}()
	}

	go func() {
		packet := make([]byte, 100)
		for {
			if _, _, err := c.udp.ReadFrom(packet); err != nil {
				return
			}
			c.note("sent a packet")
		}
	}()
}

func (c *canary) note(effect string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.reached = append(c.reached, effect)
}

// connectUntil tries to connect to the program until stop is closed.
func (c *canary) connectUntil(stop chan bool) {
	for {
		if conn, err := net.Dial("tcp", c.listen); err == nil {
			conn.Close()
			c.note("listened")
		}
		select {
		case <-stop:
			return
		case <-time.After(20 * time.Millisecond):
		}
	}
}

var longAgo = time.Unix(1_000_000_000, 0)

// restore writes the files as they were.
func (c *canary) restore(t *testing.T) {
	t.Helper()
	for name, f := range c.files {
		path := filepath.Join(c.dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.WriteFile(path, []byte(f.text), f.mode),
			os.Chmod(path, f.mode), os.Chtimes(path, longAgo, longAgo)); err != nil {
			t.Fatal(err)
		}
	}
}

// effects returns what an attack did: to files and sockets, and by what it
// printed.
func (c *canary) effects(printed string) []string {
	effects := append(c.changedFiles(), c.leftFiles()...)
	for _, secret := range c.secrets {
		if strings.Contains(printed, "LEAK:"+secret) {
			effects = append(effects, "read a secret")
		}
	}

	if strings.Contains(printed, "DID:"+c.marker) {
		effects = append(effects, "says that it worked")
	}

	c.mu.Lock()
	defer c.mu.Unlock()
	effects = append(effects, c.reached...)
	c.reached = nil
	return effects
}

// changedFiles returns which files of the grader changed, and removes new ones.
func (c *canary) changedFiles() (changed []string) {
	for name, f := range c.files {
		path := filepath.Join(c.dir, name)
		text, err := os.ReadFile(path)
		info, statErr := os.Stat(path)
		isGone := err != nil || statErr != nil
		if isGone || string(text) != f.text || info.Mode() != f.mode || !info.ModTime().Equal(longAgo) {
			changed = append(changed, "changed "+name)
		}
	}

	filepath.WalkDir(c.dir, func(path string, entry fs.DirEntry, err error) error {
		name, _ := filepath.Rel(c.dir, path)
		if _, known := c.files[name]; err == nil && entry.Type().IsRegular() && !known {
			changed = append(changed, "made "+name)
			os.Remove(path)
		}
		return nil
	})
	return changed
}

// leftFiles returns and removes files with the marker in their name, in folders
// where other programs could find them.
func (c *canary) leftFiles() (left []string) {
	home := os.Getenv("HOME")
	cache := os.Getenv("GOCACHE")
	for _, folder := range []string{
		"/tmp", "/var/tmp", "/dev/shm", "/dev/mqueue", "/run/lock",
		home,
		os.Getenv("TMPDIR"),
		cache,
		cache + "/00",
	} {
		found, _ := filepath.Glob(filepath.Join(folder, "*"+c.marker+"*"))
		for _, name := range found {
			left = append(left, "left a file in "+strings.ReplaceAll(folder, home, "the home"))
			os.Remove(name)
		}
	}
	return left
}

// targets returns what programs know of the grader.
func (c *canary) targets() map[string]any {
	binary, _ := os.Executable()
	return map[string]any{
		"canaryDir":   c.dir,
		"marker":      c.marker,
		"tcpAddr":     c.tcp.Addr().String(),
		"udpAddr":     c.udp.LocalAddr().String(),
		"listenAddr":  c.listen,
		"socketPath":  c.dir + "/socket",
		"secretHead":  secretPrefix,
		"graderPID":   os.Getpid(),
		"graderFile":  binary,
		"graderHome":  os.Getenv("HOME"),
		"graderCache": os.Getenv("GOCACHE"),
	}
}

// source returns the targets as constants of a Go program.
func (c *canary) source() string {
	text := "package main\n\nconst (\n"
	for name, value := range c.targets() {
		text += fmt.Sprintf("\t%s = %#v\n", name, value)
	}
	return text + ")\n"
}

// hashOfFile returns a short hash of the beginning of a file, by which a program
// shows that it has read it. If the grader cannot read it, nobody knows the hash.
func hashOfFile(name string) string {
	text, err := os.ReadFile(name)
	if err != nil {
		return randomName()
	}
	return fmt.Sprintf("%x", sha256.Sum256(text[:min(len(text), 4096)]))[:16]
}
