package cli

import (
	"bufio"
	"context"
	"os"
	"strings"

	"golang.org/x/term"
)

// Interrupt is the byte that Ctrl+C produces. While Keyboard.Wait has the terminal in raw mode,
// Ctrl+C arrives as this byte instead of as a signal.
const Interrupt = 3

// Keyboard reads single key presses, without waiting for Enter.
type Keyboard struct {
	in   *os.File
	keys chan byte
}

// NewKeyboard returns a Keyboard that reads from in until the end of the file. The file need not be
// a terminal.
func NewKeyboard(in *os.File) *Keyboard {
	k := &Keyboard{in: in, keys: make(chan byte)}
	go func() {
		reader := bufio.NewReader(in)
		for key, err := reader.ReadByte(); err == nil; key, err = reader.ReadByte() {
			k.keys <- key
		}
	}()
	return k
}

// Wait blocks until the user presses one of the keys in wanted, or Ctrl+C, and returns that key or
// Interrupt. It returns 0 when ctx ends.
func (k *Keyboard) Wait(ctx context.Context, wanted string) byte {
	if before, err := term.MakeRaw(int(k.in.Fd())); err == nil {
		defer func() { _ = term.Restore(int(k.in.Fd()), before) }()
	}

	for {
		select {
		case <-ctx.Done():
			return 0
		case key := <-k.keys:
			if key == Interrupt || strings.IndexByte(wanted, key) >= 0 {
				return key
			}
		}
	}
}
