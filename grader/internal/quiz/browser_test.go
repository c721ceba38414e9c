//go:build nightly

package quiz

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/text"
)

// fullestQuiz returns a quiz with the longest names and the most code that a sheet can have, and the spares.
func fullestQuiz() *Quiz {
	long := strings.Repeat("Wm", 100)
	at := text.Place{File: long, Line: 1000}
	e := &Excerpt{Input: everything.inputs(newRandom(1))[0], Entry: at}
	e.Lines = []Line{{Place: text.Place{File: "instance_id", Line: 1}, Code: "instance_id = '日本語'"}}
	for len(e.Rows()) < maxRows {
		e.Lines = append(e.Lines, Line{Place: at, Code: long[:maxColumns]})
	}
	question := Question{Place: at, Variable: long[:maxVariable], Time: 2}
	e.Questions = []Question{question, question}

	q := &Quiz{Syllabus: everything}
	q.Add(Student{Name: long, ID: long}, Finding{Excerpt: e})
	q.Add(Student{ID: long}, Finding{})
	q.AddSpares()
	return q
}

func TestEachSheetHasTwoPages(t *testing.T) {
	q := fullestQuiz()
	files, err := q.Save(gradertest.OpenTempDir(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	ctx := gradertest.Browser(t)
	gradertest.Open(t, ctx, "file://"+files.Sheets, 1280)

	const overflowing = `document.body.style.fontFamily = %q;
		[...document.querySelectorAll(".page, .page header, .half, .answer, .code div")]
			.filter((e) => e.scrollHeight > e.clientHeight + 2 || e.scrollWidth > e.clientWidth + 1)
			.map((e) => e.className + ": " + e.textContent.slice(0, 60))`
	for _, font := range []string{"sans-serif", "DejaVu Sans"} {
		if cut := gradertest.Evaluate[[]string](t, ctx, fmt.Sprintf(overflowing, font)); len(cut) > 0 {
			t.Errorf("in %s, there is no room for %q", font, cut)
		}
	}

	for paper, size := range map[string]chromedp.PDFOption{
		"A4": chromedp.PDFPaper(chromedp.PaperA4), "Letter": chromedp.PDFPaper(chromedp.PaperLetter),
	} {
		pdf, err := chromedp.Run(ctx, chromedp.PrintToPDF(size))
		if err != nil {
			t.Fatal(err)
		}
		if got := bytes.Count(pdf, []byte("/Type /Page\n")); got != 2*len(q.Sheets) {
			t.Errorf("%d sheets take %d pages of %s", len(q.Sheets), got, paper)
		}
	}

	for _, width := range []int64{1280, 390} {
		gradertest.Open(t, ctx, "file://"+files.Key, width)
		gradertest.Evaluate[bool](t, ctx, `document.querySelector("details").open = true`)
		if gradertest.Evaluate[bool](t, ctx, "document.documentElement.scrollWidth > innerWidth") {
			t.Errorf("the key is wider than %d pixels", width)
		}
	}
}
