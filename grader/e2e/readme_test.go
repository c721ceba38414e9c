//go:build slow

package e2e

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/class/summary"
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/handout"
	"muster/grader/internal/report"
)

// documents returns the Markdown files of the repository, apart from test data, the built-in
// copy of the course and the files for the handout, whose links work only elsewhere.
func documents(t *testing.T) []string {
	t.Helper()
	all := []string{"../../README.md", "../../.github/CONTRIBUTING.md", "../../.github/SECURITY.md"}
	collect := func(name string, entry fs.DirEntry, err error) error {
		if err == nil && (slices.Contains([]string{"testdata", "handout", "shipped"}, entry.Name())) {
			return fs.SkipDir
		}
		if filepath.Ext(name) == ".md" {
			all = append(all, name)
		}
		return err
	}

	for _, dir := range []string{"features", "golden", "starter", "grader"} {
		if err := filepath.WalkDir(filepath.Join("../..", dir), collect); err != nil {
			t.Fatal(err)
		}
	}
	return all
}

var (
	heading     = regexp.MustCompile(`(?m)^#+ (.+)$`)
	notInAnchor = regexp.MustCompile(`[^\p{L}\p{N} _-]`)
	localLink   = regexp.MustCompile(`\]\(([^):]*)\)`)
)

// anchorOf returns the anchor of a heading, as GitHub makes it.
func anchorOf(heading string) string {
	return strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
}

// checkLink follows a link from a file.
func checkLink(t *testing.T, from, link string) {
	t.Helper()
	file, anchor, _ := strings.Cut(link, "#")
	target := filepath.Join(filepath.Dir(from), cmp.Or(file, filepath.Base(from)))
	if _, err := os.Stat(target); err != nil {
		t.Errorf("%s: %v", from, err)
		return
	}

	isTarget := func(match []string) bool { return anchorOf(match[1]) == anchor }
	if anchor != "" && !slices.ContainsFunc(heading.FindAllStringSubmatch(readPage(t, target).prose, -1), isTarget) {
		t.Errorf("%s: %s: no such heading", from, link)
	}
}

func checkLinks(t *testing.T, names []string) {
	t.Helper()
	followed := 0
	for _, name := range names {
		for _, match := range localLink.FindAllStringSubmatch(readPage(t, name).prose, -1) {
			checkLink(t, name, match[1])
			followed++
		}
	}
	if followed == 0 {
		t.Error("no link was found")
	}
}

func TestLinks(t *testing.T) { checkLinks(t, documents(t)) }

// The handout has only some of the files, and the lab's guide is in another place there.
func TestLinksInHandout(t *testing.T) {
	h := handout.Handout{Source: gradertest.Root(), Dir: t.TempDir()}
	if _, err := h.WriteRepository(must(shipped()), nil); err != nil {
		t.Fatal(err)
	}

	var names []string
	for _, pattern := range []string{"*.md", "*/*.md"} {
		for _, name := range must(fs.Glob(os.DirFS(h.Dir), pattern)) {
			names = append(names, filepath.Join(h.Dir, name))
		}
	}
	checkLinks(t, names)
}

// A folder from init has nothing of Muster's source, so no guide may lead there.
func TestLinksInCourseFolder(t *testing.T) {
	dir, files := t.TempDir(), gradertest.Tree{}
	var names []string
	for name, content := range builtin.Workspace() {
		files[name] = string(content)
		if filepath.Ext(name) == ".md" && !strings.HasPrefix(name, builtin.FrameFolder) {
			names = append(names, filepath.Join(dir, name))
		}
	}
	files.Write(t, dir)
	checkLinks(t, names)
}

func TestLinksInReports(t *testing.T) {
	for _, m := range mistake.Catalogue() {
		checkLink(t, "../../README.md", explain.Describe(must(shipped()), m).Lesson)
	}
	for _, level := range must(shipped()).Levels {
		checkLink(t, "../../README.md", level.Lesson)
	}
	checkLink(t, "../../README.md", summary.GuideFile+"#your-own-mistakes")

	// Comments in the feature files with random tests name this section.
	checkLink(t, "../../features/README.md", "#how-large-a-test-may-be")
}

// The rules of the course and the sections of the exercise are the same steps.
func TestEachRuleHasItsSection(t *testing.T) {
	var sections []string
	for _, page := range []string{"README.md", "beyond.md"} {
		for _, match := range heading.FindAllStringSubmatch(readPage(t, "../../starter/"+page).prose, -1) {
			sections = append(sections, "starter/"+page+"#"+anchorOf(match[1]))
		}
	}

	for _, level := range must(shipped()).Levels {
		for _, rule := range level.Rules {
			i := slices.Index(sections, rule.Lesson)
			if i < 0 {
				t.Fatalf("%s: %q is no section after that of the rule before", rule.File, rule.Lesson)
			}
			sections = sections[i+1:]
		}
	}
}

// The README shows what make demo prints.
func TestDiagnosisInReadme(t *testing.T) {
	t.Parallel()
	const demo = "grader/testdata/demo"

	withTrace := settings()
	withTrace.Tracing = explain.TraceIfNeeded
	r := gradeWith(t, filepath.Join(gradertest.Root(), demo), must(shipped()), withTrace)
	r.Source = strings.ReplaceAll(r.Source, r.Submission, demo)
	r.Submission = demo

	var screen strings.Builder
	style := withMake
	style.Folder = demo
	if err := report.WriteTerminal(&screen, r, style); err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(readPage(t, "../../README.md").blocks, codeBlock{"text", strings.TrimSpace(screen.String())}) {
		t.Errorf("README.md does not show:\n%s", screen.String())
	}
}

// The README quotes a real scenario and a real fixture, and counts the fixtures.
func TestCourseInReadme(t *testing.T) {
	readme := readPage(t, "../../README.md")

	i := slices.IndexFunc(readme.blocks, func(b codeBlock) bool { return b.kind == "gherkin" })
	rule := gradertest.ReadFile(t, "../../features/2-range/2-member-order.feature")
	if i < 0 || !strings.Contains(rule, readme.blocks[i].text) {
		t.Error("the scenario is not in its feature file")
	}

	fixture := gradertest.ReadFile(t, "../../golden/sub-kafka-go-0.4.51-range-v1-truncated-one.bin")
	if want := fmt.Sprintf("% x", fixture); !slices.Contains(readme.blocks, codeBlock{"text", want}) {
		t.Errorf("README.md does not show %s", want)
	}

	want := fmt.Sprint(len(must(filepath.Glob("../../golden/*.bin"))), " subscriptions")
	if !strings.Contains(readme.prose, want) {
		t.Errorf("README.md does not say %q", want)
	}
}

// Every value in the CI guide's example of the JSON is that of the demo.
func TestJSONInGuide(t *testing.T) {
	t.Parallel()
	guide := gradertest.ReadFile(t, filepath.Join(gradertest.Root(), "grader", "docs", "ci.md"))
	_, block, _ := strings.Cut(guide, "```json")
	block, _, _ = strings.Cut(block, "```")

	const demo = "grader/testdata/demo"
	r := gradeWith(t, filepath.Join(gradertest.Root(), demo), must(shipped()), final())
	r.Submission, r.Folder = demo, demo

	var example, result any
	written := must(json.Marshal(r.Document()))
	if err := errors.Join(json.Unmarshal([]byte(block), &example), json.Unmarshal(written, &result)); err != nil {
		t.Fatal(err)
	}
	checkExcerpt(t, "", example, result)
}

// checkExcerpt checks that a JSON value has all fields of an excerpt, and that its lists begin alike.
func checkExcerpt(t *testing.T, path string, excerpt, whole any) {
	switch excerpt := excerpt.(type) {
	case map[string]any:
		object, _ := whole.(map[string]any)
		for name, value := range excerpt {
			checkExcerpt(t, path+"."+name, value, object[name])
		}
	case []any:
		list, _ := whole.([]any)
		checkExcerpt(t, path+"[0]", excerpt[0], append(list, nil)[0])
	default:
		if excerpt != whole {
			t.Errorf("%s is %v, not %v", path, whole, excerpt)
		}
	}
}

// The guide's scenario about an instructor's own mistake is the one that a transcript tests.
func TestOwnMistakeInGuide(t *testing.T) {
	transcript := gradertest.ReadFile(t, "testdata/slow/own-mistake.txtar")
	_, scenario, _ := strings.Cut(transcript, "-- scenario.txt --\n\n")
	scenario = strings.Replace(scenario, "-- step-in-the-guide.txt --\n", "", 1)

	guide := readPage(t, "../docs/scenarios.md")
	if !slices.Contains(guide.blocks, codeBlock{"gherkin", strings.TrimRight(scenario, "\n")}) {
		t.Errorf("docs/scenarios.md does not show:\n%s", scenario)
	}
}

// The solution has the main.go that students get, apart from comments.
func TestSolutionUsesTheStarter(t *testing.T) {
	comment := regexp.MustCompile(`//.*|(?s:/\*.*?\*/)`)
	code := func(dir string) []string {
		source := gradertest.ReadFile(t, filepath.Join(gradertest.Root(), dir, "main.go"))
		return strings.Fields(comment.ReplaceAllString(source, ""))
	}

	if !slices.Equal(code("solution"), code("starter")) {
		t.Error("the code differs; to update it, run: cp starter/main.go solution")
	}
}

// Each block of commands says whether it must succeed or fail: the CI script runs those.
func TestEveryCommandIsRun(t *testing.T) {
	for _, name := range documents(t) {
		for _, b := range readPage(t, name).blocks {
			if strings.HasPrefix(b.kind, "sh") && b.kind != "sh run" && b.kind != "sh fails" {
				t.Errorf("%s: ```%s is neither run nor fails:\n%s", name, b.kind, b.text)
			}
		}
	}
}
