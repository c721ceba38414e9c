//go:build nightly

package gradertest

import (
	"context"
	"fmt"
	"os"
	"testing"
	"time"

	"github.com/chromedp/chromedp"
)

// browserTimeout ends a test that waits for something that the page never shows.
const browserTimeout = 3 * time.Minute

// Browser starts the installed Chromium or Chrome, and returns its chromedp context. The browser is
// closed when the test ends.
func Browser(t *testing.T) context.Context {
	t.Helper()
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.DisableGPU)
	if os.Geteuid() == 0 {
		options = append(options, chromedp.NoSandbox) // Chrome refuses to start as root with its sandbox on.
	}

	// Chromium leaves files in each of these folders. It also puts a socket there, for whose path
	// a t.TempDir can be too long.
	dir := OpenTempDir(t, nil)
	options = append(options, chromedp.Env("TMPDIR="+dir, "XDG_CONFIG_HOME="+dir, "XDG_CACHE_HOME="+dir))

	ctx, cancel := context.WithTimeout(t.Context(), browserTimeout)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewExecAllocator(ctx, options...)
	t.Cleanup(cancel)
	ctx, cancel = chromedp.NewContext(ctx)
	t.Cleanup(cancel)

	if err := chromedp.Do(ctx); err != nil {
		t.Fatalf("%v (a Chromium or Chrome must be installed)", err)
	}
	return ctx
}

// Open loads a URL in a window of the given width, in pixels. The test fails if the page logs a
// message to the console while it loads.
func Open(t *testing.T, ctx context.Context, url string, width int64) {
	t.Helper()
	const last = "last message"
	messages := chromedp.Console(ctx)
	Do(t, ctx, chromedp.EmulateViewport(width, 800), chromedp.Navigate(url))

	Evaluate[any](t, ctx, fmt.Sprintf("console.info(%q)", last))
	for m, err := range messages {
		check(t, err)
		if m.Text == last {
			return
		}
		t.Errorf("the console has %s", m)
	}
}

// Do runs actions in the browser, and ends the test if one of them fails.
func Do(t *testing.T, ctx context.Context, steps ...chromedp.Action[chromedp.Void]) {
	t.Helper()
	check(t, chromedp.Do(ctx, steps...))
}

// Evaluate runs JavaScript in the open page, and returns its value.
func Evaluate[T any](t *testing.T, ctx context.Context, script string) T {
	t.Helper()
	v, err := chromedp.Run(ctx, chromedp.Evaluate[T](script))
	if err != nil {
		t.Fatalf("%s: %v", script, err)
	}
	return v
}
