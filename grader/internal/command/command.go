// Package command has the commands of the grader: one file for each, with its flags and
// what it prints.
package command

import (
	"muster/grader/internal/cli"
	"muster/grader/internal/student/sandbox"
)

// Main runs the grader and exits.
func Main() {
	sandbox.Main()
	Program().Main()
}

// Program returns the grader with all its commands.
func Program() cli.Program {
	var grade gradeCommand
	var watch watchCommand
	var class classCommand
	var merge mergeCommand
	var check checkCommand
	return cli.Program{Name: "grader", About: "grades programs that do the job of a Kafka consumer group leader.",
		Commands: []cli.Command{
			{Name: "grade", Args: "DIR", About: "grade one submission", Flags: grade.addFlags, Run: grade.run, Examples: []string{
				"grader grade starter",
				"grader grade --json result.json solution",
				"grader grade --junit junit.xml --gradescope results.json --disclose mistakes solution",
				`grader grade --scenario "Seven partitions" starter`}},
			{Name: "watch", Args: "DIR", About: "grade a submission again whenever one of its files is saved", Flags: watch.addFlags, Run: watch.run, Examples: []string{
				"grader watch starter"}},
			{Name: "example", Args: "[FILE]", About: "check the examples that a student wrote, and suggest the next one", Run: runExample, Examples: []string{
				"grader example",
				"grader example starter/examples.feature"}},
			{Name: "class", Args: "DIR", About: "grade every folder in DIR and sum up the results", Flags: class.addFlags, Run: class.run, Examples: []string{
				"grader class submissions",
				"grader class --out results --jobs 4 submissions",
				"grader class --shard 2/5 submissions",
				`grader class --gradebook grades.csv --id Login --grade "Kafka leader" submissions`}},
			{Name: "merge", Args: "DIR...", About: "join the results of the parts of a class", Flags: merge.addFlags, Run: merge.run, Examples: []string{
				"grader merge --out results part-1 part-2"}},
			{Name: "check", About: "for instructors: check the scenarios and show which mistakes they catch", Flags: check.addFlags, Run: check.run, Examples: []string{
				"grader check",
				"grader check --json matrix.json"}},
			{Name: "mistakes", Args: "[ID...]", About: "list the mistakes that have a name, or explain some of them", Run: runMistakes, Examples: []string{
				"grader mistakes",
				"grader mistakes arrival-order"}},
			{Name: "steps", About: "show every step that a scenario can use, with an example", Run: runSteps, Examples: []string{
				"grader steps"}},
			{Name: "golden", Args: "FILE.bin...", About: "describe new messages of real clients in a .json file beside each", Run: runGolden, Examples: []string{
				"grader golden golden/sub-mine-v0.bin"}},
		}}
}
