package main

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
	"muster/grader/lab/internal/live"
)

// liveCommand does the same things to a group each time, and explains them.
type liveCommand struct {
	brokers  []string
	protocol string
	assignor string
	step     bool
	journal  string
	limit    time.Duration
	output   live.Output
}

func (l *liveCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	l.output.Out, l.output.Style = std.Out, cli.StyleFor(std.Out)
	assignor, err := chooseAssignor(l.protocol, l.assignor)
	if err != nil {
		return err
	}
	if len(args) == 0 && assignor == live.Range {
		return errors.New("name one submission folder")
	}
	ctx, cancel := context.WithTimeoutCause(ctx, l.limit, fmt.Errorf("the --limit of %v is over", l.limit))
	defer cancel()
	if l.journal != "" {
		file, err := os.Create(l.journal)
		if err != nil {
			return err
		}
		defer file.Close()
		l.output.Journal = file
	}
	if l.step {
		l.output.Wait = func(ctx context.Context) error { return waitForEnter(ctx, std.Out) }
	}
	var lead group.Leader
	if assignor == live.Range {
		program, limits, err := buildProgram(ctx, std, args[0])
		if broken := new(student.Broken); ctx.Err() == nil && errors.As(err, &broken) {
			return cmp.Or(text.WriteParagraphs(std.Out, "Your program cannot be built, so it cannot lead a group. Run make grade: it shows the error."), cli.ErrWrong)
		} else if err != nil {
			return cmp.Or(context.Cause(ctx), err)
		}
		defer program.Close()
		leader := program.Leader(limits)
		defer leader.Close()
		lead = leader
	}
	c, err := openCluster(ctx, l.brokers, 0, live.Quick)
	if err != nil {
		return err
	}
	right, err := live.Run(ctx, c, assignor, lead, l.output)
	if err = errors.Join(err, c.Close()); err != nil {
		return cmp.Or(context.Cause(ctx), err)
	}
	if !right {
		return cmp.Or(text.WriteParagraphs(std.Out, "", "Next: run make grade. It says what is wrong in your program."), cli.ErrWrong)
	}
	return nil
}

func (l *liveCommand) addFlags(f *pflag.FlagSet) {
	f.StringSliceVar(&l.brokers, "brokers", nil, "use the cluster of these brokers (host:port, ...) and not an embedded one")
	f.BoolVar(&l.output.Requests, "rpc", false, "show the members' requests and the responses, as in Kafka's request log")
	f.BoolVar(&l.output.Explain, "explain", false, "like --rpc, but with all bytes decoded, and say what each request is for")
	f.StringVar(&l.journal, "journal", "", "write everything that happens to this file, a line of JSON for each event")
	f.BoolVar(&l.step, "step", false, "wait for Enter before each step")
	f.DurationVar(&l.limit, "limit", time.Hour, "how long everything may take")
	f.StringVar(&l.protocol, "protocol", "classic", "classic; or consumer, the new protocol, in which no member leads")
	f.StringVar(&l.assignor, "assignor", live.Range, "range, which your program implements; or to compare: roundrobin, sticky, cooperative-sticky")
}

// chooseAssignor returns the assignor that the flags --protocol and --assignor
// stand for.
func chooseAssignor(protocol, assignor string) (string, error) {
	switch {
	case protocol == live.Consumer && assignor == live.Range:
		return live.Consumer, nil
	case protocol == "classic" && assignor != live.Consumer && slices.Contains(live.Assignors, assignor):
		return assignor, nil
	}
	return "", fmt.Errorf("--protocol %s --assignor %s is not possible: the protocols are classic and consumer, and only classic has the assignors "+
		"range, roundrobin, sticky and cooperative-sticky", protocol, assignor)
}

// waitForEnter waits until somebody presses Enter.
func waitForEnter(ctx context.Context, out io.Writer) error {
	fmt.Fprint(out, "\nPress Enter for the next step.")
	read := make(chan error, 1)
	go func() {
		_, err := bufio.NewReader(os.Stdin).ReadString('\n')
		read <- err
	}()
	select {
	case <-ctx.Done():
		return ctx.Err()
	case err := <-read:
		return err
	}
}
