package command

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
)

func defineGolden() cli.Command {
	return cli.Command{
		Name:  "golden",
		Args:  "FILE.bin...",
		About: "describe new messages of real clients in a .json file beside each",
		Run:   runGolden,
		Examples: []string{
			"grader golden golden/sub-mine-v0.bin",
		},
	}
}

// runGolden describes new fixtures.
func runGolden(_ context.Context, std cli.Streams, files []string) error {
	for _, name := range files {
		if err := describeFixture(std, name); err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
	}
	return nil
}

// describeFixture writes what the message in a .bin file says to the .json
// file beside it. It does not overwrite one.
func describeFixture(std cli.Streams, name string) error {
	stem, isBin := strings.CutSuffix(name, ".bin")
	if !isBin {
		return errors.New("the name of a fixture must end in .bin")
	}
	message, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	description, err := course.DescribeFixture(filepath.Base(stem), message)
	if err != nil {
		return err
	}
	out, err := os.OpenFile(stem+".json", os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
	if err != nil {
		return fmt.Errorf("%w (delete it to describe the message again)", err)
	}
	fmt.Fprintf(std.Out, "%s.json\n%s", stem, description)
	_, err = out.Write(description)
	return errors.Join(err, out.Close())
}
