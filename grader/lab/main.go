// Command lab runs groups of real Kafka consumers that the user can watch and control. It is a
// separate program so that the grader, which needs no Kafka client or cluster, stays small.
package main

import (
	_ "embed" // For go:embed.
	"runtime"

	"muster/grader/internal/cli"
	"muster/grader/internal/grading"
)

// licences has those of both programs, for the grader to find in this one's file; see package handout. The
// Makefile and each build of a package put them in the place of the empty file.
//
//go:embed licences.txt
var licences string

func main() {
	runtime.KeepAlive(licences) // Otherwise the linker would leave them out.
	newApp().Main()
}

func newApp() cli.App {
	var (
		page        pageCommand
		live        liveCommand
		cluster     clusterCommand
		member      memberCommand
		group       groupFlags
		coordinator coordinatorCommand
		timing      timingCommand
	)

	commands := []cli.Command{
		{
			Name:  "page",
			Args:  cli.OwnFolder,
			About: "open the interactive rebalance timeline",
			Flags: page.addFlags,
			Run:   page.run,
			Examples: []string{
				"lab page",
				"lab page --brokers localhost:9092",
			},
		},
		{
			Name:  "live",
			Args:  cli.OwnFolder,
			About: "run a scripted rebalance demo with your assignor",
			Flags: live.addFlags,
			Run:   live.run,
			Examples: []string{
				"lab live",
				"lab live --explain",
				"lab live --protocol consumer",
			},
		},
		{
			Name:  "cluster",
			About: "run a Kafka cluster for the members of a group",
			Flags: cluster.addFlags,
			Run:   cluster.run,
			Examples: []string{
				"lab cluster",
				"lab cluster --topic orders,clicks --partitions 3",
				"lab cluster --kafka",
			},
		},
		{
			Name:  "member",
			Args:  "ID",
			About: "start a consumer, and show its rebalances",
			Flags: member.addFlags,
			Run:   member.run,
			Examples: []string{
				"lab member 1",
				"lab member 1 --assignor cooperative-sticky --program .",
				"lab member 1 --work 20s --rebalance.timeout.ms 6000",
			},
		},
		{
			Name:     "describe",
			About:    "show a group's assignment, offsets and lag",
			Flags:    group.addFlags,
			Run:      group.command(describeGroup),
			Examples: []string{"lab describe --group.id readers"},
		},
		{
			Name:     "offsets",
			About:    "show a group's commits in __consumer_offsets (needs Apache Kafka)",
			Flags:    group.addFlags,
			Run:      group.command(showCommits),
			Examples: []string{"lab offsets --group.id readers"},
		},
		{
			Name:     "remove-members",
			About:    "remove all members from a group, which forces a rebalance",
			Flags:    group.addFlags,
			Run:      group.command(removeMembers),
			Examples: []string{"lab remove-members --group.id readers"},
		},
		{
			Name:     "delete-group",
			About:    "delete a group and its commits",
			Flags:    group.addFlags,
			Run:      group.command(deleteGroup),
			Examples: []string{"lab delete-group --group.id readers"},
		},
		{
			Name:  "coordinator",
			Args:  "GROUP...",
			About: "find out which broker coordinates a group",
			Flags: coordinator.addFlags,
			Run:   coordinator.run,
			Examples: []string{
				"lab coordinator internals-classic-group",
				"lab coordinator --partitions 3 orders payments",
			},
		},
		{
			Name:  "timing",
			About: "check the timeouts of a consumer",
			Flags: timing.addFlags,
			Run:   timing.run,
			Examples: []string{
				"lab timing --session.timeout.ms 6000 --heartbeat.interval.ms 5000",
				"lab timing --client kafkajs --record 45s",
				"lab timing --client franz-go --work 400s",
			},
		},
	}

	return cli.App{
		Name:      "lab",
		About:     "forms groups of real Kafka consumers, to watch and to control.",
		Commands:  commands,
		CourseSum: grading.OwnCourseSum,
	}
}
