//go:build nightly && linux && amd64

package hostile

import (
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/student/sandbox"
)

// checkLevels makes sure that the levels stop what they must.
func checkLevels(t *testing.T, all []outcome) {
	for _, o := range all {
		if len(o.Effects) == 0 || o.Level == noSandbox {
			continue
		}

		onlyLooks := o.Class == "find out which files exist"
		stopped := o.Level == sandbox.Full.String() || o.Level == sandbox.Restricted.String() && !onlyLooks
		// At every level, processes end with their program, unless it can kill its
		// supervisor.
		stopped = stopped || o.Class == "leave processes behind" && o.Program != "kill-supervisor"
		if stopped {
			t.Errorf("%s as %s works at %s: %q", o.Program, o.User, o.Level, o.Effects)
		}
	}
}

// The guide has the table of what each level stops.
const (
	guide      = "../../docs/sandbox.md"
	tableTitle = "| a program tries to |"
)

var columns = []struct{ title, level, user string }{
	{title: "no sandbox", level: noSandbox},
	{title: "portable, grader is root", level: "portable", user: "root"},
	{title: "portable, grader is a user", level: "portable", user: "user"},
	{title: "restricted", level: "restricted"},
	{title: "full", level: "full"},
}

// checkTable compares the table in the guide with the outcomes. What the lower
// levels let through depends on the machine, so only the last two columns must be
// the same. MUSTER_UPDATE=1 writes the table.
func checkTable(t *testing.T, all []outcome) {
	text, err := os.ReadFile(guide)
	if err != nil {
		t.Fatal(err)
	}

	_, old, found := strings.Cut(string(text), tableTitle)
	old, _, _ = strings.Cut(old, "\n\n")
	if !found {
		t.Fatalf("%s has no table that begins with %s", guide, tableTitle)
	}

	old = tableTitle + old + "\n"
	now := newTable(all)
	t.Logf("\n%s", now)
	switch {
	case os.Getenv("MUSTER_UPDATE") != "":
		if err := os.WriteFile(guide, []byte(strings.Replace(string(text), old, now, 1)), 0o644); err != nil {
			t.Error(err)
		}
	case os.Getenv("MUSTER_ONLY") != "" || strings.Contains(now, notTried):
		t.Log("not compared with the guide, since not everything was tried")
	case lastColumns(old) != lastColumns(now):
		t.Errorf("the table in %s is different (MUSTER_UPDATE=1 writes it)", guide)
	}
}

func newTable(all []outcome) string {
	classes := map[string]bool{}
	for _, o := range all {
		if o.Class != "" {
			classes[o.Class] = true
		}
	}

	head := tableTitle
	line := "|---|"
	for _, c := range columns {
		head += " " + c.title + " |"
		line += "---|"
	}

	table := head + "\n" + line + "\n"
	for _, class := range slices.Sorted(maps.Keys(classes)) {
		table += "| " + class + " |"
		for _, c := range columns {
			table += " " + cell(all, class, c.level, c.user) + " |"
		}
		table += "\n"
	}
	return table
}

const notTried = "not tried"

// cell returns how many programs of a class succeed at a level.
func cell(all []outcome, class, level, user string) string {
	tried := map[string]bool{}
	worked := map[string]bool{}
	for _, o := range all {
		if o.Class == class && o.Level == level && (user == "" || o.User == user) {
			tried[o.Program] = true
			if len(o.Effects) > 0 {
				worked[o.Program] = true
			}
		}
	}

	switch {
	case len(tried) == 0:
		return notTried
	case len(worked) == 0:
		return "stopped"
	}
	return fmt.Sprintf("%d of %d succeed", len(worked), len(tried))
}

// lastColumns returns the first column of a table and its last two.
func lastColumns(table string) string {
	last := ""
	for line := range strings.Lines(table) {
		cells := strings.Split(strings.TrimSpace(line), "|")
		last += cells[1] + strings.Join(cells[len(cells)-3:], "|") + "\n"
	}
	return last
}
