//go:build nightly

package e2e

import (
	"context"
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
)

// An instructor reads the programs of two groups, pastes the rows of one, and grades again. Each program is in a
// folder with an awkward name. The decoder of @cem has a small mistake too, which comes first.
func TestBrowserDecidesForAGroup(t *testing.T) {
	const reason = `+1, for "<=";=2`
	var (
		oneTooMany   = gradertest.Edit{Old: "p < start+count", New: "p <= start+count"}
		takesNothing = gradertest.After(gradertest.DecodeBegins, "if len(metadata) == 0 { return Subscription{}, nil }")
	)

	class, results := t.TempDir(), t.TempDir()
	for name, edits := range map[string][]gradertest.Edit{
		"Lee, Zoë": {oneTooMany}, "=1+1": {oneTooMany}, "@cem": {takesNothing, gradertest.Descending},
	} {
		if err := os.Rename(gradertest.Solution(t, edits...), filepath.Join(class, name)); err != nil {
			t.Fatal(err)
		}
	}

	ctx, grader := gradertest.Browser(t), gradertest.Install(t, gradertest.Shipped())
	gradeAndOpen := func() {
		output, err := exec.Command(grader, "class", "--unsafe", "--out", results, class).CombinedOutput()
		if err != nil {
			t.Fatalf("%v: %s", err, output)
		}
		gradertest.Open(t, ctx, cli.FileAddress(filepath.Join(results, "class.html")), 1280)
	}
	gradeAndOpen()
	gradertest.CheckNothingIsCutOff(t, ctx)
	gradertest.Await(t, ctx, `((listings) => listings.length == 2 &&
		listings[0].innerText.includes("p <= start+count") && listings[1].innerText.includes("(b.ID, a.ID)"))
		(document.querySelectorAll(".loss .listing"))`)

	gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(".offer button")))
	gradertest.Await(t, ctx, `document.querySelector(".offer").innerText.includes("First type an amount")`)
	gradertest.Do(t, ctx,
		chromedp.SendKeys(chromedp.CSS("[name=amount]"), "300"),
		chromedp.Click(chromedp.CSS(".offer button")))
	gradertest.Await(t, ctx, `document.querySelector(".offer").innerText.includes("more than the maximum of 100")`)
	gradertest.Do(t, ctx,
		chromedp.SendKeys(chromedp.CSS("[name=amount]"), "\b,5"),
		chromedp.SendKeys(chromedp.CSS("[name=reason]"), reason))
	stepThroughAProgram(t, ctx)

	gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(".offer button")))
	gradertest.Await(t, ctx, `document.querySelector(".offer").innerText.includes("Copied")`)
	rows := clipboard(t, ctx)
	const rest = `,add,"30,5","'+1, for ""<="";'=2"` + "\n"
	if want := `'=1+1` + rest + `"Lee, Zoë"` + rest; rows != want {
		t.Errorf("the clipboard has %q, want %q", rows, want)
	}

	gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(".offer pre")))
	editMenu(ctx, "copy")
	if selected := clipboard(t, ctx); selected != rows {
		t.Errorf("a click selects %q, want %q", selected, rows)
	}

	file := filepath.Join(results, "adjustments.csv")
	gradertest.WriteFile(t, file, gradertest.ReadFile(t, file)+rows)
	gradeAndOpen()

	const cellColumn = 14
	table := gradertest.ReadFile(t, filepath.Join(results, "class.csv"))
	scores := map[string]string{}
	for _, row := range must(csv.NewReader(strings.NewReader(table)).ReadAll()) {
		scores[row[0]] = row[cellColumn]
	}
	if scores["Lee, Zoë"] != "75.5" || scores["'=1+1"] != "75.5" || scores["'@cem"] != "36" {
		t.Errorf("the scores are %v", scores)
	}
	gradertest.Await(t, ctx, fmt.Sprintf(`((group) => !group.querySelector(".offer") &&
		Array.from(group.querySelectorAll("a + .tag")).filter((tag) => tag.textContent == %q).length == 2)
		(document.querySelector(".loss"))`, "add 30.5, "+reason))
}

// stepThroughAProgram goes from a class's page to a student's, takes many steps there, and comes back.
func stepThroughAProgram(t *testing.T, ctx context.Context) {
	gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(".loss a")))
	gradertest.Await(t, ctx, `location.pathname.includes("/submissions/") && document.readyState == "complete"`)
	gradertest.Do(t, ctx, chromedp.Click(chromedp.CSS(".listing > p a")))
	for step := 1; step < 10; step++ {
		gradertest.Await(t, ctx, fmt.Sprintf(showsStep, step))
		gradertest.Do(t, ctx, chromedp.KeyEvent(kb.Enter))
	}
	gradertest.Await(t, ctx, fmt.Sprintf(showsStep, 10))

	gradertest.Evaluate[any](t, ctx, "history.go(-2)") // The first Back leaves the code, and the second the page.
	gradertest.Await(t, ctx, `location.pathname.endsWith("/class.html") && history.scrollRestoration == "auto"`)
}

// editMenu runs a command of the browser's menu Edit.
func editMenu(ctx context.Context, command string) {
	key := input.DispatchKeyEventParams{Type: "keyDown", Commands: []string{command}}
	must(chromedp.Call(ctx, input.DispatchKeyEvent, key))
}

// clipboard pastes into a new text field, and returns its text.
func clipboard(t *testing.T, ctx context.Context) string {
	gradertest.Evaluate[any](t, ctx, `document.body.appendChild(document.createElement("textarea")).focus()`)
	editMenu(ctx, "paste")
	return gradertest.Evaluate[string](t, ctx, "document.activeElement.value")
}
