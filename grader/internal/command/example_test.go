package command

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
)

const twoConsumers = `Feature: Mine
  Scenario: Two consumers
    Given topic "orders" has 3 partitions
    And member "consumer-2" subscribes to "orders"
    And member "consumer-10" subscribes to "orders"
    When the leader assigns the partitions
    Then the assignment is
      | member      | orders |
`

const emptyTopics = `
  Scenario: No topics
    Given the bytes "00 00 00 00 00 00 ff ff ff ff"
    When the subscription is decoded
    Then the user data is `

// The golden files show what a student reads.
func TestExample(t *testing.T) {
	starter, err := os.ReadFile("../../../starter/examples.feature")
	if err != nil {
		t.Fatal(err)
	}
	all, err := os.ReadFile("../grading/testdata/examples.feature")
	if err != nil {
		t.Fatal(err)
	}
	fixtures, err := filepath.Abs("testdata/golden")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		name, text string
		code       int
	}{
		{"starter", string(starter), cli.ExitRight},
		{"enough", string(all), cli.ExitRight},
		{"known-mistake", twoConsumers + "      | consumer-2  | 0 1 |\n      | consumer-10 | 2 |\n" + emptyTopics + "null\n", cli.ExitWrong},
		{"no-known-mistake", twoConsumers + "      | consumer-2  | 0 |\n      | consumer-10 | 1 |\n", cli.ExitWrong},
		{"wrong-bytes", "Feature: Mine\n" + emptyTopics + "empty\n", cli.ExitWrong},
		{"misspelled", strings.Replace(string(starter), "assigns the partitions", "assigns partitions", 1), cli.ExitWrong},
		{"unspecified", "Feature: Mine\n" + strings.Replace(emptyTopics, "ff ff ff ff", "ff ff ff fe", 1) + "null\n", cli.ExitWrong},
		{"too-large", strings.Replace(string(starter), "has 4 partitions", "has 2147483647 partitions", 1), cli.ExitWrong},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			gradertest.WriteFile(t, "examples.feature", c.text)
			code, out, errs := call("example", "examples.feature")
			if code != c.code || errs != "" {
				t.Errorf("exit %d\n%s", code, errs)
			}
			goldie.New(t, goldie.WithFixtureDir(fixtures)).Assert(t, "example-"+c.name, []byte(out))
		})
	}
}
