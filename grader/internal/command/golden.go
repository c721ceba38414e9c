package command

import (
	"context"
	"errors"
	"fmt"
	"io"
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

func runGolden(_ context.Context, std cli.Streams, files []string) error {
	for _, file := range files {
		if err := describeFixture(std.Out, file); err != nil {
			return fmt.Errorf("%s: %w", file, err)
		}
	}
	return nil
}

// describeFixture writes what the message in a .bin file says to a new .json file beside
// it, and to w.
func describeFixture(w io.Writer, binFile string) error {
	stem, isBin := strings.CutSuffix(binFile, ".bin")
	if !isBin {
		return errors.New("the name of a fixture must end in .bin")
	}

	jsonFile := stem + ".json"
	if _, err := os.Stat(jsonFile); err == nil { // it may have the instructor's note
		return fmt.Errorf("%s is already there;\ndelete it to describe the message again", jsonFile)
	}

	message, err := os.ReadFile(binFile)
	if err != nil {
		return err
	}
	description, err := course.DescribeFixture(filepath.Base(stem), message)
	if err != nil {
		return err
	}

	if err := os.WriteFile(jsonFile, description, 0o666); err != nil {
		return err
	}
	_, err = fmt.Fprintf(w, "%s\n%s", jsonFile, description)
	return err
}
