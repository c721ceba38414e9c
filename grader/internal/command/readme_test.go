package command

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

// readmes returns every README of the repository. The CI script runs the
// commands in the same files.
func readmes(t *testing.T) []string {
	t.Helper()
	var all []string
	for _, pattern := range []string{"../../../README.md", "../../../*/README.md", "../../../*/*/README.md"} {
		names, err := filepath.Glob(pattern)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, names...)
	}
	return all
}

// page is a text in Markdown, with its blocks of code taken out.
type page struct {
	prose  string
	blocks []codeBlock
}

type codeBlock struct{ kind, text string }

func readPage(t *testing.T, name string) page {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	var p page
	for i, part := range strings.Split("\n"+string(text), "\n```") {
		if i%2 == 0 {
			p.prose += part
			continue
		}
		kind, code, _ := strings.Cut(part, "\n")
		p.blocks = append(p.blocks, codeBlock{kind, code})
	}
	return p
}

// anchors returns the anchors of a page's headings, as GitHub makes them.
func (p page) anchors() []string {
	var anchors []string
	dropped := regexp.MustCompile(`[^\p{L}\p{N} _-]`)
	for _, heading := range regexp.MustCompile(`(?m)^#+ (.+)$`).FindAllStringSubmatch(p.prose, -1) {
		anchors = append(anchors, strings.ReplaceAll(dropped.ReplaceAllString(strings.ToLower(heading[1]), ""), " ", "-"))
	}
	return anchors
}

var link = regexp.MustCompile(`\]\(([^)#:]*)(?:#([^)]*))?\)`)

// TestLinks follows every link within the repository.
func TestLinks(t *testing.T) {
	followed := 0
	for _, name := range readmes(t) {
		for _, l := range link.FindAllStringSubmatch(readPage(t, name).prose, -1) {
			target := name
			if l[1] != "" {
				target = filepath.Join(filepath.Dir(name), l[1])
			}
			followed++
			if _, err := os.Stat(target); err != nil {
				t.Errorf("%s: %s: %v", name, l[0], err)
			} else if l[2] != "" && !slices.Contains(readPage(t, target).anchors(), l[2]) {
				t.Errorf("%s: %s: no such heading", name, l[0])
			}
		}
	}
	if followed < 8 {
		t.Errorf("only %d links were found", followed)
	}
}

// TestLessonLinks follows the links in reports.
func TestLessonLinks(t *testing.T) {
	anchors := readPage(t, "../../../"+report.Exercise).anchors()
	for _, m := range mistake.Catalogue() {
		_, anchor, _ := strings.Cut(grading.DescribeMistake(m).Lesson, "#")
		if !slices.Contains(anchors, anchor) {
			t.Errorf("%s: %s has no #%s", m.ID, report.Exercise, anchor)
		}
	}
}

// TestReportPicture compares the report in the README with a real one, apart from
// its last lines, which have the name of a folder.
func TestReportPicture(t *testing.T) {
	m, _ := mistake.ByID("numeric-member-order")
	name := filepath.Join(t.TempDir(), "result.json")
	_, out, errs := call("grade", "--seed", "7", "--json", name, gradertest.Mutant(t, m.Variants[0]))
	shown := readPage(t, "../../../README.md").blocks[0].text
	if !strings.Contains(shown, "Kafka: c10") || !strings.HasPrefix(out, shown+"\n") {
		t.Errorf("the README shows\n%s\nbut it is\n%s%s", shown, out, errs)
	}
}

// TestEveryCommandIsRun checks that each block of commands says whether it must
// succeed or fail: the CI script runs those.
func TestEveryCommandIsRun(t *testing.T) {
	n := 0
	for _, name := range readmes(t) {
		for _, b := range readPage(t, name).blocks {
			if strings.HasPrefix(b.kind, "sh") {
				n++
				if b.kind != "sh run" && b.kind != "sh fails" {
					t.Errorf("%s: ```%s is neither run nor fails:\n%s", name, b.kind, b.text)
				}
			}
		}
	}
	if n < 5 {
		t.Errorf("only %d blocks of commands", n)
	}
}
