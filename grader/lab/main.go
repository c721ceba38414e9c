// Command lab forms groups of real Kafka consumers, to watch and to control.
// Only this program needs a Kafka client and a cluster, so the grader is small
// without it.
package main

import (
	"muster/grader/internal/cli"
	"muster/grader/internal/student/sandbox"
)

func program() cli.Program {
	var live liveCommand
	var page pageCommand
	var cluster clusterCommand
	var member memberCommand
	var group groupFlags
	var coordinator coordinatorCommand
	var timing timingCommand
	return cli.Program{Name: "lab", About: "forms groups of real Kafka consumers, to watch and to control.",
		Commands: []cli.Command{
			{Name: "live", Args: "[DIR]", About: "let a program lead a group of real consumers", Flags: live.addFlags, Run: live.run, Examples: []string{
				"lab live starter",
				"lab live --explain solution",
				"lab live --protocol consumer",
				"lab live --assignor cooperative-sticky",
				"lab live --brokers localhost:9092 solution"}},
			{Name: "page", Args: "[DIR]", About: "watch a group in the browser, and change it", Flags: page.addFlags, Run: page.run, Examples: []string{
				"lab page solution",
				"lab page --story"}},
			{Name: "cluster", About: "run a Kafka cluster for the members of a group", Flags: cluster.addFlags, Run: cluster.run, Examples: []string{
				"lab cluster",
				"lab cluster --partitions 12 --every 100ms"}},
			{Name: "member", Args: "ID", About: "run a member of a group, and show what it notices", Flags: member.addFlags, Run: member.run, Examples: []string{
				"lab member 1",
				"lab member 1 --assignor cooperative-sticky --session.timeout.ms 8000",
				"lab member 1 --program solution"}},
			{Name: "describe", About: "show a group: its state, its members, and who is how far behind", Flags: group.addFlags, Run: group.describe, Examples: []string{
				"lab describe",
				"lab describe --brokers localhost:9092 --group.id readers"}},
			{Name: "coordinator", Args: "GROUP...", About: "find out which broker coordinates a group", Flags: coordinator.addFlags, Run: coordinator.run, Examples: []string{
				"lab coordinator internals-classic-group",
				"lab coordinator --partitions 3 orders payments"}},
			{Name: "timing", About: "check the timeouts of a consumer", Flags: timing.addFlags, Run: timing.run, Examples: []string{
				"lab timing --session.timeout.ms 6000 --heartbeat.interval.ms 5000",
				"lab timing --client kafkajs --record 45s",
				"lab timing --client franz-go --work 400s"}},
		}}
}

func main() {
	sandbox.Main()
	program().Main()
}
