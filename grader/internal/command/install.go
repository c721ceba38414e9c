package command

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/handout"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// Only the Makefile runs the commands of this file, so the help does not list them.

func definePrepareLab() cli.Command {
	return cli.Command{
		Name:     "prepare-lab",
		Args:     "DIR",
		About:    "write what a build of the lab needs, from the source in the working directory",
		IsHidden: true,
		Run: func(ctx context.Context, _ cli.Streams, args []string) error {
			return handout.Builder{Source: "."}.PrepareLab(ctx, args[0])
		},
		Examples: []string{"grader prepare-lab .bin"},
	}
}

func defineInstall() cli.Command {
	c := &installCommand{}
	return cli.Command{
		Name:     "install",
		Args:     "DIR",
		About:    "copy this program and the lab into a folder, as muster and muster-lab",
		IsHidden: true,
		Flags:    c.addFlags,
		Run:      c.run,
		Examples: []string{"grader install ~/.local/bin"},
	}
}

type installCommand struct {
	stage   string
	removes bool
}

func (c *installCommand) addFlags(f *pflag.FlagSet) {
	f.StringVar(&c.stage, "destdir", "", "a `folder` to put in front of DIR, in order to build a package")
	f.BoolVar(&c.removes, "remove", false, "delete the two programs instead")
}

func (c *installCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	dir := filepath.Join(c.stage, args[0])
	if c.removes {
		return handout.Uninstall(dir)
	}
	if filepath.Base(dir) == ".bin" {
		return errors.New("a grader in a folder .bin uses only the course beside that folder: choose another BINDIR")
	}
	if err := submission.CheckBuiltInStarters(); err != nil {
		return err
	}
	if err := handout.Install(ctx, dir); err != nil {
		return err
	}

	s := cli.ScreenFor(std.Out)
	s.Wrap("", "muster and muster-lab are now in "+text.EscapeLine(dir)+".")
	if c.stage == "" {
		offerFirstCommand(s, dir)
	}
	return s.Print(std.Out)
}

// offerFirstCommand says how to begin with the programs that are installed in dir.
func offerFirstCommand(s *text.Screen, dir string) {
	program := cli.InstalledNames["grader"]
	isDir := func(other string) bool { return isSameFolder(other, dir) }
	if !slices.ContainsFunc(filepath.SplitList(os.Getenv("PATH")), isDir) {
		s.Wrap("", "That folder is not on your PATH. Until you add it, type the whole path.")
		dir, _ = filepath.Abs(dir)
		program = text.ShellPath(filepath.Join(dir, program))
	}

	s.Gap()
	s.Line("To begin the exercise, run this in an empty folder:")
	s.Indent("  ", text.Invocation{Grader: program}.New("python"))
}

func defineDist() cli.Command {
	c := &distCommand{}
	return cli.Command{
		Name:     "dist",
		Args:     "DIR",
		About:    "write an archive of muster and muster-lab for each system",
		IsHidden: true,
		Flags:    c.addFlags,
		Run:      c.run,
		Examples: []string{"grader dist --systems linux-amd64,darwin-arm64 ../dist"},
	}
}

type distCommand struct{ systems []string }

func (c *distCommand) addFlags(f *pflag.FlagSet) {
	f.StringSliceVar(&c.systems, "systems", nil, "build only for some of "+strings.Join(handout.AllSystems, ", "))
}

func (c *distCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	dist := handout.Dist{Dir: args[0]}
	if dist.Dir == "" || strings.HasPrefix(dist.Dir, "~") {
		return errors.New("name a folder: make dist OUT=../dist")
	}
	if len(c.systems) == 0 || slices.Equal(c.systems, []string{"all"}) {
		c.systems = handout.AllSystems
	}
	if err := submission.CheckBuiltInStarters(); err != nil {
		return err
	}

	progress := cli.NewProgress(std.Err)
	begin := func(system string) { progress.Start("building for " + system) }
	written, err := dist.Write(ctx, handout.Builder{Source: "."}, c.systems, begin)
	progress.Done()
	if err != nil {
		return err
	}

	s := cli.ScreenFor(std.Out)
	s.Line("These files are ready to publish:")
	s.Indent("  ", strings.Join(written, "\n"))
	return s.Print(std.Out)
}
