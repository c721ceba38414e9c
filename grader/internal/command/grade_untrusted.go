package command

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/grading"
	"muster/grader/internal/text"
)

// untrustedWork is what the grade command needs only for somebody else's program. A class command grades each
// upload by starting grade --untrusted, and sending it a job.
type untrustedWork struct {
	untrusted bool
	trust     trust

	// job is nil unless a class command has started this process. receiveJob sets it.
	job *class.Job
}

func (u *untrustedWork) addFlags(f *pflag.FlagSet) {
	f.BoolVar(&u.untrusted, untrustedFlag, false,
		"grade as class does: only source code, in a sandbox that hides the course, and with a secret seed")
	u.trust.addFlags(f)
}

// check returns an error if the flags do not fit each other, or the command's argument.
func (u *untrustedWork) check(in text.Invocation) error {
	if u.trust != (trust{}) && !u.untrusted {
		return fmt.Errorf("--%s and --%s need --%s", scriptsFlag, unsafeFlag, untrustedFlag)
	}
	if u.untrusted && in.Folder == "" {
		return fmt.Errorf("--%s needs the folder or archive to grade", untrustedFlag)
	}
	return nil
}

// receiveJob receives a class's job, if there is one. The returned context ends with that job.
func (u *untrustedWork) receiveJob(ctx context.Context) (_ context.Context, err error) {
	if u.untrusted {
		ctx, u.job, err = class.ReceiveJob(ctx)
	}
	return ctx, err
}

// hasClassEnded reports whether the class that has sent the job has ended. ctx is the result of receiveJob.
func (u *untrustedWork) hasClassEnded(ctx context.Context) bool {
	return u.job != nil && ctx.Err() != nil
}

// startUntrusted is like start, but keeps the course and the seed from the program. It returns a *refusal if the
// sandbox is too weak for that.
func (g *gradeCommand) startUntrusted(in text.Invocation) (grading.Loader, error) {
	// A script that reads the JSON's numbers as floating point gets a seed below this limit back exactly.
	const seedLimit = 1 << 53

	g.sources.Untrusted = true
	g.Limits.RuntimeDir = trustedRuntimeDir()
	g.SourceOnly = !g.trust.allowsScripts
	if g.job == nil && !g.isSeedGiven() { // A class sends its own secret seed with the job.
		g.sources.Seed = rand.Uint64N(seedLimit)
	}

	course, err := g.startJob(in, g.job)
	if err != nil {
		return nil, err
	}
	return course, g.trust.secure(g.Limits)
}

// unlinkOutputs calls unlinkOutput for each output file, if the work is untrusted.
func (g *gradeCommand) unlinkOutputs() error {
	if !g.untrusted {
		return nil
	}

	for _, file := range g.files {
		// report.Save also uses the cleaned folder, which differs if the name has "..".
		if err := cmp.Or(unlinkOutput(*file), unlinkOutput(filepath.Dir(*file)+"/")); err != nil {
			return err
		}
	}
	return nil
}

// unlinkOutput makes sure that no student's symbolic link decides where an output is written. It
// removes the file if that is a link, and returns an error if a folder on the way to it is one.
func unlinkOutput(name string) error {
	way := ""
	for element := range strings.SplitAfterSeq(filepath.ToSlash(name), "/") {
		way += element
		file, isFolder := strings.CutSuffix(way, "/")
		if !isLink(file) || isSystemLink(file) {
			continue
		}

		if isFolder {
			return fmt.Errorf("%s is a link, which --%s does not follow; write to a real folder", file, untrustedFlag)
		}
		return os.Remove(file)
	}
	return nil
}

// isSystemLink reports whether a symbolic link may be followed, because no student can have made it.
// link is a slash-separated path.
func isSystemLink(link string) bool {
	// Devices such as /dev/stdout and /dev/fd/3 are links.
	if dir := path.Dir(link); dir == "/dev" || dir == "/dev/fd" {
		return true
	}

	// The instructor chooses these folders, and on macOS the way to them has links.
	here, _ := os.Getwd()
	for _, trusted := range []string{here, os.TempDir(), "/tmp"} {
		if strings.HasPrefix(filepath.ToSlash(trusted)+"/", link+"/") {
			return true
		}
	}
	return false
}
