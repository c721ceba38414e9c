package report

import (
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// markedReport returns a report in which every text and number is different, and
// the field that each of them is in. States that must be valid are set as usual.
func markedReport(verdict string, built bool) (*Report, map[string]string) {
	r := &Report{}
	fields := map[string]string{}
	mark(reflect.ValueOf(r).Elem(), "", fields)

	r.Verdict = verdict
	r.Build.OK = built
	r.Problems[0].Task = ""
	for i := range r.Tests {
		r.Tests[i].Status = Failed
		r.Tests[i].Level = r.Levels[0].ID
		r.Tests[i].Rule = r.Levels[0].Rules[0].Name
	}
	return r, fields
}

// mark fills v and adds the path of each field to fields, by its value.
func mark(v reflect.Value, path string, fields map[string]string) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if field := v.Type().Field(i); field.IsExported() && field.Tag.Get("json") != "-" {
				mark(v.Field(i), strings.TrimPrefix(path+"."+field.Name, "."), fields)
			}
		}
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		mark(v.Elem(), path, fields)
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		mark(v.Index(0), path, fields)
		mark(v.Index(1), path, fields)
	case reflect.String:
		value := fmt.Sprintf("mark%04d", len(fields))
		fields[value] = path
		v.SetString(value)
	case reflect.Int, reflect.Int32, reflect.Uint64:
		value := 900_000_000 + len(fields)
		fields[fmt.Sprint(value)] = path
		v.Set(reflect.ValueOf(value).Convert(v.Type()))
	}
}

// shownFields returns the fields that any writer shows, apart from the mark.
func shownFields(t *testing.T, r *Report, fields map[string]string) []string {
	marks := regexp.MustCompile(`mark\d{4}|9000\d{5}`)

	shown := map[string]bool{}
	for _, w := range writers {
		output := strings.ReplaceAll(written(t, w.write, r), ",", "") // 900,000,001
		for _, value := range marks.FindAllString(output, -1) {
			if field := fields[value]; field != "" && !strings.HasPrefix(field, "Scorecard.") {
				shown[field] = true
			}
		}
	}
	return slices.Sorted(maps.Keys(shown))
}

// TestDisclosure looks for every field of a report in the output of all writers.
// Each allowed field is shown by some writer, and no other field by any.
func TestDisclosure(t *testing.T) {
	const (
		always = "Submission Folder Source Course Home.Muster Home.Course Home.Runtime Tests.Kind "
		names  = "Tests.Name Tests.Place.File Tests.Place.Line Tests.Tags Problems.Level Problems.Rule Problems.ID " +
			"Problems.Task Problems.Title Problems.What Problems.Hint Problems.Limit Problems.Lesson "
		build = "Build.Output Build.Limit Build.Errors.Message Build.Errors.Place.File Build.Errors.Place.Line"
	)

	for _, c := range []struct {
		level   Disclosure
		verdict string
		built   bool
		own     bool // the output is that of the submission's own code
		want    string
	}{
		{level: Mistakes, verdict: Pass, built: true, want: names + "Next"},
		{level: Mistakes, verdict: Fail, built: true, want: names + "Next"},
		{level: Mistakes, verdict: Broken, built: true, own: true, want: names + "Build.Limit"},
		{level: Mistakes, verdict: Broken, want: names + "Next " + build},
		{level: Counts, verdict: Pass, built: true},
		{level: Counts, verdict: Fail, built: true},
		{level: Counts, verdict: Broken, built: true, own: true},
		{level: Counts, verdict: Broken, want: "Next " + build},
	} {
		r, fields := markedReport(c.verdict, c.built)
		r.NotRun = 0
		r.Build.Own = c.own

		want := slices.Sorted(strings.FieldsSeq(always + c.want))
		if diff := cmp.Diff(want, shownFields(t, r.Disclosed(c.level), fields)); diff != "" {
			t.Errorf("%s of %s, built: %v (-want +got):\n%s", c.level, c.verdict, c.built, diff)
		}
	}
}

// This also shows that TestDisclosure would find every field.
func TestFullDisclosure(t *testing.T) {
	r, fields := markedReport(Fail, true)
	result := written(t, WriteJSON, r.Disclosed(Full))

	for value, field := range fields {
		isUnmarked := slices.Contains([]string{"Tests.Status", "Tests.Level", "Tests.Rule", "Problems.Task"}, field)
		if !isUnmarked && !strings.HasPrefix(field, "Scorecard.") && !strings.Contains(result, value) {
			t.Errorf("%s is withheld", field)
		}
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
		r := crash()
		r.Tests = slices.Repeat(r.Tests[:1], 3)
		r.Tests[failed].Status = Unanswered
		return r.Disclosed(Counts)
	}

	for _, w := range writers {
		if diff := cmp.Diff(written(t, w.write, withFailed(0)), written(t, w.write, withFailed(2))); diff != "" {
			t.Errorf("%s:\n%s", w.name, diff)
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
