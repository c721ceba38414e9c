//go:build nightly

package quiz

import (
	"bytes"
	"context"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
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
	question := Question{Place: at, Variable: long[:maxVariable], Time: 2, Values: []int{1, 2}}
	e.Questions = []Question{question, question}

	q := &Quiz{Syllabus: everything}
	q.add(Student{Name: long, ID: long}, Finding{Excerpt: e})

	withBytes := *e
	name := long[:longestName]
	head := group.Subscription{Topics: []string{name, name}, UserData: []byte(digits)}
	withBytes.Input = group.Request{Op: group.Decode, Metadata: wire.AppendHead(nil, head)}
	q.add(Student{Name: long}, Finding{Excerpt: &withBytes})

	q.add(Student{ID: long}, Finding{})
	q.addSpares()
	return q
}

func TestKeyKeepsSpaces(t *testing.T) {
	e := &Excerpt{Input: everything.inputs(newRandom(1))[0]}
	e.Lines = []Line{{Code: `s = "in  code"`, Did: `s="a  value"`}}
	e.Questions = []Question{{Time: 1, Values: []int{1}}, {Time: 1, Values: []int{2}}}
	q := &Quiz{Syllabus: everything}
	q.add(Student{Name: "Ann"}, Finding{Excerpt: e})

	files, err := q.Save(gradertest.OpenTempDir(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	ctx := gradertest.Browser(t)
	gradertest.Open(t, ctx, "file://"+files.Key, 1280)

	const unfolded = `document.querySelectorAll("details").forEach((d) => { d.open = true }); document.body.innerText`
	shown := gradertest.Evaluate[string](t, ctx, unfolded)
	if !strings.Contains(shown, "in  code") || !strings.Contains(shown, "a  value") {
		t.Errorf("the key shows: %s", shown)
	}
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

// Whatever a student's name and id are, both pages of the sheet have their whole code.
func TestNameLeavesRoomForTheCode(t *testing.T) {
	ordinary := []Student{
		{Name: "MONTGOMERY-WORDSWORTH, Maximiliana Magdalen", ID: "1234567"},
		{Name: "MARIA DE LOS ANGELES FERNANDEZ DE LA VILLAVICENSIO", ID: "m.fernandez@students.example.edu"},
		{Name: strings.Repeat("Wolfeschlegel", 5), ID: "1234567"},
		{Name: strings.Repeat("山田", 20), ID: "1234567"},
		{Name: strings.Repeat("محمد ", 12), ID: "1234567"},
		{ID: "range-assignor-maria-fernandez-villavicensio"},
	}
	widest := Student{Name: "W " + strings.Repeat("W", 60), ID: strings.Repeat("W", 60)}

	q := &Quiz{Syllabus: everything}
	for _, student := range append(ordinary, widest) {
		q.add(student, Finding{})
	}
	files, err := q.Save(gradertest.OpenTempDir(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	ctx := gradertest.Browser(t)
	gradertest.Open(t, ctx, "file://"+files.Sheets, 700)
	showAsPrinted(t, ctx)

	// A range measures the text itself, which may lie outside its element.
	const measure = `document.body.style.fontFamily = %q;
		[...document.querySelectorAll(".page header")].map((header) => {
			const room = header.getBoundingClientRect();
			const [name, code] = [...header.children].map((p) => {
				const range = document.createRange();
				range.selectNodeContents(p);
				return range.getBoundingClientRect();
			});
			const fits = (text) => text.right <= room.right + 1 && text.bottom <= room.bottom + 1;
			return {
				Text: header.innerText,
				HasCode: code.left >= name.right && code.top >= room.top - 1 && fits(code),
				BeginsName: name.top >= room.top - 1,
				EndsName: fits(name),
			};
		})`
	type header struct {
		Text                          string
		HasCode, BeginsName, EndsName bool
	}
	for _, font := range []string{"sans-serif", "DejaVu Sans"} {
		headers := gradertest.Evaluate[[]header](t, ctx, fmt.Sprintf(measure, font))
		if len(headers) != 2*len(q.Sheets) {
			t.Fatalf("%d sheets have %d headers", len(q.Sheets), len(headers))
		}
		for page, h := range headers {
			mayBeCut := q.Sheets[page/2].Student == widest
			if !h.HasCode || !h.BeginsName || !h.EndsName && !mayBeCut {
				t.Errorf("in %s, got %+v", font, h)
			}
		}
	}
}

func showAsPrinted(t *testing.T, ctx context.Context) {
	t.Helper()
	onPaper := emulation.SetEmulatedMediaParams{Media: "print"}
	if _, err := chromedp.Call(ctx, emulation.SetEmulatedMedia, onPaper); err != nil {
		t.Fatal(err)
	}
}

// On paper, the key has each student's name, codes and answers on one page, and nothing else.
func TestPrintedKey(t *testing.T) {
	q := fullestQuiz()
	for i := range 20 {
		q.add(Student{Name: strings.Repeat("Ann Lee ", i), Identity: fmt.Sprint(i)}, q.Sheets[i%3].Finding)
	}
	files, err := q.Save(gradertest.OpenTempDir(t, nil))
	if err != nil {
		t.Fatal(err)
	}
	ctx := gradertest.Browser(t)
	gradertest.Open(t, ctx, "file://"+files.Key, 700)
	showAsPrinted(t, ctx)

	cards := gradertest.Evaluate[[]string](t, ctx, `[...document.querySelectorAll(".card")]
		.filter((card) => getComputedStyle(card).breakInside == "avoid" && card.offsetHeight < 400)
		.map((card) => card.innerText)`)
	if len(cards) != len(q.Sheets) {
		t.Fatalf("%d of %d students are kept together", len(cards), len(q.Sheets))
	}
	forScreen := regexp.MustCompile(`What|Wrong|code|instance_id`)
	for i, card := range cards {
		if !strings.Contains(card, "Sitting "+q.Code()+", sheet "+q.Sheets[i].Code) ||
			!strings.Contains(card, "member id\t") || forScreen.MatchString(card) {
			t.Errorf("the key of sheet %d is\n%s", i, card)
		}
	}
}
