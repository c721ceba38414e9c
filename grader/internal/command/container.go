package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A Mac has no sandbox that stops an attack, but its containers run in a virtual Linux, which has one. So there
// a refusal of class, appeal or quiz ends with two commands: one builds the image of containerfile, and the other
// is the user's own, run in that image. The image has no course. The course's folder is mounted as the working
// directory, so each path must lead to a file in that folder, and is rewritten to begin there. Muster only
// prints the commands.

const containerfile = builtin.RecipesFolder + "/Containerfile"

type runFunc = func(ctx context.Context, std cli.Streams, args []string) error

// offeringContainer returns a function like run, whose refusal on a Mac shows the way to the container.
func (c *classGrader) offeringContainer(run runFunc) runFunc {
	return func(ctx context.Context, std cli.Streams, args []string) error {
		err := run(ctx, std, args)
		r, isRefused := errors.AsType[*refusal](err)
		if !isRefused || findHost() != macHost || r.needed == sandbox.Full {
			return err
		}

		loaded, err := c.loadCourse() // --sandbox refuses before the course is loaded.
		if err != nil {
			return err
		}
		way, err := c.wayToContainer(std, loaded, args)
		if err != nil {
			return err
		}
		return fmt.Errorf("%s.\n\n%s", r.problem, way)
	}
}

// wayToContainer returns the two commands, or else what the user has to do first.
func (c *classGrader) wayToContainer(std cli.Streams, loaded *course.Course, args []string) (string, error) {
	folder := folderWithRecipe(loaded.Features)
	if folder == "" {
		return "Grade in a container. This course lacks " + containerfile + ", so first upgrade it, as the file " +
			"CHANGELOG.md in Muster's package says.", nil
	}

	root, err := os.OpenRoot(folder)
	if err != nil {
		return "", err
	}
	defer root.Close()

	m := &mount{root: root}
	line := c.lineIn(m, std.Line, loaded, args)
	if m.outside != nil {
		return m.adviseMoving(), nil
	}

	engine := findEngine()
	if engine == "" {
		return "Grade in a container. Install Podman or Docker, and repeat this command, which then shows how.", nil
	}

	way := "Grade in a container. Build its image once, from the Linux package in " +
		builtin.RecipesFolder + "/packages:\n" + engine.build(folder) +
		"\n\nThen run your command in it"
	if os.Getenv(class.SeedVariable) != "" {
		way += ", in a shell that has exported your " + class.SeedVariable
	}
	return way + ":\n" + engine.run(folder, line), nil
}

// folderWithRecipe returns the nearest folder above features that has containerfile, or else the working
// directory if that has it, or else "".
func folderWithRecipe(features string) string {
	for dir := features; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if exists(filepath.Join(dir, containerfile)) {
			return dir
		}
	}
	if here, err := os.Getwd(); err == nil && exists(containerfile) {
		return here
	}
	return ""
}

// lineIn returns the user's command for the container, as quoted words. A flag and its value are one word.
// typed is like cli.Streams.Line.
func (c *classGrader) lineIn(m *mount, typed []string, loaded *course.Course, args []string) []string {
	line := []string{c.flags.Name()}
	add := func(name, value string) { line = append(line, "--"+name+" "+text.QuoteShell(value)) }

	// The flags are read again, since not all of them can say their value. They have been parsed without an error.
	pathFlags := []string{gradebookFlag, outFlag, featuresFlag, goldenFlag}
	_ = c.flags.ParseAll(typed, func(flag *pflag.Flag, value string) error {
		switch {
		case flag.Name == cli.MakeFlag, slices.Contains(pathFlags, flag.Name):
		case flag.NoOptDefVal == "":
			add(flag.Name, value)
		case value == flag.NoOptDefVal:
			line = append(line, "--"+flag.Name)
		default:
			line = append(line, "--"+flag.Name+"="+text.QuoteShell(value))
		}
		return nil
	})

	// The container has another working directory, so even a default may need its flag there.
	found := map[string]string{featuresFlag: loaded.Features, goldenFlag: loaded.Golden}
	for _, name := range pathFlags {
		flag := c.flags.Lookup(name)
		if flag == nil || found[name] == "" && flag.Value.String() == "" {
			continue
		}
		below := m.pathTo(cmp.Or(found[name], flag.Value.String()))
		if flag.Changed || below != cmp.Or(flag.DefValue, name) {
			add(name, below)
		}
	}

	args = slices.Clone(args)
	for i, exportPath := range c.exportPaths {
		args[i] = m.pathTo(exportPath)
		uploads, _ := os.ReadDir(exportPath) // An archive has no links that would be followed.
		for _, upload := range uploads {
			m.checkLink(filepath.Join(exportPath, upload.Name()))
		}
	}
	for _, name := range c.sources.Paths() {
		m.checkLink(name)
	}

	if slices.ContainsFunc(args, func(arg string) bool { return strings.HasPrefix(arg, "-") }) {
		line = append(line, "--")
	}
	for _, arg := range args {
		line = append(line, text.QuoteShell(arg))
	}
	return line
}

// A mount is the course's folder as a container sees it.
type mount struct {
	root *os.Root

	// outside lists the files that were asked for, and that the container could not reach.
	outside []string
}

// pathTo returns the path from the folder to a file, which need not exist. If the file lies elsewhere, or behind
// a link that is absolute or leads out of the folder, pathTo adds it to m.outside.
func (m *mount) pathTo(name string) string {
	absolute, _ := filepath.Abs(name) // This fails only without a working directory, and leaves the file outside.
	folder, _ := m.root.Stat(".")

	below := "."
	for dir := absolute; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if info, err := os.Stat(dir); err != nil || !os.SameFile(info, folder) {
			below = filepath.Join(filepath.Base(dir), below)
			continue
		}
		if _, err := m.root.Stat(below); err != nil && !errors.Is(err, fs.ErrNotExist) {
			break
		}
		if strings.HasPrefix(below, "-") || strings.HasPrefix(below, "~") {
			return "./" + below
		}
		return below
	}

	if !slices.Contains(m.outside, absolute) {
		m.outside = append(m.outside, absolute)
	}
	return ""
}

// checkLink adds a file to m.outside if it is a link that the container could not follow. It does not if a
// folder around the link is already listed.
func (m *mount) checkLink(name string) {
	isAround := func(folder string) bool { return isWithin(filepath.Dir(name), folder) }
	if isLink(name) && filepath.Base(name) != ".git" && !slices.ContainsFunc(m.outside, isAround) {
		m.pathTo(name)
	}
}

func (m *mount) adviseMoving() string {
	const maxFiles = 8

	s := &text.Screen{}
	s.List(maxFiles, len(m.outside), "  ", func(i int) {
		name := m.outside[i]
		if target, err := os.Readlink(name); err == nil {
			name += ", a link to " + target
		}
		s.Paste("  " + text.EscapeLine(name))
	})
	return fmt.Sprintf("Grade in a container. That sees only the course's folder, %s, and not these:\n%s"+
		"Move them into that folder, if they exist. Then go there, and repeat the command with the new paths.",
		text.EscapeLine(m.root.Name()), s)
}

// An engine is the program that builds and runs containers.
type engine string

const podman, docker engine = "podman", "docker"

// findEngine returns the engine on the PATH, or "". Podman goes first, since it may also be installed as docker.
func findEngine() engine {
	for _, e := range []engine{podman, docker} {
		if _, err := exec.LookPath(string(e)); err == nil {
			return e
		}
	}
	return ""
}

// imageTag returns the tag of this Muster's image. package.sh computes the same from a package, and fails the
// build if they differ. So no image of another Muster is ever run.
func imageTag() string { return cli.Version + "-" + submission.StartersSum() }

// build returns the command that builds the image from the recipe in a course's folder.
func (e engine) build(folder string) string {
	if isSameFolder(folder, ".") {
		folder = "."
	}
	return continued(
		string(e)+" build", "--tag muster:"+imageTag(), "--build-arg TAG="+imageTag(),
		"--file "+text.QuoteShell(filepath.Join(folder, containerfile)),
		text.QuoteShell(filepath.Join(folder, builtin.RecipesFolder)))
}

// run returns the command that runs Muster's line in the image, as the user who owns the private folder.
func (e engine) run(folder string, line []string) string {
	// Rootless Podman has a namespace of users, and its machine has SELinux, which would close the folder.
	user := []string{"--userns keep-id", "--security-opt label=disable"}
	if e == docker {
		user = []string{fmt.Sprintf("--user %d:%d", os.Getuid(), os.Getgid())}
	}

	volume := "--volume " + text.QuoteShell(folder+":/course")
	switch {
	case strings.Contains(folder, ":"): // The Finder stores a slash in a name as a colon.
		volume = "--mount " + text.QuoteShell("type=bind,src="+folder+",dst=/course")
	case isSameFolder(folder, "."):
		volume = `--volume "$PWD:/course"`
	}

	return continued(slices.Concat(
		[]string{string(e) + " run", "--rm -it", "--pull never", "--network none"},
		user, []string{"--env " + class.SeedVariable, volume, "muster:" + imageTag()}, line)...)
}

// continued returns an indented command for a POSIX shell, whose lines break between the words to fit the screen.
func continued(words ...string) string {
	const continuation = ` \`

	lines := []string{"  " + words[0]}
	for _, word := range words[1:] {
		if last := &lines[len(lines)-1]; text.Width(*last+" "+word+continuation) <= text.Columns {
			*last += " " + word
		} else {
			lines = append(lines, "    "+word)
		}
	}
	return strings.Join(lines, continuation+"\n")
}
