//go:build slow && unix

package e2e

import (
	"regexp"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

func TestEveryTargetIsExplained(t *testing.T) {
	explained := runMake(t, "help")
	for _, guide := range []string{
		"../../README.md", "../README.md", "../docs/lab.md", "../docs/scenarios.md", "../../features/README.md",
		"../docs/install.md",
	} {
		explained += gradertest.ReadFile(t, guide)
	}
	targets := regexp.MustCompile(`(?m)^([a-z][a-z -]*):`)
	rules := gradertest.ReadFile(t, "../../Makefile") + gradertest.ReadFile(t, "../deploy/handout/student.mk")

	for _, match := range targets.FindAllStringSubmatch(rules, -1) {
		for target := range strings.FieldsSeq(match[1]) {
			if !regexp.MustCompile(`make ` + target + `[^a-z-]`).MatchString(explained) {
				t.Errorf("neither make help nor a guide has make %s", target)
			}
		}
	}
}
