package scenario

import (
	"fmt"
	"regexp"
	"runtime"
	"strings"
	"sync"
	"testing"

	"muster/grader/internal/kafka/reference"

	"github.com/rogpeppe/go-internal/txtar"
	"github.com/sebdah/goldie/v2"
)

const (
	assigns    = "When the leader assigns the partitions\n"
	decodes    = "When the subscription is decoded\n"
	oneMember  = "Given topic \"t\" has 3 partitions\nAnd member \"m\" subscribes to \"t\"\n"
	validBytes = "Given the bytes \"00 00 00 00 00 00 ff ff ff ff\"\n"

	wrongExpectation = "a correct program fails this step"
)

const sound = `  Scenario: sound
    Given topic "t" has 2 partitions
    And member "m" subscribes to "t"
    When the leader assigns the partitions
    Then member "m" owns partitions 0, 1 of "t"`

// steps returns a file with one scenario of these lines.
func steps(lines string) string { return "Feature: f\n  Scenario: a\n" + lines + "\n" }

// unmark returns a text without the mark "<<", and the line of the mark or 0.
func unmark(marked string) (text string, line int) {
	before, after, found := strings.Cut(strings.ReplaceAll(marked, "...", sound), " <<")
	if !found {
		return before, 0
	}
	return before + strings.TrimSuffix(after, "\n"), strings.Count(before, "\n") + 1
}

func parseText(text string) (Feature, []Diagnostic) { return ParseFeature("x.feature", []byte(text)) }

func diagnosticsOf(text string) []Diagnostic {
	_, diagnostics := parseText(text)
	return diagnostics
}

func brokenFiles(t testing.TB) []txtar.File {
	archive, err := txtar.ParseFile("testdata/diagnostics.txtar")
	if err != nil {
		t.Fatal(err)
	}
	return archive.Files
}

func TestBrokenFiles(t *testing.T) {
	var messages strings.Builder
	for _, file := range brokenFiles(t) {
		text, line := unmark(string(file.Data))
		diagnostics := diagnosticsOf(text)
		if len(diagnostics) == 0 || diagnostics[0].File != "x.feature" || diagnostics[0].Line != line {
			t.Errorf("%s: want a diagnostic in line %d, got %v, in\n%s", file.Name, line, diagnostics, text)
		}

		fmt.Fprintf(&messages, "# %s\n", file.Name)
		if line > 0 {
			fmt.Fprintln(&messages, strings.Split(text, "\n")[line-1])
		}
		for _, f := range diagnostics {
			fmt.Fprintln(&messages, f)
		}
		fmt.Fprintln(&messages)
	}
	goldie.New(t, goldie.WithFixtureDir("testdata/golden")).Assert(t, "diagnostics", []byte(messages.String()))
}

// A course must expect Kafka's answer, and is told which that is. A student need not.
func TestWrongExpectations(t *testing.T) {
	const assigned = oneMember + assigns
	const decoded = validBytes + decodes
	const rows = "\nExamples:\n| p |\n| 0-2 |\n| 0-1 | <<"
	outline := "Feature: f\nScenario Outline: <p>\n" + assigned

	for _, c := range []struct{ text, want string }{
		{text: steps(assigned + `Then member "m" owns partitions 0-1 of "t" <<`), want: "0-2"},
		{text: steps(assigned + "Then the assignment is <<\n| member | t |\n| m | 0 |"), want: "| 0-2 |"},
		{text: steps(decoded + "Then the version is 1 <<"), want: "version is 0"},
		{text: steps(decoded + `Then the topics are "a" <<`), want: "no topics"},
		{text: steps(decoded + "Then the user data is empty <<"), want: "null"},
		{text: steps(decoded + "Then the bytes are refused <<"), want: "version is 0"},
		{text: steps("Given the bytes \"00\"\n" + decodes + "Then there are no topics <<"), want: "refused"},
		{text: outline + `Then member "m" owns partitions <p> of "t"` + rows, want: "0-2"},
	} {
		text, line := unmark(c.text)
		diagnostics := diagnosticsOf(text)
		if len(diagnostics) != 1 || diagnostics[0].Line != line || !strings.Contains(diagnostics[0].Advice, c.want) {
			t.Errorf("%s\nwant one diagnostic in line %d with %q, got %v", text, line, c.want, diagnostics)
		}
		if _, diagnostics := ParseExamples("x", []byte(text)); diagnostics != nil {
			t.Errorf("%s\nas an example: %v", text, diagnostics)
		}
	}
}

func TestMissingThenCanBePasted(t *testing.T) {
	const large = "Given topic \"u\" has 200 partitions\nAnd 2 members \"c0\" to \"c1\" subscribe to \"u\"\n"
	for _, request := range []string{
		assigns,
		oneMember + assigns,
		large + "And 900 members \"m100\" to \"m999\" subscribe to \"u\"\n" + assigns,
		large + "When the leader assigns the partitions with strategy \"roundrobin\"\n",
		large + "When the leader assigns the partitions with strategy \"sticky\"\n",
		validBytes + decodes,
		"Given the bytes \"00\"\n" + decodes,
		"Given the bytes \"00 01 00 00 00 02 00 01 61 00 00 00 00 00 40 07 *64\"\n" + decodes,
	} {
		diagnostics := diagnosticsOf(steps(request))
		if len(diagnostics) != 1 {
			t.Fatalf("%s: want one diagnostic, got %v", request, diagnostics)
		}

		_, then, _ := strings.Cut(diagnostics[0].Advice, "\n")
		if diagnostics := diagnosticsOf(steps(request + then)); diagnostics != nil {
			t.Errorf("%s%s\n%v", request, then, diagnostics)
		}
	}
}

func TestSuggestedStepsAreInTheLanguageOfTheFile(t *testing.T) {
	const file = "# language: ru\nФункция: f\nСценарий: s\nДано the bytes \"000000000000ffffffff\"\n" +
		"Когда the subscription is decoded\n"

	for _, last := range []string{"", "Тогда the version is 7", "Тогда there is no topics"} {
		diagnostics := diagnosticsOf(file + last)
		if len(diagnostics) != 1 {
			t.Fatalf("%q: want one diagnostic, got %v", last, diagnostics)
		}
		_, then, _ := strings.Cut(diagnostics[0].Advice, "\n")
		if diagnostics := diagnosticsOf(file + then); diagnostics != nil {
			t.Errorf("%s\n%v", then, diagnostics)
		}
	}
}

func TestKeywordsArePlain(t *testing.T) {
	for language, want := range map[string]string{
		"en": "Given, When, Then, And, But",
		"fr": "Soit, Quand, Donc, Et, Mais",
	} {
		if got := listKeywords(language); got != want {
			t.Errorf("%s: got %s, want %s", language, got, want)
		}
	}
}

func TestSoundFile(t *testing.T) {
	feature, diagnostics := parseText("Feature: f\n" + sound)
	if diagnostics != nil || len(feature.Scenarios) != 1 {
		t.Fatalf("%d scenarios, %v", len(feature.Scenarios), diagnostics)
	}
}

func TestRepeatedNamesAreNumbered(t *testing.T) {
	const outline = "\nScenario Outline: plain\n" + `Given topic "t" has <n> partitions` + "\n" + assigns +
		"Then the assignment is empty\nExamples:\n| n |\n| 1 |\n| 2 |\n"
	once := strings.Replace(sound, "sound", "once", 1)

	feature, diagnostics := parseText("Feature: f\n" + sound + outline + once + "\n" + sound)
	var names []string
	for _, s := range feature.Scenarios {
		names = append(names, s.Name)
	}
	got := strings.Join(names, ", ")
	if got != "sound (1), plain (1), plain (2), once, sound (2)" || diagnostics != nil {
		t.Errorf("got %s, %v", got, diagnostics)
	}
}

// hostileFiles returns short texts that stand for something very large.
func hostileFiles() map[string]string {
	const check = "Then every member is in the answer\n"
	const end = "\n" + assigns + check
	const many = `Given 200 members "m100" to "m299" subscribe to "t"`
	const outline = "Scenario Outline: <a>\n"
	repeat := strings.Repeat
	long := repeat("x", 7000)
	rows := "Examples:\n|a|\n" + repeat("|1|\n", 190)

	nested := "Examples:\n|a|b|c|d|e|f|g|\n|"
	for _, column := range "bcdefgh" {
		nested += repeat("<"+string(column)+">", 100) + "|"
	}

	return map[string]string{
		"long file":     steps(repeat("#\n", 1<<20) + end),
		"members":       steps(`Given 60000 members "m1" to "m60000" subscribe to "t"` + end),
		"topics":        steps(`Given 2000000000 topics "t1" to "t2000000000" have 0 partitions each` + end),
		"partitions":    steps(`Given topic "t" has 2147483647 partitions` + end),
		"product":       steps(`Given 300 topics "t1" to "t300" have 300 partitions each` + end),
		"subscriptions": steps(many + repeat(`, "t"`, 500) + end),
		"long names":    steps(`Given 200 members "` + long + `1" to "` + long + `200" subscribe to "t"` + end),
		"range":         steps(oneMember + assigns + `Then member "m" owns partitions 0-2147483647 of "t"`),
		"bytes":         steps(`Given the bytes "00 *9223372036854775807"` + end),
		"overflow":      steps(validBytes + decodes + `Then the topics are a name of 4611686018427387904 times "abcd"`),
		"checks":        steps(many + end + repeat(check, 400)),
		"rows":          "Feature: f\n" + outline + many + end + rows,
		"background":    "Feature: f\nBackground:\n" + repeat("* x\n", 3000) + outline + end + rows,
		"long values":   "Feature: f\n" + outline + "* " + repeat("<a>", 2500) + "\nExamples:\n|a|\n|" + long + "|",
		"nested values": "Feature: f\n" + outline + end + nested,
	}
}

func TestHostileExamples(t *testing.T) {
	const maxAllocated = 64 << 20 // in all, not at a time

	for name, text := range hostileFiles() {
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, diagnostics := ParseExamples("x", []byte(text))
		runtime.ReadMemStats(&after)

		if allocated := after.TotalAlloc - before.TotalAlloc; diagnostics == nil || allocated > maxAllocated {
			t.Errorf("%s: %d diagnostics after allocating %d MiB", name, len(diagnostics), allocated>>20)
		}
	}
}

func FuzzParseExamples(f *testing.F) {
	f.Add(allShapes)
	f.Add(steps(validBytes + decodes + "Then there are no topics\n" + wrongAnswerExample))
	for _, file := range brokenFiles(f) {
		text, _ := unmark(string(file.Data))
		f.Add(text)
	}

	f.Fuzz(func(t *testing.T, text string) {
		feature, diagnostics := ParseExamples("x", []byte(text))
		if len(feature.Scenarios) == 0 && len(diagnostics) == 0 {
			t.Error("neither a scenario nor a diagnostic")
		}
		checkNoGoError(t, text, diagnostics)
		for _, s := range feature.Scenarios {
			s.Judge(reference.Leader{}.Answer(s.Request))
		}
	})
}

// goError matches what Go, reflection and godog say about a bug in a step's function.
var goError = regexp.MustCompile(`runtime error|reflect|godog|cannot convert|func expected|bug in the grader`)

func checkNoGoError(t *testing.T, text string, diagnostics []Diagnostic) {
	for _, f := range diagnostics {
		if found := goError.FindString(f.Problem + f.Advice); found != "" && !strings.Contains(text, found) {
			t.Errorf("%v\nin\n%s", f, text)
		}
	}
}

// FuzzStepArguments puts a table or a text below each step, before and after each kind of When step.
func FuzzStepArguments(f *testing.F) {
	arguments := []string{
		"", "|", "||", "| |\n| |", "| member |\n| m |",
		"| member | t |\n| m | 0 |", "| topic | partitions |\n| u | 1 |",
		`"""` + "\n" + `"""`, `"""` + "\n00 *2\n" + `"""`, "```hex\n| a |\n```", "| a |\n" + `"""` + "\n00\n" + `"""`,
	}
	all := Steps()
	for i := range all {
		for _, argument := range arguments {
			f.Add(uint(i), argument)
		}
	}

	f.Fuzz(func(t *testing.T, index uint, argument string) {
		sentence, _, _ := strings.Cut(all[index%uint(len(all))].Example, "\n")
		for _, above := range []string{oneMember, oneMember + assigns, validBytes + decodes} {
			text := steps(above + sentence + "\n" + argument)
			checkNoGoError(t, text, diagnosticsOf(text))
		}
	})
}

// The examples of a class are read at the same time.
func TestParseConcurrently(t *testing.T) {
	var running sync.WaitGroup
	for range 4 {
		running.Go(func() {
			if feature, diagnostics := parseText(allShapes); diagnostics != nil || len(feature.Scenarios) != 4 {
				t.Errorf("%d scenarios, %v", len(feature.Scenarios), diagnostics)
			}
		})
	}
	running.Wait()
}
