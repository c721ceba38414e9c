package main

import (
	"context"
	"fmt"
	"slices"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/lab/internal/cluster"
	"muster/grader/lab/internal/live"
	"muster/grader/lab/internal/page"
)

// pageCommand shows a group in the browser until the command is stopped.
type pageCommand struct {
	brokers []string
	port    int
}

func (p *pageCommand) addFlags(f *pflag.FlagSet) {
	f.IntVar(&p.port, "port", 0, "the port of the page on this computer (0: any free one)")
	f.StringSliceVar(&p.brokers, "brokers", nil, brokersUsage)
}

func (p *pageCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	program, err := buildSubmission(ctx, std, live.Assignors...)
	if err != nil {
		return err
	}
	defer program.close()
	program.watch(ctx, func() {}) // No callback is needed, since the page polls the status.

	server := page.Server{
		OpenCluster:  p.openCluster,
		Assignors:    slices.Clone(live.Assignors),
		Program:      program,
		GradeCommand: std.Invocation.Command("grade"),
	}

	// Offer the consumer protocol only on an embedded cluster. In that protocol the broker sets the
	// session timeout, so an external cluster would ignore the timeout chosen on the page.
	if len(p.brokers) == 0 {
		server.Assignors = append(server.Assignors, live.Consumer)
	}

	url, err := server.Listen(ctx, p.port)
	if err != nil {
		return err
	}
	_ = cli.ShowSecretPage(std.Out, url, server.OneTimeURL())
	fmt.Fprintln(std.Out, "Ctrl+C ends the lab.")
	return server.Serve(ctx)
}

func (p *pageCommand) openCluster(ctx context.Context, t cluster.Timeouts) (*cluster.Cluster, error) {
	return openCluster(ctx, p.brokers, 0, t)
}
