package cli

import (
	"bufio"
	"context"
	"os"
	"strings"

	"golang.org/x/term"
)

// Interrupt is the key Ctrl+C. While a Keyboard waits, it sends no signal.
const Interrupt = 3

// Keyboard reads single keys, without Enter.
type Keyboard struct {
	in   *os.File
	keys chan byte
}

// NewKeyboard reads from in until that ends. It need not be a terminal.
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

// Wait returns the next of the wanted keys, or Interrupt. It returns 0 when ctx ends.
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
