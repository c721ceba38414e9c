package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/lab/internal/demo"
	"muster/grader/lab/internal/live"
)

// liveCommand runs the scripted demo.
type liveCommand struct {
	brokers  []string
	protocol protocol
	explain  bool
	step     bool
}

func (l *liveCommand) addFlags(f *pflag.FlagSet) {
	l.protocol.addFlag(f)
	f.StringSliceVar(&l.brokers, "brokers", nil, brokersUsage)
	f.BoolVar(&l.explain, "explain", false, "show the members' requests, and say what each is for")
	f.BoolVar(&l.step, "step", false, "announce each change, and wait for Enter")
}

func (l *liveCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	config := demo.Config{Out: std.Out, Style: cli.StyleFor(std.Out), Explain: l.explain}
	if l.step {
		in := bufio.NewReader(os.Stdin)
		config.Wait = func(ctx context.Context) error { return waitForEnter(ctx, in, std.Out) }
	}

	if l.protocol == classic {
		program, err := buildSubmission(ctx, std, live.Range)
		if err != nil {
			return err
		}
		defer program.close()

		if program.failure != nil {
			return program.failure
		}
		if status := program.Status(live.Range); !status.Leads {
			return cmp.Or(writeStatus(std.Out, status), suggestGrading(std), cli.ErrWrong)
		}
		config.Program = program
	}

	c, err := openCluster(ctx, l.brokers, 0, demo.Quick)
	if err != nil {
		return err
	}
	correct, err := demo.Run(ctx, c, config)
	if err = errors.Join(err, c.Close()); err != nil || correct {
		return err
	}
	return cmp.Or(suggestGrading(std), cli.ErrWrong)
}

// waitForEnter waits for a line, or for the end of the input.
func waitForEnter(ctx context.Context, in *bufio.Reader, out io.Writer) error {
	fmt.Fprint(out, "  Press Enter to see what happens.")
	pressed := make(chan struct{})
	go func() {
		_, _ = in.ReadString('\n')
		close(pressed)
	}()

	select {
	case <-ctx.Done():
	case <-pressed:
	}
	return context.Cause(ctx)
}
