package report

import (
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/text"
)

// markedReport returns a report in which every text and number is different, and
// the field that each of them is in. States that must be valid are set as usual.
func markedReport(verdict string, built bool) (*Report, map[string]string) {
	r := &Report{}
	fields := map[string]string{}
	mark(reflect.ValueOf(r).Elem(), "", fields)
	r.Verdict, r.Build.OK, r.Withheld = verdict, built, 0
	for i := range r.Checks {
		r.Checks[i].Status, r.Checks[i].Kind, r.Checks[i].Bonus = Failed, "scenario", false
	}
	return r, fields
}

// mark fills v and adds the path of each field to fields, by its value.
func mark(v reflect.Value, path string, fields map[string]string) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			mark(v.Field(i), strings.TrimPrefix(path+"."+v.Type().Field(i).Name, "."), fields)
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		mark(v.Elem(), path, fields)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		mark(v.Index(0), path, fields)
		mark(v.Index(1), path, fields)
	case reflect.String:
		value := fmt.Sprintf("mark%03d", len(fields))
		fields[value] = path
		v.SetString(value)
	case reflect.Int, reflect.Int32, reflect.Uint64:
		value := 900_000_000 + len(fields)
		fields[fmt.Sprint(value)] = path
		v.Set(reflect.ValueOf(value).Convert(v.Type()))
	}
}

// disclosed lists the fields that each level shows.
var disclosed = map[Disclosure][]string{
	Mistakes: {"Submission", "Passed", "Total", "Checks.Name", "Checks.Rule", "Checks.File", "Checks.Line", "Checks.Tags",
		"Levels.ID", "Levels.Title", "Levels.Task", "Levels.Lesson", "Levels.State", "Levels.Passed", "Levels.Total", "Levels.Of", "Checks.Level",
		"Conditions.Says", "Conditions.Level", "Mistakes.ID", "Mistakes.Level", "Mistakes.Title", "Mistakes.What", "Mistakes.Hint", "Mistakes.Lesson", "Mistakes.OneOf",
		"Searched.Groups", "Searched.Bounds", "Searched.Drawn"},
	Counts: {"Submission", "Passed", "Total", "Checks.Rule", "Checks.Level",
		"Levels.ID", "Levels.Title", "Levels.Task", "Levels.Lesson", "Levels.State", "Levels.Passed", "Levels.Total", "Levels.Of"},
}

// afterFailedBuild lists what is shown besides if the program was never started.
var afterFailedBuild = []string{"Build.Output", "Next"}

// TestDisclosure looks for every field of a report in the output of all writers.
// Each allowed field is shown by some writer, and no other field by any.
func TestDisclosure(t *testing.T) {
	for _, level := range []Disclosure{Mistakes, Counts} {
		for _, verdict := range []string{Pass, Fail, Broken} {
			for _, built := range []bool{true, false} {
				r, fields := markedReport(verdict, built)
				allowed := slices.Clone(disclosed[level])
				if verdict == Broken && !built {
					allowed = append(allowed, afterFailedBuild...)
				}
				shown := map[string]bool{}
				for _, w := range writers {
					output := strings.ReplaceAll(written(t, w.write, r.Disclosed(level)), ",", "") // 900,000,001
					for value, field := range fields {
						if !strings.Contains(output, value) {
							continue
						}
						shown[field] = true
						if !slices.Contains(allowed, field) {
							t.Errorf("%s of %s (built: %v) by %s shows %s", level, verdict, built, w.name, field)
						}
					}
				}
				if got := slices.Sorted(maps.Keys(shown)); !slices.Equal(got, slices.Sorted(slices.Values(allowed))) {
					t.Errorf("%s of %s (built: %v) shows only %v", level, verdict, built, got)
				}
			}
		}
	}
}

// TestFullDisclosure also shows that TestDisclosure would find every field.
func TestFullDisclosure(t *testing.T) {
	r, fields := markedReport(Fail, true)
	result := written(t, text.WriteJSON, r.Disclosed(Full))
	if result != written(t, text.WriteJSON, r) {
		t.Error("something is withheld")
	}
	missing := map[string]bool{}
	for value, field := range fields {
		if !strings.Contains(result, value) {
			missing[field] = true
		}
	}
	unmarked := []string{"Checks.Kind", "Checks.Status", "Verdict", "Withheld"}
	if got := slices.Sorted(maps.Keys(missing)); !slices.Equal(got, unmarked) {
		t.Errorf("not found: %v, want %v", got, unmarked)
	}
}

// What a submission's own build script prints may be what an earlier run was
// asked.
func TestOwnBuildIsWithheld(t *testing.T) {
	for own, want := range map[bool]string{true: "", false: brokenBuild().Build.Output} {
		r := brokenBuild()
		r.Build.Own = own
		for _, d := range []Disclosure{Mistakes, Counts} {
			if got := r.Disclosed(d); got.Build.Output != want {
				t.Errorf("own: %v, %s: %q", own, d, got.Build.Output)
			}
		}
	}
}

// Counts do not show which check of a rule failed.
func TestCountsHaveNoOrder(t *testing.T) {
	withFailed := func(failed int) *Report {
		r := right()
		r.Verdict = Fail
		for i := range r.Checks {
			r.Checks[i].Kind, r.Checks[i].Rule, r.Checks[i].Level, r.Checks[i].Bonus = "scenario", "one rule", ReadLevel, false
		}
		r.fail(failed, Unanswered, "x")
		return r
	}
	for _, w := range writers {
		first, last := written(t, w.write, withFailed(0).Disclosed(Counts)), written(t, w.write, withFailed(3).Disclosed(Counts))
		if first != last {
			t.Errorf("%s:\n%s\n%s", w.name, first, last)
		}
	}
}

func TestDisclosedGolden(t *testing.T) {
	notStarted := sample(Broken, "Your program does not start: x.")
	notStarted.Build.Output = "your program does not start: x"
	for name, r := range map[string]*Report{"two-mistakes": twoMistakes(), "right": right(), "broken": brokenBuild(), "not-started": notStarted} {
		for _, level := range []Disclosure{Mistakes, Counts} {
			golden(t, name+"."+string(level), terminal(t, r.Disclosed(level), Style{}))
		}
	}
}

func TestDisclosureSet(t *testing.T) {
	d := Full
	for _, name := range []Disclosure{Counts, Mistakes, Full} {
		if err := d.Set(string(name)); err != nil || d != name {
			t.Errorf("%s: %s, %v", name, d, err)
		}
	}
	for _, name := range []string{"", "all", "Full"} {
		if err := d.Set(name); err == nil || d != Full {
			t.Errorf("%q set %s", name, d)
		}
	}
}
